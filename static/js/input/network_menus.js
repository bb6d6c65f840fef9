// The menus of a link, a message and a side of a partition.

/** @import { Link, Message, State } from "../generated/state.js" */
/** @import { Action, ViewModel } from "../types/view.js" */
/** @import { Item, Menu } from "./menus.js" */
/** @import { Pair } from "../raft/links.js" */

import { placedClients } from "../raft/client_sides.js";
import { groupsOf, pairsOf } from "../raft/links.js";
import { partitionLine } from "../raft/partitions.js";
import { clauses, enumeration } from "../words/punctuation.js";
import { t } from "../words/translate.js";
import { formatDuration } from "../words/numbers.js";
import { isOffered } from "./gestures.js";
import { timePresets } from "./script_times.js";

/** @param {Pair} pair */
export function linkNote({ a, b, look, there, odd }) {
  if (look === "cut") return t("cut both ways");
  if (look === "oneway") {
    return there.up
      ? t("cut one way; {a} to {b} still works", { a, b })
      : t("cut one way; {a} to {b} still works", { a: b, b: a });
  }
  const notes = [];
  if (odd.latency_us !== null) notes.push(t("takes {duration}", { duration: formatDuration(odd.latency_us) }));
  if (odd.loss) notes.push(t("loses {percent}%", { percent: odd.loss }));
  if (odd.duplicate) notes.push(t("doubles {percent}%", { percent: odd.duplicate }));
  return clauses(notes) || t("up");
}

/**
 * Return the item that leaves one direction of a link cut and the other working, whatever their state is now.
 * @param {Link} link
 * @param {Link} opposite
 * @param {string} key
 * @returns {Item}
 */
function oneWayItem({ from: a, to: b, up }, opposite, key) {
  const lines = [...up ? [`cut ${a}>${b}`] : [], ...opposite.up ? [] : [`heal ${b}>${a}`]];
  return {
    icon: "transfer",
    says: t("Cut only {a} to {b}", { a, b }),
    key,
    script: lines.join("; ") || `cut ${a}>${b}`,
    why: lines.length > 0 ? undefined : t("{a} to {b} is already cut", { a, b }),
  };
}

/**
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 * @returns {Menu|null}
 */
export function linkMenu(id, vm, state) {
  const pair = pairsOf(state).find((one) => one.id === id);
  if (!pair) return null;
  const { a, b, there, back } = pair;
  /** @type {Item[]} */
  const cuts = [
    {
      icon: "cross",
      says: t("Cut both ways"),
      key: "X",
      script: `cut ${id}`,
      why: pair.look === "cut" ? t("It is already cut") : undefined,
    },
    // On a link that is cut, these send `heal`, which a step may allow although it allows no cuts.
    ...isOffered(vm, `cut ${a}>${b}`) ? [oneWayItem(there, back, ">"), oneWayItem(back, there, "<")] : [],
  ];
  /** @type {Item[]} */
  const faults = [
    {
      icon: "clock",
      says: t("Change the delay…"),
      key: "W",
      prompt: {
        title: t("A message on {id} takes", { id }),
        presets: timePresets(state.settings.latency, [3, 8, 20], (time) => `link ${id} latency=${time}`),
        example: "2400ms",
        script: (time) => `link ${id} latency=${time}`,
      },
    },
    {
      icon: "dots",
      says: t("Lose messages…"),
      key: "L",
      prompt: {
        title: t("{id} loses", { id }),
        presets: [10, 30, 60, 90].map((percent) => ({ says: `${percent}%`, script: `link ${id} loss=${percent}%` })),
        example: "30%",
        script: (percent) => `link ${id} loss=${percent.replace(/%?$/, "%")}`,
      },
    },
  ];
  /** @type {Item} */
  const heal = {
    icon: "check",
    says: t("Heal"),
    key: "H",
    script: `heal ${id}`,
    why: pair.look === "up" ? t("Nothing is wrong with it") : undefined,
  };
  return {
    title: `${a} – ${b}`,
    name: "",
    note: linkNote(pair),
    groups: pair.look === "up" ? [cuts, faults, [heal]] : [[heal], cuts, faults],
  };
}

/**
 * Return the script that applies a verb to a message. A plain directive matches the oldest message of a type on a link,
 * and is what lessons ask for, so only the other messages are named by their ID.
 * @param {string} verb
 * @param {Message} message
 * @param {State} state
 * @param {string} [time] the duration of a delay
 */
export function messageScript(verb, message, state, time = "") {
  const { id, from, to, type, sent_at_position } = message;
  const isCopy = (/** @type {Message} */ one) =>
    one.sent_at_position === sent_at_position && one.prev_log_index === message.prev_log_index && one.id >= id;
  const isOldest = state.messages.every((one) =>
    one.from !== from || one.to !== to || one.type !== type || one.sent_at_position > sent_at_position || isCopy(one)
  );
  return [verb, `${from}>${to}`, type, time, isOldest ? "" : `id=${id}`].filter(Boolean).join(" ");
}

/**
 * @param {string} id
 * @param {State} state
 * @param {boolean} recorded
 * @returns {Menu|null}
 */
export function messageMenu(id, state, recorded) {
  const message = state.messages.find((one) => String(one.id) === id);
  if (!message) return null;
  const script = (/** @type {string} */ verb, time = "") => messageScript(verb, message, state, time);
  const byHand = state.settings.network === "manual";
  /** @type {Item[]} */
  const moves = [
    { icon: "cross", says: t("Drop"), key: "X", script: script("drop") },
    {
      icon: "clock",
      says: t("Delay…"),
      key: "W",
      why: byHand ? t("Messages that you move by hand can wait as long as you like") : undefined,
      prompt: {
        title: t("Delay this {type} by", { type: message.type }),
        presets: timePresets(state.settings.latency, [1, 3, 10], (time) => script("delay", time)),
        example: "200ms",
        script: (time) => script("delay", time),
      },
    },
    { icon: "stepf", says: t("Deliver now"), key: "D", script: script("deliver") },
    { icon: "compare", says: t("Duplicate"), key: "U", script: script("duplicate") },
  ];
  // A click that was meant for a busy link opens one of its messages.
  const pair = pairsOf(state).find(({ a, b }) => [a, b].includes(message.from) && [a, b].includes(message.to));
  if (pair && message.from !== message.to) {
    moves.push({ icon: "scissors", says: t("Cut this link"), key: "", script: `cut ${pair.id}` });
  }
  /** @type {Action} */
  const before = { type: recorded ? "seek" : "fork", position: Math.max(0, message.sent_at_position - 1) };
  return {
    title: message.type,
    name: "",
    note: t("{a} to {b}", { a: message.from, b: message.to }),
    tip: t("The run is paused while this is open."),
    groups: [moves, [{ icon: "help", says: t("Why?"), key: "", action: { type: "inspect" } }, {
      icon: "fork",
      says: recorded ? t("Go to just before it was sent") : t("Go back to just before it was sent"),
      key: "F",
      action: before,
    }]],
  };
}

/**
 * Build the menu for a network partition.
 * @param {string} id "S1,S5"
 * @param {State} state
 * @returns {Menu|null}
 */
export function regionMenu(id, state) {
  const own = id.split(",");
  const others = groupsOf(state).filter((group) => !group.includes(own[0]));
  const heals = pairsOf(state).filter(({ a, b, look }) => look === "cut" && own.includes(a) !== own.includes(b)).map((
    pair,
  ) => `heal ${pair.id}`);
  if (heals.length === 0) return null;
  const named = (/** @type {string[]} */ group) => enumeration([...group].sort());
  const merges = others.length < 2 ? [] : others.map((other) => {
    const groups = [[...own, ...other], ...others.filter((group) => group !== other)];
    return {
      icon: "heal",
      says: t("Merge with {servers}", { servers: named(other) }),
      key: "",
      script: partitionLine(groups, placedClients(state)),
    };
  });
  return {
    title: t("Partition: {ids}", { ids: named(own) }),
    name: "",
    note: "",
    groups: [[
      {
        icon: "heal",
        says: t("Heal"),
        key: "",
        script: pairsOf(state).filter(({ look }) => look !== "up").length === heals.length ? "heal" : heals.join("; "),
      },
      ...merges,
    ]],
  };
}
