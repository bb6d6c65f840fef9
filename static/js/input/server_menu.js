// The menu of a server.

/** @import { Server, State } from "../generated/state.js" */
/** @import { Request, ViewModel } from "../types/view.js" */
/** @import { Item, Menu } from "./menus.js" */

import { groupsOf } from "../raft/links.js";
import { configurationFor, leaderToAsk, membershipStatus } from "../raft/members.js";
import { nextValue } from "../raft/outcomes.js";
import { moveScript } from "../raft/partitions.js";
import { isRemoved } from "../raft/status.js";
import { roleName } from "../raft/roles.js";
import { electionTerm, electionTopic, mayFollow, serverTopic } from "../raft/topics.js";
import { isFreePlay } from "../state/view_model.js";
import { t } from "../words/translate.js";
import { isOffered, offersRequests } from "./gestures.js";
import { freeClient, requestScript } from "./next_request.js";
import { describeLeftRunning, offerShutdown, serversToShutDown } from "./removal.js";
import { scriptRange, timePresets } from "./script_times.js";

/**
 * @param {string} id
 * @param {Server} server
 * @returns {Item[]}
 */
function lifecycleItems(id, server) {
  const down = server.up ? undefined : t("{id} is down", { id });
  return [
    server.up
      ? { icon: "power", says: t("Crash"), key: "C", script: `crash ${id}` }
      : { icon: "restart", says: t("Restart"), key: "R", script: `restart ${id}` },
    server.paused
      ? { icon: "play", says: t("Resume"), key: "P", script: `resume ${id}` }
      : { icon: "pause", says: t("Pause"), key: "P", script: `pause ${id}`, why: down },
    server.up ? { icon: "disk", says: t("Crash and lose disk"), key: "⇧C", script: `crash ${id}; wipe ${id}` } : {
      icon: "disk",
      says: t("Lose disk"),
      key: "⇧C",
      script: `wipe ${id}`,
      why: server.wiped ? t("{id} has already lost its disk", { id }) : undefined,
    },
  ];
}

/**
 * Return why a server is not running, or undefined if it is.
 * @param {string} id
 * @param {Server} server
 */
const whyNotRunning = (
  id,
  { up, paused },
) => (!up ? t("{id} is down", { id }) : paused ? t("{id} is paused, so it can't do anything", { id }) : undefined);

/**
 * @param {string} id
 * @param {Server} server
 * @returns {Item[]}
 */
function timerItems(id, server) {
  const down = whyNotRunning(id, server);
  const leads = server.role === "leader";
  return [
    {
      icon: "clock",
      says: t("Time out now"),
      key: "E",
      script: `timeout ${id}`,
      why: down ?? (leads ? t("{id} is the leader; it has no election timer", { id }) : undefined),
    },
    {
      icon: "beat",
      says: t("Send heartbeat"),
      key: "⇧E",
      script: `heartbeat ${id}`,
      why: down ?? (leads ? undefined : t("{id} isn't the leader, so it doesn't send heartbeats", { id })),
    },
  ];
}

/**
 * Return the requests to one server. The client asks no other, whatever the answer is.
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 * @returns {Item[]}
 */
function requestItems(id, vm, state) {
  if (!offersRequests(vm)) return [];
  const why = state.servers[id].up ? undefined : t("{id} is down", { id });
  const [client, value] = [freeClient(state, vm.client, [], id), nextValue(state, vm.requestKey)];
  /** @param {Request} request */
  const sends = (request) => ({
    request,
    script: `client ${client} ${requestScript(request, vm.requestKey, value)}`,
    why,
  });
  return [
    { icon: "write", says: t("Write here"), key: "W", ...sends({ op: "put", to: id }) },
    { icon: "laptop", says: t("Read here"), key: "L", ...sends({ op: "get", to: id }) },
    {
      icon: "laptop",
      says: t("Read locally, may be stale"),
      key: "⇧L",
      ...sends({ op: "get", to: id, isLocal: true }),
    },
  ];
}

/**
 * Return the items that do what dragging the server does.
 * @param {string} id
 * @param {State} state
 * @returns {Item[]}
 */
function partitionItems(id, state) {
  const sides = groupsOf(state);
  const others = sides.filter((side) => !side.includes(id));
  const isAlone = others.length > 0 && sides.some((side) => side.length === 1 && side[0] === id);
  const moves = others.map((side) => ({
    icon: "transfer",
    says: t("Move to {id}'s side", { id: side.toSorted()[0] }),
    key: "",
    script: moveScript(state, id, side),
  }));
  if (isAlone) return [{ ...moves[0], icon: "heal", says: t("Reconnect"), key: "I" }, ...moves.slice(1)];
  const why = Object.keys(state.servers).length > 1 ? undefined : t("A single server has no links");
  return [{ icon: "isolate", says: t("Cut off"), key: "I", script: `isolate ${id}`, why }, ...moves];
}

/**
 * Return the item that heals one link across a partition. The stage hides such links.
 * @param {string} id
 * @param {State} state
 * @returns {Item[]}
 */
function bridgeItems(id, state) {
  const others = groupsOf(state).filter((side) => !side.includes(id)).flat().sort();
  const script = (/** @type {string} */ other) => `heal ${id}-${other}`;
  const presets = others.map((other) => ({ says: other, script: script(other) }));
  const prompt = { title: t("Heal the link from {id} to", { id }), presets, example: others[0], script };
  return others.length > 0 ? [{ icon: "heal", says: t("Heal one link…"), key: "", prompt }] : [];
}

/**
 * @param {string} id
 * @param {State} state
 * @returns {Item[]}
 */
function environmentItems(id, state) {
  const usual = state.settings.fsync;
  const normal = { says: t("as usual"), script: `disk ${id} fsync=${scriptRange(usual)}` };
  return [
    ...bridgeItems(id, state),
    {
      icon: "restart",
      says: t("Change its clock…"),
      key: "K",
      prompt: {
        title: t("{id}'s clock", { id }),
        presets: ["0.5", "0.8", "1.25", "1.5", "2", "1"].map((rate) => ({
          says: rate === "1" ? t("as usual") : `×${rate}`,
          script: `clock ${id} rate=${rate}`,
        })),
        example: "1.3",
        script: (rate) => `clock ${id} rate=${rate.replace(/^×/, "")}`,
      },
    },
    {
      icon: "write",
      says: t("Disk…"),
      key: "D",
      prompt: {
        title: t("A write on {id} takes", { id }),
        presets: [
          ...timePresets(usual, [5, 20, 100], (time) => `disk ${id} fsync=${time}`),
          { says: t("forever (hangs)"), script: `disk ${id} hang` },
          { says: t("no space (full)"), script: `disk ${id} full` },
          normal,
        ],
        example: "200ms",
        script: (time) => `disk ${id} fsync=${time}`,
      },
    },
  ];
}

/**
 * Return why the membership cannot be changed now, or undefined if it can.
 * @param {State} state
 */
export function whyNoReconfiguration(state) {
  const leader = leaderToAsk(state);
  if (!leader) return t("There is no leader to ask");
  const [, { log, commit_index, configuration }] = leader;
  const open = log.entries.some(({ kind, index }) => kind === "configuration" && index > commit_index);
  return open || configuration.outgoing_voters.length > 0
    ? t("The last membership change isn't committed yet")
    : undefined;
}

/**
 * @param {string} id
 * @param {Server} server
 * @param {State} state
 * @returns {Item[]}
 */
function maintenanceItems(id, server, state) {
  const down = server.up ? undefined : t("{id} is down", { id });
  const leader = leaderToAsk(state);
  const status = membershipStatus(state, id);
  const nothing = server.last_applied <= server.log.snapshot.index
    ? t("{id} hasn't applied anything since its last snapshot", { id })
    : undefined;
  const noTransfer = leader
    ? (leader[0] === id
      ? t("{id} is already the leader", { id })
      : status === "voter" || status === "joining"
      ? down
      : t("{id} isn't a voter", { id }))
    : t("There is no leader to ask");
  return [
    {
      icon: "camera",
      says: t("Take a snapshot"),
      key: "S",
      script: `snapshot ${id}`,
      why: whyNotRunning(id, server) ?? nothing,
    },
    { icon: "transfer", says: t("Hand leadership to it"), key: "T", script: `transfer ${id}`, why: noTransfer },
  ];
}

/**
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 * @returns {Item[]}
 */
function membershipItems(id, vm, state) {
  const status = membershipStatus(state, id);
  const why = whyNoReconfiguration(state);
  const leader = leaderToAsk(state)?.[1];
  const lags = (leader?.progress[id]?.match_index ?? 0) < (leader?.commit_index ?? 0);
  const whyNoVote = why ??
    (state.servers[id].up ? undefined : t("{id} is down and couldn't vote. Restart it first", { id }));
  /** @type {Item} */
  const own = status === "learner"
    ? {
      icon: "check",
      says: t("Promote to voter"),
      key: "V",
      script: `promote ${id}`,
      why: whyNoVote ?? (lags ? t("{id} is missing some of the committed entries", { id }) : undefined),
    }
    : status === "outside"
    ? { icon: "check", says: t("Add as a voter immediately"), key: "V", script: `add ${id}`, why: whyNoVote }
    : {
      icon: "check",
      says: t("Promote to voter"),
      key: "V",
      script: `promote ${id}`,
      why: t("{id} is already a voter", { id }),
    };
  const { voters } = configurationFor(state, id);
  const whyStays = status === "outside"
    ? t("{id} isn't a voter", { id })
    : voters.length === 1 && voters[0] === id
    ? t("{id} is the last voter", { id })
    : undefined;
  const removal = {
    says: t("Remove this server"),
    title: t("Remove {id}", { id }),
    script: `remove ${id}`,
    note: describeLeftRunning([id], state),
  };
  const force = {
    says: t("Force a new cluster"),
    title: t("Make {id} the only member", { id }),
    script: `force ${id}`,
    note: t("If left running, the other servers may continue as a second cluster."),
  };
  const others = Object.keys(state.servers).filter((other) => other !== id);
  return [
    own,
    {
      icon: "cross",
      key: "⇧V",
      ...offerShutdown(removal, serversToShutDown([id], vm, state), state),
      why: whyStays ?? why,
    },
    {
      icon: "alert",
      key: "⇧J",
      ...offerShutdown(force, serversToShutDown(others, vm, state), state),
      why: whyNotRunning(id, state.servers[id]),
    },
  ];
}

/**
 * An imported log does not show which messages a server has received.
 * @param {string} id
 * @param {ViewModel} vm
 * @returns {Item[]}
 */
function viewpointItems(id, { viewpoint, recorded }) {
  if (recorded?.imported) return [];
  const [says, server] = viewpoint === id ? [t("Show everything"), null] : [t("As {id} sees it", { id }), id];
  return [{ icon: "eye", says, key: "O", action: { type: "viewpoint", server } }];
}

/**
 * Return the item that makes stepping follow a server, or a candidate's election.
 * @param {string} id
 * @param {Server} server
 * @param {ViewModel} vm
 * @returns {Item[]}
 */
function followItems(id, server, vm) {
  if (!mayFollow(vm)) return [];
  const [says, topic] = server.up && server.role.endsWith("candidate")
    ? [t("Follow its election"), electionTopic(electionTerm(server))]
    : [t("Follow {id}", { id }), serverTopic(id)];
  const isOn = vm.followed?.id === topic.id;
  const action = /** @type {const} */ ({ type: "follow", topic: isOn ? null : topic });
  return [{ icon: "stepf", says: isOn ? t("Stop following") : says, key: "G", action }];
}

/**
 * @param {ViewModel} vm
 * @returns {Item[]}
 */
const whyItems = (vm) =>
  isFreePlay(vm) || (vm.role === "control" && (vm.projector || vm.inAssignment?.hasSlide))
    ? [{ icon: "help", says: t("Why?"), key: "Y", action: { type: "inspect" } }]
    : [];

/**
 * Return the shortcuts of the two actions that fit a server's state best.
 * @param {string} id
 * @param {State} state
 */
function quickKeys(id, state) {
  const { up, paused, role } = state.servers[id];
  if (!up) return ["R", "⇧C"];
  if (paused) return ["P", "C"];
  if (isRemoved(state, id)) return ["C", "V"];
  if (["learner", "outside"].includes(membershipStatus(state, id))) return ["V", "C"];
  return ["C", role === "leader" ? "⇧E" : "E"];
}

/**
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 * @returns {Menu|null}
 */
export function serverMenu(id, vm, state) {
  const server = state.servers[id];
  if (!server) return null;
  const moves = partitionItems(id, state);
  const groups = [
    lifecycleItems(id, server),
    requestItems(id, vm, state),
    timerItems(id, server),
    maintenanceItems(id, server, state),
    [...moves, ...environmentItems(id, state)],
    membershipItems(id, vm, state),
    [...followItems(id, server, vm), ...viewpointItems(id, vm), ...whyItems(vm)],
  ];
  const withKeys = (/** @type {string[]} */ keys) =>
    keys.flatMap((key) => groups.flat().filter((item) => item.key === key));
  const possible = (/** @type {string[]} */ keys) => withKeys(keys).filter(({ why }) => !why);
  const removal = withKeys(membershipStatus(state, id) === "outside" ? [] : ["⇧V"]);
  return {
    title: id,
    name: vm.names[id] ?? "",
    note: t("{role}, term {term}", { role: roleName(server), term: server.term }),
    groups,
    hint: isRemoved(state, id) && server.up
      ? t(
        "Removing a server doesn't shut it down. If it doesn't know it was removed, it keeps asking for votes. Crash it to turn it off.",
      )
      : "",
    tip: isOffered(vm, `isolate ${id}`) ? t("You can also drag the server.") : "",
    quick: [
      ...withKeys(quickKeys(id, state)),
      ...possible(["W", "L"]),
      ...moves.slice(0, 2),
      ...possible(["S"]),
      ...removal,
      ...withKeys(["G", "O", "Y"]),
    ],
  };
}
