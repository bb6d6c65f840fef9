// The menus that belong to the whole cluster: that of the empty seat, which changes the members, and that of the key B, which splits the network.

/** @import { State } from "../generated/state.js" */
/** @import { ClusterMenu, ViewModel } from "../types/view.js" */
/** @import { Checklist, Item, Menu } from "./menus.js" */

import { freeNames, leaderToAsk, membershipStatus } from "../raft/members.js";
import { isFreePlay } from "../state/view_model.js";
import { list } from "../words/punctuation.js";
import { t, tc } from "../words/translate.js";
import { isOffered } from "./gestures.js";
import { allowedItems, itemByShortcut } from "./menus.js";
import { describeLeftRunning, serversToShutDown, shutsDownByDefault, withShutdown } from "./removal.js";
import { whyNoReconfiguration } from "./server_menu.js";

/** The number of new servers that the list of voters offers at first. Ticking the last one adds another. */
const NEW_SERVERS = 2;

/** @param {State} state */
const skipsJointConsensus = ({ settings }) => settings.variant.includes("changes_many_at_once");

/**
 * Return the prompt for the voters of the next configuration (6).
 * @param {ViewModel} vm
 * @param {State} state
 * @returns {Checklist}
 */
function voterChecklist(vm, state) {
  const ids = Object.keys(state.servers);
  const { voters, learners } = state.servers[leaderToAsk(state)?.[0] ?? ids[0]].configuration;
  const free = freeNames(state);
  const noteOn = (/** @type {string} */ id) =>
    free.includes(id) ? tc("server", "new") : learners.includes(id) ? t("learner") : "";
  return {
    title: skipsJointConsensus(state) ? t("Change several voters at once") : t("Joint consensus"),
    note: skipsJointConsensus(state)
      ? t("Select the voters. With the changed rule, a single entry replaces the old voters with them.")
      : t(
        "Select the voters. Here, new servers count immediately. In the paper (§6), they catch up before voting.",
      ),
    ticked: voters,
    boxes(ticked) {
      const count = Math.max(NEW_SERVERS, free.findLastIndex((id) => ticked.includes(id)) + 2);
      return [...ids, ...free.slice(0, count)].map((id) => ({ id, note: noteOn(id) }));
    },
    submit: t("Change the voters"),
    result(ticked, shutsDown = shutsDownByDefault(state)) {
      const script = `reconfigure ${ticked.toSorted().join(" ")}`;
      if (ticked.length === 0) return { script, why: t("A cluster needs at least one voter") };
      const isSame = ticked.length === voters.length && voters.every((id) => ticked.includes(id));
      const why = isSame ? t("These are already the voters") : undefined;
      const running = serversToShutDown(voters.filter((id) => !ticked.includes(id)), vm, state);
      if (running.length === 0) return { script, why };
      const says = t("Shut down {ids} once the change is committed", { ids: list(running) });
      const option = { says, isOn: shutsDown };
      if (shutsDown) return { script: withShutdown(script), option };
      return { script, option, warning: describeLeftRunning(running, state) };
    },
  };
}

/**
 * @param {ViewModel} vm
 * @param {State} state
 * @returns {Menu}
 */
function seatMenu(vm, state) {
  const why = whyNoReconfiguration(state);
  /** @type {Item[]} */
  const additions = [
    // A puzzle may ask for a server by name.
    ...freeNames(state).filter((id, at) => at === 0 || `${vm.puzzle?.task} ${vm.puzzle?.goal}`.includes(id)).flatMap((
      id,
    ) => [
      { icon: "plus", says: t("Add {id} as a voter", { id }), key: "", script: `add ${id}`, why },
      { icon: "plus", says: t("Add {id} as a learner", { id }), key: "", script: `add ${id} as=learner`, why },
    ]),
    ...Object.keys(state.servers).filter((id) => membershipStatus(state, id) === "outside")
      .flatMap((id) => itemByShortcut(vm, { kind: "server", id }, "V", t("Add {id} as a voter", { id }))),
  ];
  const joint = {
    icon: "users",
    says: skipsJointConsensus(state) ? t("Change several voters at once…") : t("Joint consensus: change several…"),
    key: "J",
    why,
    prompt: voterChecklist(vm, state),
  };
  return {
    title: t("Add a server"),
    name: "",
    note: "",
    hint: additions.length === 0 ? t("There are already nine servers") : why ??
      t("A voter counts immediately. A learner catches up first and can't vote until you promote it (diss. 4.2.1)."),
    tip: isFreePlay(vm) && isOffered(vm, "remove S1") ? t("To remove a server, click it.") : "",
    groups: [additions, [joint]],
  };
}

/**
 * @param {State} state
 * @returns {Menu}
 */
function partitionMenu(state) {
  const ids = Object.keys(state.servers);
  const splits = ids.slice(0, Math.floor(ids.length / 2))
    .map((_, i) => `${ids.slice(0, i + 1).join(" ")} | ${ids.slice(i + 1).join(" ")}`);
  const script = (/** @type {string} */ sides) => `partition ${sides}`;
  /** @type {Item} */
  const other = {
    icon: "dots",
    says: t("Other sides…"),
    key: "",
    why: splits.length > 0 ? undefined : t("A single server has no links"),
    prompt: {
      title: t("Split the network"),
      presets: [],
      example: splits.at(-1) ?? "",
      script,
    },
  };
  return {
    title: t("Split the network"),
    name: "",
    note: "",
    groups: [splits.map((says) => ({ icon: "isolate", says, key: "", script: script(says) })), [other]],
  };
}

/**
 * @param {ClusterMenu} name
 * @param {ViewModel} vm
 * @returns {Menu|null}
 */
export function clusterMenu(name, vm) {
  if (!vm.state) return null;
  return allowedItems(name === "seat" ? seatMenu(vm, vm.state) : partitionMenu(vm.state), vm);
}
