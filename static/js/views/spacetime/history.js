// The data of the space-time view, built incrementally from the steps: each server's lifeline, each message's flight, and event counts for
// folds. Independent of the DOM and of pixels.

/** @import { Event, Message, MessageRef, Role, Server, ServerChange, State, Step } from "../../generated/state.js" */

import { countUpTo } from "../fold.js";
import { classOf } from "../stage/shapes.js";

/**
 * @typedef {{position: number, time_us: number}} Mark
 * @typedef {Mark & {term: number}} TermMark
 * @typedef {Mark & {index: number}} CommitMark
 * @typedef {object} Span an interval in which a server's displayed state is constant
 * @property {number} from_us
 * @property {number|null} to_us null if it is still open
 * @property {Role} role
 * @property {number} term
 * @property {boolean} up
 * @property {boolean} paused
 * @typedef {object} Life
 * @property {string} id
 * @property {Span[]} spans
 * @property {TermMark[]} terms the term changes
 * @property {Mark[]} crashes
 * @property {Mark[]} restarts
 * @property {Mark[]} staleReads its answers that returned a replaced value
 * @property {CommitMark[]} commits its commits as leader
 * @property {Mark[]} events all events at this server
 * @typedef {object} Flight
 * @property {number} id
 * @property {string} type
 * @property {string} from
 * @property {string} to
 * @property {number} term
 * @property {string} look the CSS classes of its shape
 * @property {Mark} sent
 * @property {Mark|null} received
 * @property {Mark|null} lost
 * @property {number|null} due_us the scheduled delivery time, if known
 * @property {boolean} quiet whether it is a heartbeat, or a reply to one, that changed nothing
 * @typedef {{position: number, time_us: number, servers: string[], arrived: Flight|null, sent: Flight[]}} Activity
 * @typedef {object} History
 * @property {Map<string, Life>} lives in the order of the log's rows
 * @property {Flight[]} flights in the order they were sent
 * @property {Map<number, Flight>} byId
 * @property {number} longest_us the longest flight time, including scheduled flights
 * @property {Activity[]} activities one for each step
 * @property {Mark[]} interesting
 * @property {{elections: number[], faults: number[], commits: number[], messages: number[]}} tally event times, for
 *   summarizing a fold
 * @property {{timed: number, untimed: number}} deliveries the counts of delivered messages. An untimed one was held, or
 *   took no time
 * @property {number} from_us the start time
 * @property {number} to_us the time of the last step
 * @property {number} commit the highest index known to be committed
 * @property {number} changes incremented on every step
 */

const FAULTS = new Set(["ServerCrashed", "LinkCut", "DiskWiped", "ServerPaused"]);
/** Events that make a heartbeat worth showing. */
const NOTABLE = new Set(["TermChanged", "RoleChanged", "SteppedDown", "EntriesRejected", "EntriesTruncated"]);
/** Events that are not attributed to a server. */
const SERVERLESS = new Set(["ClientRetried", "ClientRedirected", "ClientMessageLost", "MessageDropped"]);

/**
 * @param {State|null} origin the state before the first step
 * @returns {History}
 */
export function emptyHistory(origin) {
  /** @type {History} */
  const history = {
    lives: new Map(),
    flights: [],
    byId: new Map(),
    longest_us: 0,
    activities: [],
    interesting: [],
    tally: { elections: [], faults: [], commits: [], messages: [] },
    deliveries: { timed: 0, untimed: 0 },
    from_us: origin?.time_us ?? 0,
    to_us: origin?.time_us ?? 0,
    commit: 0,
    changes: 0,
  };
  for (const [id, server] of Object.entries(origin?.servers ?? {})) {
    addLife(history, id, server, history.from_us);
    history.commit = Math.max(history.commit, server.commit_index);
  }
  for (const message of origin?.messages ?? []) trackMessage(history, message);
  return history;
}

/**
 * @param {History} history
 * @param {string} id
 * @param {Pick<Server, "role"|"term"|"up"|"paused">} server
 * @param {number} time_us
 */
function addLife(history, id, { role, term, up, paused }, time_us) {
  /** @type {Life} */
  const life = {
    id,
    spans: [{ from_us: time_us, to_us: null, role, term, up, paused }],
    terms: [],
    crashes: [],
    restarts: [],
    staleReads: [],
    commits: [],
    events: [],
  };
  history.lives.set(id, life);
  return life;
}

/**
 * @param {History} history
 * @param {Step} step
 */
export function takeStep(history, step) {
  const at = { position: step.position, time_us: step.time_us };
  history.to_us = Math.max(history.to_us, step.time_us);
  history.changes++;
  for (const [id, change] of Object.entries(step.delta.servers ?? {})) changeLife(history, id, change, at);
  for (const message of step.delta.messages?.add ?? []) trackMessage(history, message);
  const arrived = markDelivered(history, step, at);
  for (const event of step.events) takeEvent(history, event, at);
  markStaleReads(history, step, at);
  const sent = step.events.flatMap((
    event,
  ) => (event.kind === "MessageSent" ? history.byId.get(event.message.id) ?? [] : []));
  markQuiet(step, arrived, sent);
  const servers = placesOf(step);
  for (const id of servers) history.lives.get(id)?.events.push(at);
  history.activities.push({ ...at, servers, arrived, sent });
  if (step.interesting) history.interesting.push(at);
}

/**
 * Return the servers at which a step happened: the receiver of its message, or else every server that acted.
 * @param {Step} step
 * @returns {string[]}
 */
export function placesOf(step) {
  /** @type {Set<string>} */
  const places = new Set();
  for (const event of step.events) {
    if (SERVERLESS.has(event.kind)) continue;
    if (event.kind === "MessageDelivered") return [event.message.to];
    if (event.kind === "MessageSent") places.add(event.message.from);
    else if ("server" in event && event.server) places.add(event.server);
  }
  return [...places];
}

/**
 * @param {History} history
 * @param {string} id
 * @param {ServerChange} change
 * @param {Mark} at
 */
function changeLife(history, id, change, at) {
  const life = history.lives.get(id);
  if (!life) {
    const { role = "follower", term = 0, up = true, paused = false } = change;
    addLife(history, id, { role, term, up, paused }, at.time_us);
    return;
  }
  const last = life.spans[life.spans.length - 1];
  const { role = last.role, term = last.term, up = last.up, paused = last.paused } = change;
  if (role === last.role && term === last.term && up === last.up && paused === last.paused) return;
  if (term !== last.term) life.terms.push({ ...at, term });
  if (last.up && !up) life.crashes.push(at);
  if (!last.up && up) life.restarts.push(at);
  if (last.from_us === at.time_us) life.spans.pop(); // discard a span of zero length
  else last.to_us = at.time_us;
  life.spans.push({ from_us: at.time_us, to_us: null, role, term, up, paused });
}

/**
 * @param {History} history
 * @param {Message} message
 */
function trackMessage(history, message) {
  const known = history.byId.get(message.id);
  if (known) {
    known.due_us = message.deliver_at_us;
    updateLongestFlight(history, known, known.due_us);
    return;
  }
  const sent = { position: message.sent_at_position, time_us: message.sent_at_us };
  updateLongestFlight(
    history,
    addFlight(history, message, classOf(message), sent, message.deliver_at_us),
    message.deliver_at_us,
  );
}

/**
 * Update the longest flight time. A message that awaits manual delivery counts as infinite.
 * @param {History} history
 * @param {Flight} flight
 * @param {number|null} end_us
 */
function updateLongestFlight(history, { sent }, end_us) {
  history.longest_us = Math.max(history.longest_us, (end_us ?? Infinity) - sent.time_us);
}

/**
 * @param {History} history
 * @param {MessageRef} ref
 * @param {string} look
 * @param {Mark} sent
 * @param {number|null} due_us
 * @returns {Flight}
 */
function addFlight(history, { id, type, from, to, term }, look, sent, due_us) {
  /** @type {Flight} */
  const flight = { id, type, from, to, term, look, sent, received: null, lost: null, due_us, quiet: look === "hb" };
  history.flights.push(flight);
  history.byId.set(id, flight);
  history.tally.messages.push(sent.time_us);
  return flight;
}

/**
 * @param {History} history
 * @param {Step} step
 * @param {Mark} at
 */
function markDelivered(history, step, at) {
  for (const event of step.events) {
    if (event.kind !== "MessageDelivered") continue;
    const flight = history.byId.get(event.message.id);
    if (flight) {
      flight.received = at;
      history.deliveries[flight.due_us === null || flight.sent.time_us === at.time_us ? "untimed" : "timed"]++;
      updateLongestFlight(history, flight, at.time_us);
    }
    return flight ?? null;
  }
  return null;
}

/**
 * @param {History} history
 * @param {Event} event
 * @param {Mark} at
 */
function takeEvent(history, event, at) {
  const { tally } = history;
  if (event.kind === "ElectionStarted") tally.elections.push(at.time_us);
  if (event.kind === "MessageDropped") {
    const flight = history.byId.get(event.message.id) ?? addLostFlight(history, event.message, at);
    flight.lost = at;
    updateLongestFlight(history, flight, at.time_us);
  }
  if (event.kind === "CommitAdvanced") {
    const life = history.lives.get(event.server);
    if (life?.spans[life.spans.length - 1].role === "leader") life.commits.push({ ...at, index: event.new });
    if (event.new > history.commit) tally.commits.push(at.time_us);
    history.commit = Math.max(history.commit, event.new);
  }
  // Links that are cut together count as one fault.
  if (FAULTS.has(event.kind) && tally.faults[tally.faults.length - 1] !== at.time_us) tally.faults.push(at.time_us);
}

/**
 * @param {History} history
 * @param {Step} step
 * @param {Mark} at
 */
function markStaleReads(history, { events, delta, status }, at) {
  for (const event of events) {
    if (event.kind !== "ClientCompleted" || !event.server) continue;
    const serial = delta.clients?.[event.client]?.recent[0]?.serial;
    const wrong = status?.wrong_answers?.find((one) => one.client === event.client && one.serial === serial);
    if (wrong?.kind === "stale") history.lives.get(event.server)?.staleReads.push(at);
  }
}

/**
 * Add a flight for a message that was dropped when it was sent. It never appears in the state, so its payload is
 * unknown.
 * @param {History} history
 * @param {MessageRef} ref
 * @param {Mark} at
 */
function addLostFlight(history, ref, at) {
  const likely =
    /** @type {Message} */ ({ ...ref, sent_at_us: at.time_us, deliver_at_us: null, sent_at_position: at.position });
  return addFlight(history, ref, classOf(likely), at, null);
}

/**
 * Decide which of a step's messages are quiet: real heartbeats that changed nothing, and their replies.
 * @param {Step} step
 * @param {Flight|null} arrived
 * @param {Flight[]} sent
 */
function markQuiet(step, arrived, sent) {
  const appends = sent.filter(({ type }) => type === "AppendEntries");
  const entries = appends.some(({ look }) => look === "ae");
  for (const flight of appends) {
    // The payload of an immediately dropped message is unknown, so infer it from the rest of the step.
    if (flight.lost && (entries || step.cause.kind !== "timer")) [flight.look, flight.quiet] = ["ae", false];
  }
  if (!arrived?.quiet) return;
  if (step.events.some(({ kind }) => NOTABLE.has(kind))) arrived.quiet = false;
  else for (const flight of sent) if (flight.type === "AppendEntriesReply") flight.quiet = true;
}

/**
 * Return the span of a lifeline that contains a time.
 * @param {Life} life
 * @param {number} time_us
 * @returns {Span|null}
 */
export function spanAt(life, time_us) {
  return life.spans[countUpTo(life.spans, time_us, ({ from_us }) => from_us) - 1] ?? null;
}

/**
 * Return the actual or scheduled end time of a flight, or null if it is unknown.
 * @param {Flight} flight
 */
export const endOf = (flight) => flight.received?.time_us ?? flight.lost?.time_us ?? flight.due_us;

/**
 * Return the record of the step at a position, or null.
 * @param {History} history
 * @param {number|null} position
 * @returns {Activity|null}
 */
export function activityAt({ activities }, position) {
  if (position === null) return null;
  const found = activities[countUpTo(activities, position, (each) => each.position) - 1];
  return found?.position === position ? found : null;
}

/**
 * Return whether a step consisted only of heartbeats that changed nothing.
 * @param {Activity} activity
 */
export function isQuiet({ arrived, sent }) {
  return arrived ? arrived.quiet : sent.length > 0 && sent.every(({ quiet }) => quiet);
}
