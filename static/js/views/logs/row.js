// One server's row of the log matrix. Only the cells inside the window are rendered.

import { describeVotes, votesFor } from "../../raft/picking.js";
import { roleName } from "../../raft/roles.js";
import { numberRange } from "../../words/numbers.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { el, setAttribute, setHidden, setProperty, setText } from "../../page/elements.js";
import { html, render } from "../../page/html.js";
import { roleGlyph } from "../../page/symbols.js";
import { termClass } from "../../page/term_hues.js";
import { dataWordings } from "../stage/values.js";
import { captionOf } from "./captions.js";
import { cellAt, cellLabel, firstIndex, fullText, knownCommit, lastIndex } from "./model.js";
import { fadeIn, flashCommitted, strikeOut } from "./motion.js";
import { BROKEN_NOTES, isOutdated, leaderToCompare, outdatedNote, progressOf } from "./notes.js";
import { isUnknown, termLabel } from "../../raft/unknown.js";
import { spell } from "./spelling.js";
import { createVoterCells } from "./voters.js";

/**
 * @import { Server, State } from "../../generated/state.js"
 * @import { Columns } from "./model.js"
 * @import { Note } from "./notes.js"
 */

const SNAPSHOT_FRAME_PX = 8;

/**
 * @typedef {object} RowProps
 * @property {string} id
 * @property {string} label the server's letter in a figure of the paper, such as "(a)", or ""
 * @property {number} order the zero-based row number
 * @property {Server} server
 * @property {State} state
 * @property {Columns} columns
 * @property {number} first first index in the window
 * @property {number} last
 * @property {[number, number]} whole the indices whose labels are completely in view
 * @property {number} snapshotRoom the width in view for the snapshot's label
 * @property {(text: string, width: number) => boolean} fits
 * @property {"term"|"command"|"full"} size
 * @property {import("./spelling.js").Spelling} spelling
 * @property {boolean} selected
 * @property {boolean} hovered
 * @property {number|null} picked the selected entry of this row
 * @property {number|null} active the entry with keyboard focus
 * @property {string} pickable comma-separated indices that can be picked as an answer; the chosen one ends in "!"
 * @property {import("../../types/view.js").Answered} [pickVotes]
 * @property {[number, number]|null} ghosts the range of indices in flight to this server
 * @property {[number, number]|null} carried the range of indices in flight from this server
 * @property {boolean} animates whether to animate new, removed and committed entries
 * @property {boolean} calm
 * @property {import("./band.js").RowBand|null} band
 * @property {number} [filledTo] the last index up to which the log is committed in fact
 * @property {boolean} marksConflicts whether to mark the entries that conflict with the leader's or will be overwritten
 * @property {number|null} [doubleCommit] the first index at which two different entries were committed
 * @property {string|null} marksOf the leader whose matchIndex and nextIndex are shown
 * @property {boolean} [isRepaired] whether those two are written out below the row
 * @property {boolean} isRemoteView whether the row shows only what another server knows of this one
 * @property {number} [commitBefore] the server's commitIndex when the step of a figure began
 * @property {boolean} isPaused
 * @property {number} repeats the number of repeated requests so far
 * @property {import("../../generated/state.js").LostEntries} [broken] the committed entries that are being overwritten or have been
 */

/**
 * @typedef {object} RenderedCell
 * @property {HTMLElement} node
 * @property {number} term
 * @property {string} look
 * @property {string} text
 */

/**
 * @param {string} id
 */
export function createRow(id) {
  const header = el("span", { class: "mx-g", role: "rowheader", "aria-colindex": 1, "data-server": id });
  const mark = (/** @type {string} */ look, /** @type {boolean} */ hidden) =>
    el("span", { class: look, hidden, "aria-hidden": "true" });
  const front = mark("front", false);
  const match = mark("mk match", true);
  const next = mark("mk next", true);
  const indices = el("span", { class: "mx-progress", role: "gridcell", hidden: true });
  const band = mark("mx-band", true);
  const note = mark("conf-note", true);
  note.append(el("span"));
  const snap = el("span", { class: "snap", role: "gridcell", hidden: true });
  const voters = createVoterCells();
  const node = el(
    "div",
    { class: "mx-row", role: "row", "data-server": id },
    header,
    voters,
    band,
    snap,
    front,
    match,
    next,
    indices,
    note,
  );
  /** @type {Map<number, RenderedCell>} */
  const cells = new Map();
  /** @type {HTMLElement[]} */
  let ghosts = [];
  /** @type {RowProps|null} */
  let shown = null;
  const parts = { node, header, band, front, match, next, indices, note, snap };

  return {
    node,
    voters,
    /**
     * @param {RowProps} props
     * @param {Note} [said] the note after the last entry
     */
    update(props, said) {
      updateNote(parts, props, said);
      if (shown && isSame(shown, props)) return;
      updateHeader(parts, props, shown);
      updateCells(node, cells, props, shown);
      updateSnapshot(parts, props);
      updateFrontier(parts, props);
      updateMarks(parts, props);
      ghosts = updateGhosts(node, ghosts, props, shown);
      shown = props;
    },
  };
}

/**
 * @param {RowProps} a
 * @param {RowProps} b
 */
function isSame(a, b) {
  const leader = (/** @type {RowProps} */ p) => p.columns.leader ? p.state.servers[p.columns.leader] : null;
  return looksSame(a.server, b.server) && leader(a)?.log === leader(b)?.log && a.marksOf === b.marksOf &&
    progressOf(a)?.match_index === progressOf(b)?.match_index &&
    progressOf(a)?.next_index === progressOf(b)?.next_index && a.columns.base === b.columns.base &&
    a.band?.end === b.band?.end && a.band?.differsFrom === b.band?.differsFrom && a.repeats === b.repeats &&
    a.doubleCommit === b.doubleCommit && a.filledTo === b.filledTo &&
    a.isRemoteView === b.isRemoteView && a.isRepaired === b.isRepaired &&
    a.columns.leader === b.columns.leader && a.marksConflicts === b.marksConflicts &&
    a.state.violations.length === b.state.violations.length && a.first === b.first &&
    a.last === b.last && a.size === b.size && String(a.whole) === String(b.whole) &&
    a.snapshotRoom === b.snapshotRoom && a.spelling === b.spelling && a.columns.voters === b.columns.voters &&
    a.label === b.label &&
    a.selected === b.selected && a.hovered === b.hovered && String(a.carried) === String(b.carried) &&
    a.picked === b.picked && a.active === b.active && a.pickable === b.pickable && a.pickVotes === b.pickVotes &&
    JSON.stringify(a.broken) === JSON.stringify(b.broken) && a.ghosts?.[0] === b.ghosts?.[0] &&
    a.ghosts?.[1] === b.ghosts?.[1] && a.commitBefore === b.commitBefore;
}

/**
 * Compare the server fields that a row shows. Most steps of a quiet run change only timers.
 * @param {Server} a
 * @param {Server} b
 */
function looksSame(a, b) {
  return a === b || (a.log === b.log && a.commit_index === b.commit_index && a.last_applied === b.last_applied &&
    a.durable_index === b.durable_index && a.term === b.term && a.role === b.role && a.up === b.up &&
    a.unknown === b.unknown);
}

/**
 * @typedef {{node: HTMLElement, header: HTMLElement, band: HTMLElement, front: HTMLElement, match: HTMLElement,
 *   next: HTMLElement, indices: HTMLElement, note: HTMLElement, snap: HTMLElement}} Parts
 */

/**
 * @param {string} id
 * @param {Server} server
 */
const rowLabel = (id, server) =>
  server.unknown?.some((part) => ["role", "term", "commit"].includes(part))
    ? id
    : !server.up
    ? t("{id}, {role}, term {term}", { id, role: roleName(server), term: server.term })
    : t("{id}, {role}, term {term}, commit {commit}, applied {applied}", {
      id,
      role: roleName(server),
      term: server.term,
      commit: server.commit_index,
      applied: server.last_applied,
    });

/**
 * @param {Parts} parts
 * @param {RowProps} props
 * @param {RowProps|null} shown
 */
function updateHeader(parts, props, shown) {
  const { server } = props;
  parts.node.classList.toggle("sel", props.selected);
  parts.node.classList.toggle("hovered", props.hovered);
  parts.node.classList.toggle("cut-off", Math.min(props.whole[0] - 1, lastIndex(server)) > props.columns.base);
  parts.node.classList.toggle("imagined", props.isRemoteView);
  setAttribute(parts.node, "aria-rowindex", String(props.order + 2));
  setAttribute(parts.header, "aria-label", rowLabel(props.id, server));
  const before = shown?.server;
  if (
    before && before.term === server.term && before.role === server.role && before.up === server.up &&
    before.unknown === server.unknown && before.commit_index === server.commit_index &&
    shown?.commitBefore === props.commitBefore && shown?.label === props.label
  ) return;
  const name = `${props.id} ${props.label}`.trim();
  const term = t("term {term}", { term: isUnknown(server, "term") ? "?" : server.term });
  const spellings = html`<span class="term-long">${term}</span><span class="term-short">${termLabel(server)}</span>`;
  const chip = html`<span class="chip term ${termClass(server.term)}">${spellings}</span>`;
  const commit = html`<small class="commit-index">${commitLabel(server, props.commitBefore)}</small>`;
  render(html`${roleGlyph(server)}<b>${name}</b>${chip}${commit}`, parts.header);
  parts.node.classList.toggle("down", !server.up);
}

/**
 * @param {Server} server
 * @param {number} before
 */
function commitLabel(server, before = server.commit_index) {
  if (!server.up) return t("down");
  const index = before === server.commit_index ? before : `${before}→${server.commit_index}`;
  return isUnknown(server, "commit") ? "" : t("commit {index}", { index });
}

/**
 * @param {HTMLElement} node
 * @param {Map<number, RenderedCell>} cells
 * @param {RowProps} props
 * @param {RowProps|null} shown
 */
function updateCells(node, cells, props, shown) {
  const { server, columns } = props;
  const [start, end] = [firstIndex(server), lastIndex(server)];
  for (const [index, built] of cells) {
    const gone = index > end || index < start;
    if (gone && index > server.log.snapshot.index && props.animates) strikeOut(built.node, false);
    if (gone || index < props.first || index > props.last) {
      built.node.remove();
      cells.delete(index);
    }
  }
  const picks = new Map(
    props.pickable ? props.pickable.split(",").map((index) => [Number.parseInt(index), index.endsWith("!")]) : [],
  );
  const isClipped = (/** @type {number} */ index) => index < props.whole[0] || index > props.whole[1];
  const isRecounted = shown?.pickVotes !== props.pickVotes || shown?.repeats !== props.repeats ||
    shown?.spelling !== props.spelling;
  const rebased = shown !== null && (shown.columns.base !== columns.base || shown.columns.voters !== columns.voters);
  for (let index = Math.max(props.first, start); index <= Math.min(props.last, end); index++) {
    const cell = cellAt(server, leaderToCompare(props, index), index, props.filledTo);
    if (!cell) continue;
    let { look } = cell;
    const broken = /** @type {const} */ (["doomed", "overwritten"]).find((kind) =>
      props.broken?.[kind].some(([first, last]) => first <= index && index <= last)
    );
    const outdated = !broken && isOutdated(props, index);
    const caption = captionOf(props.state, server, cell.entry);
    if (broken) look += ` ${broken}`;
    // After a broken rule, such an entry may well stay, so it keeps its fill.
    const differsFrom = props.band?.differsFrom ?? 0;
    const follows = index > differsFrom && differsFrom <= (props.filledTo ?? 0);
    if (outdated && !cell.conflict && !follows) look += props.state.violations.length === 0 ? " conflict" : " differs";
    if (isClipped(index)) look += " clipped";
    if (index <= (props.band?.end ?? 0)) look += " in-band";
    const written = props.size === "full" ? { text: fullText(cell.entry) } : caption;
    const { text, detail, isWrapped } = spell(cell.entry, { ...caption, ...written }, props.spelling);
    if (detail) look += cell.entry.kind === "command" && caption.meaning ? " detailed repeat" : " detailed";
    if (isWrapped) look += " wrapped";
    if (props.picked === index) look += " picked";
    if (props.carried && index >= props.carried[0] && index <= props.carried[1]) look += " carried";
    if (props.active === index) look += " active";
    const pick = picks.get(index);
    if (pick !== undefined) look += pick ? " pickable chosen" : " pickable";
    const votes = votesFor(props.pickVotes, `${props.id}:${index}`);
    let built = cells.get(index);
    const isReplaced = built !== undefined && built.term !== cell.entry.term;
    if (built && isReplaced && props.animates) strikeOut(built.node, true);
    if (!built) {
      node.querySelector(`[data-struck="${index}"]`)?.remove();
      built = buildCell(props.id, index);
      cells.set(index, built);
      node.append(built.node);
    } else if (!isReplaced && built.look === look && built.text === text && !rebased && !isRecounted) continue;
    setAttribute(built.node, "data-votes", votes > 0 ? String(votes) : null);
    const picked = pick !== undefined && (pick ? t("your pick") : t("may be picked"));
    const isUnaware = index <= (props.band?.end ?? 0) && cell.stage === "stored";
    const fate = broken ? BROKEN_NOTES[broken] : outdated ? outdatedNote(props) : isUnaware && t("committed in fact");
    const label = clauses([
      cellLabel(cell, columns.leader, { ...caption, text, detail }),
      fate,
      picked,
      describeVotes(votes),
    ]);
    fillCell(built, cell.entry.term, look, { text, detail }, label);
    setAttribute(built.node, "title", cell.entry.kind === "configuration" ? caption.meaning : null);
    setProperty(built.node, "--i", String(index - columns.base - 1));
    setAttribute(built.node, "aria-colindex", String(columnOf(columns, index)));
    if (!shown || !props.animates || props.calm) continue;
    if (index > lastIndex(shown.server)) fadeIn(built.node);
    else if (index > shown.server.commit_index && index <= server.commit_index) flashCommitted(built.node);
  }
  // A struck entry is a copy, whose text would not fit a cell of another size.
  const isResized = shown?.size !== props.size || shown.spelling !== props.spelling;
  for (const struck of node.querySelectorAll(".struck")) {
    if (rebased || isResized || isClipped(Number(struck.getAttribute("data-struck")))) struck.remove();
  }
}

/**
 * Return the ARIA column index of an entry. The row header, the voters and the shared snapshot column come first.
 * @param {Columns} columns
 * @param {number} index
 */
export function columnOf(columns, index) {
  return index - columns.base + (columns.base > 0 ? 2 : 1) + (columns.voters ?? 0);
}

/**
 * @param {string} id
 * @param {number} index
 * @returns {RenderedCell}
 */
function buildCell(id, index) {
  // The parts are words in the order of the label, so that it contains whichever of them the style sheet shows.
  const node = el(
    "span",
    { role: "gridcell", id: `cell-${id}-${index}`, "data-index": index },
    el("b", { "data-word": t("term") }),
    " ",
    el("i"),
    " ",
    el("small"),
  );
  return { node, term: 0, look: "", text: "" };
}

/**
 * @param {RenderedCell} built
 * @param {number} term
 * @param {string} look
 * @param {{text: string, detail: string}} caption
 * @param {string} label
 */
function fillCell(built, term, look, { text, detail }, label) {
  built.term = term;
  built.look = look;
  built.text = text;
  built.node.className = look;
  [String(term), text, detail].forEach((part, at) => setText(built.node.children[at], part));
  setAttribute(built.node, "aria-label", label);
}

/**
 * @param {Parts} parts
 * @param {RowProps} props
 */
function updateSnapshot(parts, props) {
  const { snapshot } = props.server.log;
  setHidden(parts.snap, snapshot.index === 0);
  if (snapshot.index === 0) return;
  setProperty(parts.snap, "--i", String(snapshot.index - props.columns.base));
  const [range, term] = [numberRange(1, snapshot.index), `T${snapshot.term}`];
  const fits = (/** @type {string} */ text) => props.fits(text, props.snapshotRoom - SNAPSHOT_FRAME_PX);
  const data = dataWordings(Object.entries(props.server.snapshot_kv ?? {}));
  const title = [...data.map((text) => `${t("snapshot")}: ${text}`), t("snapshot")].find(fits);
  const word = title && html`<span class="snapword">${title}</span>`;
  const lastTerm = fits(`${range} ${term}`) &&
    [" ", html`<span class="snapterm ${termClass(snapshot.term)}">${term}</span>`];
  render(html`${word}${" "}${fits(range) && html`<span>${range}${lastTerm}</span>`}`, parts.snap);
  const meaning = t("snapshot of indices 1 to {index}, last term {term}", {
    index: snapshot.index,
    term: snapshot.term,
  });
  // As in a cell, the label contains the visible text. In parentheses, it would not count for WCAG's Label in Name.
  const visible = parts.snap.textContent?.trim();
  setAttribute(parts.snap, "aria-label", visible ? `${meaning}: ${visible}` : meaning);
  setAttribute(parts.snap, "aria-colindex", String(2 + (props.columns.voters ?? 0)));
}

/**
 * Draw the row's part of the band, and a line after its commitIndex.
 * @param {Parts} parts
 * @param {RowProps} props
 */
function updateFrontier(parts, props) {
  const { base } = props.columns;
  const here = Math.max(0, knownCommit(props.server) - base);
  setProperty(parts.front, "--c", String(here));
  setHidden(parts.front, !props.server.up || props.isRemoteView);
  setHidden(parts.band, !props.band?.end);
  setProperty(parts.band, "--c", String(Math.max(0, (props.band?.end ?? 0) - base)));
}

/**
 * Draw the leader's matchIndex and nextIndex for this follower.
 * @param {Parts} parts
 * @param {RowProps} props
 */
function updateMarks(parts, props) {
  const { columns: { base }, marksOf: leader } = props;
  // An imagined row has these numbers in its note.
  const progress = props.isRemoteView ? undefined : progressOf(props);
  setHidden(parts.match, !progress || progress.match_index <= base);
  setHidden(parts.next, !progress || progress.next_index <= base);
  const isWritten = Boolean(progress && props.isRepaired);
  parts.node.classList.toggle("repaired", isWritten);
  setHidden(parts.indices, !isWritten);
  if (!leader || !progress) return;
  const { match_index, next_index } = progress;
  const ink = termClass(props.state.servers[leader].term);
  parts.match.className = `mk match ${ink}`;
  parts.next.className = `mk next ${ink}`;
  setProperty(parts.match, "--c", String(match_index - base));
  setProperty(parts.next, "--c", String(next_index - base - 1));
  setAttribute(parts.match, "title", t("{leader} believes matchIndex = {index}", { leader, index: match_index }));
  setAttribute(parts.next, "title", t("{leader} will send from nextIndex = {index}", { leader, index: next_index }));
  if (!isWritten) return;
  // The label extends from its entry toward the side that has more room.
  const [first, last] = props.whole;
  const place = Math.max(first, Math.min(last + 1, next_index));
  const side = place - first > (last - first) / 2 ? "before" : "after";
  const nextLabel = html`<b class="${side}" .style="--c: ${place - base - 1}" ?data-away="${place !== next_index}">${
    t("nextIndex")
  }${" "}${next_index}</b>`;
  render(html`<span>${t("matchIndex")}${" "}${match_index}</span>${" "}${nextLabel}`, parts.indices);
}

/**
 * @param {Parts} parts
 * @param {RowProps} props
 * @param {Note} [said]
 */
function updateNote({ note }, { server, columns }, said) {
  setHidden(note, !said);
  setText(note.children[0], said?.text ?? "");
  note.classList.toggle("fault", said?.look === "fault");
  note.classList.toggle("belief", said?.look === "belief");
  if (said) setProperty(note, "--i", String(lastIndex(server) - columns.base));
}

/**
 * Draw dotted outlines for the entries that the hovered message would add.
 * @param {HTMLElement} node
 * @param {HTMLElement[]} ghosts
 * @param {RowProps} props
 * @param {RowProps|null} shown
 */
function updateGhosts(node, ghosts, props, shown) {
  const unchanged = shown?.ghosts?.[0] === props.ghosts?.[0] && shown?.ghosts?.[1] === props.ghosts?.[1];
  if (unchanged && shown?.columns.base === props.columns.base) return ghosts;
  for (const ghost of ghosts) ghost.remove();
  const [from, to] = props.ghosts ?? [1, 0];
  const made = [];
  for (let index = Math.max(from, props.first); index <= Math.min(to, props.last); index++) {
    const ghost = el("span", { class: "cell ghost", "aria-hidden": "true" });
    setProperty(ghost, "--i", String(index - props.columns.base - 1));
    node.append(ghost);
    made.push(ghost);
  }
  return made;
}
