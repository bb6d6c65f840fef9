// The captions of the entries that need more than their own content: a configuration's change, a request without
// effect, and the serial number of a request that is in the log twice.

/** @import { Command, Configuration, Entry, Server, State } from "../../generated/state.js" */

import { committedEntry, committedIn } from "../../raft/committed.js";
import { namedAuthor } from "../../raft/lamps.js";
import { clauses, list } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { fullText, heldEntry, isSameEntry, shortText } from "./model.js";

/**
 * @typedef {object} Caption
 * @property {string} text the cell's first line
 * @property {string} detail a second line, or ""
 * @property {string} meaning the same at length, or "" for an ordinary command
 */

/**
 * @param {State} state
 * @param {Server} server
 * @param {Entry} entry
 * @returns {Caption}
 */
export function captionOf(state, server, entry) {
  if (entry.kind === "configuration") {
    return describeChange(configurationBefore(state, server, entry.index), /** @type {Configuration} */ (entry.data));
  }
  const id = entry.kind === "noop" && namedAuthor(state, entry.term);
  const text = id ? t("{id}'s", { id }) : shortText(entry);
  const committed = committedIn(state);
  const original = committed?.repeats[entry.index];
  const known = committed && committedEntry(committed, entry.index);
  const hasNoEffect = known && (original !== undefined || known.failed) && isSameEntry(entry, known);
  const { serial } = /** @type {Command} */ (entry.data ?? {});
  if (!hasNoEffect) {
    const isRepeated = known && isSameEntry(entry, known) && Object.values(committed.repeats).includes(entry.index);
    return { text, detail: isRepeated ? `#${serial}` : "", meaning: "" };
  }
  if (known.failed) return { text, detail: t("no effect"), meaning: t("the comparison failed, so it changed nothing") };
  const meaning = original
    ? t("a retry of the request at index {index}, not applied again", { index: original })
    : t("an outdated request, not applied");
  return { text, detail: original ? t("#{serial} again", { serial: serial ?? "" }) : t("skipped"), meaning };
}

/**
 * The result of `configurationBefore` for each entry, which Log Matching keeps true.
 * @type {WeakMap<Entry, Configuration|null>}
 */
const earlier = new WeakMap();

/**
 * Return the configuration that an entry replaces, or null if it is unknown.
 * @param {State} state
 * @param {Server} server
 * @param {number} index
 */
function configurationBefore(state, server, index) {
  const own = /** @type {Entry} */ (heldEntry(server, index));
  if (earlier.has(own)) return earlier.get(own) ?? null;
  const committed = committedIn(state);
  let found = committed?.configuration ?? null;
  for (let at = index - 1; at > (committed?.base ?? 0); at--) {
    const entry = heldEntry(server, at) ?? (committed && committedEntry(committed, at));
    if (entry?.kind !== "configuration") continue;
    found = /** @type {Configuration} */ (entry.data);
    break;
  }
  earlier.set(own, found);
  return found;
}

/**
 * @param {Configuration|null} before
 * @param {Configuration} after
 * @returns {Caption}
 */
export function describeChange(before, after) {
  const { voters, outgoing_voters: outgoing, learners } = after;
  if (outgoing.length > 0) {
    const meaning = t("joint configuration with old voters {old} and new voters {voters}", {
      old: list(outgoing),
      voters: list(voters),
    });
    return { text: t("joint"), detail: t("{old} and {new}", { old: outgoing.length, new: voters.length }), meaning };
  }
  const changes = (/** @type {string[]} */ old, /** @type {string[]} */ now) => [
    ...now.filter((id) => !old.includes(id)).map((id) => `+${id}`),
    ...old.filter((id) => !now.includes(id)).map((id) => `−${id}`),
  ];
  const ofVoters = before
    ? changes(before.outgoing_voters.length ? before.outgoing_voters : before.voters, voters)
    : [];
  const ofLearners = before && ofVoters.length === 0 ? changes(before.learners, learners) : [];
  const all = [...ofVoters, ...ofLearners];
  const parts = [t("configuration with voters {voters}", { voters: list(voters) })];
  if (learners.length > 0) parts.push(t("learning: {learners}", { learners: list(learners) }));
  const promoted = all.length === 1 && before?.learners.find((id) => voters.includes(id));
  if (promoted) {
    const meaning = clauses([t("learner {id} becomes a voter", { id: promoted }), ...parts]);
    return { text: `↑${promoted}`, detail: t("voter"), meaning };
  }
  return {
    text: all.length === 1 ? all[0] : all.length > 1 ? "C-new" : t("config"),
    detail: ofLearners.length > 0 ? t("learner") : t("{count:voter|voters}", { count: voters.length }),
    meaning: clauses(parts),
  };
}

/**
 * Describe an entry at length.
 * @param {State} state
 * @param {Server} server
 * @param {Entry} entry
 */
export function meaningOf(state, server, entry) {
  if (entry.kind === "noop") return t("no-op: a new leader's empty entry");
  const { meaning } = captionOf(state, server, entry);
  return entry.kind === "configuration" ? meaning : clauses([fullText(entry), meaning]);
}
