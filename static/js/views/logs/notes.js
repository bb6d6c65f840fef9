// The notes about the logs. A note appears after its log if it fits there and no other log has it. Otherwise it appears once, under the logs.

/** @import { RowProps } from "./row.js" */

import { membersOf } from "../../raft/members.js";
import { isRemoved, statusOf } from "../../raft/status.js";
import { list } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { isGuaranteed } from "./band.js";
import { isConflicting, lastIndex } from "./model.js";

/**
 * @typedef {object} Note
 * @property {string} server
 * @property {string} text
 * @property {"broken"|"fault"|"belief"|"plain"} look
 * @property {boolean} [isAboutEnd] whether the text needs the log's last entry as its subject
 */

export const BROKEN_NOTES = {
  doomed: t("committed, but the leader has a different entry"),
  overwritten: t("a committed entry was overwritten"),
};

/**
 * Return the leader's record of this row's server, if it is shown.
 * @param {RowProps} props
 */
export const progressOf = ({ state, marksOf, id }) => marksOf ? state.servers[marksOf].progress[id] : undefined;

/**
 * Return the leader that an entry is compared with. A committed entry is not: a leader that lacks it is outdated, or
 * has broken a rule.
 * @param {RowProps} props
 * @param {number} index
 */
export function leaderToCompare({ columns, state, band, marksConflicts }, index) {
  return columns.leader && marksConflicts && index > (band?.end ?? 0) ? state.servers[columns.leader] : null;
}

/**
 * Return whether an entry cannot stay, because it is or follows one that differs from the committed entry.
 * @param {RowProps} props
 * @param {number} index
 */
export const isOutdated = ({ band, marksConflicts }, index) =>
  marksConflicts && index >= (band?.differsFrom ?? Infinity);

/**
 * Return whether a leader will repair a log, which it does only for its members.
 * @param {RowProps["state"]} state
 * @param {string} id
 */
function willBeRepaired(state, id) {
  const informed = statusOf(state).availability?.informed ?? id;
  return !isRemoved(state, id) && membersOf(state.servers[informed].configuration).includes(id);
}

/** @param {RowProps} props */
export const outdatedNote = ({ id, state, doubleCommit }) =>
  doubleCommit
    ? t("two different entries were committed at index {index}", { index: doubleCommit })
    : isGuaranteed(state) && willBeRepaired(state, id)
    ? t("will be overwritten")
    : t("a different entry was committed there");

/**
 * Return what is special about a log.
 * @param {RowProps} props
 * @returns {Note[]}
 */
export function notesOf(props) {
  const { id: server, columns, broken } = props;
  if (props.isRemoteView) {
    const progress = progressOf(props);
    const text = progress ? `? matchIndex ${progress.match_index}, nextIndex ${progress.next_index}` : t("unknown");
    return [{ server, text, look: "belief" }];
  }
  const end = lastIndex(props.server);
  // Neither of two commits is the right one, so the logs get the same note until one is overwritten.
  if (props.doubleCommit && end >= props.doubleCommit && !broken?.overwritten.length) {
    return [{ server, text: outdatedNote(props), look: "broken" }];
  }
  const kinds = /** @type {const} */ (["overwritten", "doomed"]).filter((kind) => broken?.[kind].length);
  if (kinds.length > 0) return kinds.map((kind) => ({ server, text: BROKEN_NOTES[kind], look: "broken" }));
  if (isOutdated(props, end)) {
    return [{ server, text: outdatedNote(props), look: "fault", isAboutEnd: isGuaranteed(props.state) }];
  }
  const leader = leaderToCompare(props, end);
  if (leader && isConflicting(props.server, leader, end)) {
    const text = t("conflicts with {leader}", { leader: columns.leader ?? "" });
    return [{ server, text, look: "fault", isAboutEnd: true }];
  }
  // During playback, a disk write is over before its note could be read.
  const isUnwritten = props.isPaused && props.server.durable_index < end;
  return isUnwritten ? [{ server, text: t("not on disk yet"), look: "plain", isAboutEnd: true }] : [];
}

/**
 * Divide notes into those that appear in their rows, and sentences for the others.
 * @param {Note[]} notes
 * @param {(note: Note) => boolean} fits
 */
export function placeNotes(notes, fits) {
  const alike = (/** @type {Note} */ note) => notes.filter(({ text }) => text === note.text);
  // A belief stands for the rest of its log, so each row has its own.
  const inRows = notes.filter((note) =>
    note.look === "belief" ? alike(note).every(fits) : note.look !== "broken" && alike(note).length === 1 && fits(note)
  );
  const below = notes.filter((note) => !inRows.includes(note) && alike(note)[0] === note).map((note) => {
    const values = { servers: list(alike(note).map(({ server }) => server)), note: note.text };
    const text = note.isAboutEnd ? t("Last entry of {servers}: {note}.", values) : t("{servers}: {note}.", values);
    return { text, look: note.look };
  });
  return { inRows, below };
}
