// The log matrix: one row per server and one column per index. Only the visible cells are rendered.

import { pointedTargets } from "../../state/decision.js";
import { statusOf } from "../../raft/status.js";
import { shortcutsEnabled } from "../../page/shell.js";
import { committedIn } from "../../raft/committed.js";
import { changeMarker } from "../../state/unchanged.js";
import { count } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { button } from "../../page/buttons.js";
import { html, icon, mount, render } from "../../page/html.js";
import { el, setAttribute, setHidden, setProperty, setText } from "../../page/elements.js";
import { earlierStepsEnd, figureStart, isAboutOthers, isStepFigure, violationsOfStep } from "../figure/contents.js";
import { currentHarm, currentTrace } from "../harm.js";
import { createRemoved, lastRemoved } from "./removed.js";
import { createTrace } from "./trace.js";
import { markTargets, pointedEntries } from "../pointing.js";
import { bandOf, bandWordings, committedEnd, createBandHead, firstDoubleCommit, rowBand } from "./band.js";
import { createBar } from "./bar.js";
import { createMap } from "./map.js";
import { columnsOf, committedAt, currentLeader, entryAt, firstIndex, isCommitted, lastIndex } from "./model.js";
import { carried, hoveredServer, incoming, moveBy, preview, progressShown } from "./places.js";
import { listRepairs } from "./repairs.js";
import { pickableIn } from "../../raft/picking.js";
import { notesOf, placeNotes } from "./notes.js";
import { columnOf, createRow } from "./row.js";
import {
  drawPointed,
  drawSent,
  evidenceRange,
  notedRange,
  rangeOfEnds,
  rangeWithCommands,
  violatedRange,
} from "./pointed.js";
import { textWidth } from "../stage/measure.js";
import {
  cellSize,
  fitsWhole,
  labelWidths,
  MIN_WIDTHS,
  neededWidth,
  plannedEntries,
  sizeForCommands,
  sizeForNotes,
  TEXT_PX,
} from "./cell_size.js";
import { hasFixedRun } from "../../state/fixed_run.js";
import { contentKey, fitRows, watchSize } from "./fit.js";
import { createSpeller } from "./spelling.js";
import { VoterColumns } from "./voters.js";
import { LogWindow } from "./window.js";
import { isUnknown } from "../../raft/unknown.js";
import { hidesAnswer, hidesCounts, isAsking, usesPlainWords } from "../../state/view_model.js";

/**
 * @import { Entry, State } from "../../generated/state.js"
 * @import { Send, ViewModel } from "../../types/view.js"
 * @import { Columns } from "./model.js"
 * @import { Size } from "./bar.js"
 * @import { Place } from "./places.js"
 */

/** After a jump over more steps than this, removed entries disappear without animation. */
const MAX_ANIMATED_STEPS = 64;
/** The size of the usual cluster. */
const FEW_SERVERS = 5;

/**
 * Return the label that a server's name starts with, such as "(a)", or "".
 * @param {string|undefined} name
 */
const figureLabel = (name) => name?.match(/^\(\w\)/)?.[0] ?? "";

/** @param {number} to */
const compactedLabel = (to) => to === 1 ? "1" : `1…${count(to)}`;

class LogMatrix {
  /** @type {ViewModel|null} */
  #vm = null;
  /** @type {Columns} */
  #columns = { base: 0, last: 0, count: 1, leader: null };
  /** @type {Map<string, ReturnType<typeof createRow>>} */
  #rows = new Map();
  /** @type {Map<number, HTMLElement>} */
  #heads = new Map();
  /** @type {Size} */
  #size = "command";
  #labels = MIN_WIDTHS;
  #shown = { position: 0, branch: "" };
  /** @type {Place|null} the cell with keyboard focus */
  #active = null;
  /** Whether the panel is folded or on another tab. It is drawn again when it gets a size. */
  #isHidden = false;
  /** The server or entry under the pointer, as last sent. */
  #pointedAt = "";
  /** @type {Place|null} the cell under the pointer */
  #hovered = null;

  #snapHead = el("span", { class: "mx-h snapcol", role: "columnheader", hidden: true });
  #headRow = el("div", { class: "mx-row mx-head", role: "row", "aria-rowindex": 1 });
  #trace = createTrace();
  #removed = createRemoved();
  #cellWidth = 0;
  #voters = new VoterColumns();
  #speller = createSpeller();
  /** The contents for which the rows were last fitted. */
  #fitted = "";
  #bandHead = createBandHead();
  /**
   * The lesson step for which the panel's width was chosen.
   * @type {string|undefined}
   */
  #step;
  /** The number of entries for which the panel has taken its width. */
  #entries = 0;
  /** The entries that were last scrolled into view for a figure. */
  #revealed = "";
  #notes = el("p", { class: "log-notes", hidden: true });
  #column = el("span", { class: "mx-col", hidden: true, "aria-hidden": "true" });
  #matrix = el("div", {
    class: "mx",
    role: "grid",
    tabindex: 0,
    "aria-label": t("Logs of all servers"),
    "aria-readonly": "true",
  });
  #wrap = el("div", { class: "mx-wrap" }, this.#matrix);
  #tail = mount(button([t("Newest entries"), icon("chevr")], null, { look: "sm tailb", hidden: true }));
  #empty = el("p", { class: "mx-empty faint", hidden: true });
  #window = new LogWindow(this.#wrap);
  #map = createMap((index) => this.#center(index));
  #bar = createBar({ resize: (size) => this.resize(size), goTo: (index) => this.#goTo(index) });

  /**
   * @param {HTMLElement} root
   * @param {Send} send
   */
  constructor(root, send) {
    this.root = root;
    this.send = send;
    this.#headRow.append(
      el("span", { class: "mx-g faint", role: "columnheader", "aria-colindex": 1 }, t("index")),
      this.#voters.titles,
      this.#bandHead.node,
      this.#snapHead,
    );
    this.#matrix.append(this.#column, this.#headRow, this.#voters.foot);
    root.append(
      this.#bar.node,
      this.#voters.heading,
      el("div", { class: "mx-box" }, this.#wrap, this.#empty),
      this.#voters.users,
      this.#voters.notes,
      el("div", { class: "log-map" }, this.#map.node, this.#tail),
      this.#notes,
      this.#bar.foot,
    );
    this.#listen();
    watchSize(root, this.#wrap, () => {
      this.#isHidden = this.#wrap.clientWidth === 0;
      this.#measure();
    });
    document.fonts.addEventListener("loadingdone", () => this.resize(this.#size));
  }

  #listen() {
    const matrix = this.#matrix;
    matrix.addEventListener("click", (event) => this.#clicked(event));
    matrix.addEventListener("dblclick", (event) => this.#doubleClicked(event));
    matrix.addEventListener("keydown", (event) => this.#onKey(event));
    matrix.addEventListener("pointerover", ({ target }) => this.#pointAt(target));
    matrix.addEventListener("pointerleave", () => this.#pointAt(null));
    matrix.addEventListener("focus", () => this.#draw());
    matrix.addEventListener("blur", () => this.#draw());
    this.#wrap.addEventListener("scroll", () => {
      if (this.#window.adopt()) this.#draw();
    });
    this.#wrap.addEventListener("wheel", (event) => this.#wheel(event), { passive: false });
    document.addEventListener("keydown", (event) => {
      if (
        event.key.toLowerCase() !== "g" || !shortcutsEnabled() || event.ctrlKey || event.altKey || event.metaKey ||
        event.defaultPrevented
      ) return;
      if (event.target instanceof Element && event.target.closest("input, select, textarea, dialog")) return;
      event.preventDefault();
      this.send({ type: "unfold", panel: "logs", open: true });
      this.#bar.open();
    });
    this.#tail.addEventListener("click", () => {
      this.#window.follow = true;
      this.#draw();
    });
  }

  /** @param {ViewModel} vm */
  update(vm) {
    const before = this.#vm;
    this.#vm = vm;
    const hasNewVoters = this.#voters.compute(vm);
    // The size of the cells depends on the lesson step, so measure again.
    if (
      before !== null &&
      (vm.shown !== before.shown || vm.layout?.main !== before.layout?.main || vm.targets !== before.targets)
    ) {
      this.#measure();
      return this.#scrollToTarget(vm);
    }
    if (vm.pickVotes !== before?.pickVotes) this.#scrollToFavourite(vm);
    // After the vote, the run continues at the end of the logs.
    if (before?.pickVotes && (!vm.pickVotes || (before.held && !vm.held))) this.#window.follow = true;
    const sameDesk = before !== null && !hasNewVoters && vm.selection === before.selection &&
      vm.hover === before.hover &&
      vm.branch === before.branch && vm.figure === before.figure && vm.decision === before.decision &&
      vm.questions === before.questions &&
      vm.playing === before.playing && violatedRange(vm)?.[1] === violatedRange(before)?.[1] &&
      earlierStepsEnd(vm) === earlierStepsEnd(before) && hidesCounts(vm) === hidesCounts(before) &&
      vm.pickVotes === before.pickVotes &&
      vm.picking?.question === before.picking?.question &&
      vm.violations.length === before.violations.length && currentHarm(vm)?.says === currentHarm(before)?.says &&
      vm.dismissedAt === before.dismissedAt;
    if (this.#isHidden || (sameDesk && (vm.state === before.state || this.#isSteady(vm, before)))) return;
    if (this.#window.isMeasured) this.#draw();
    else this.#measure();
  }

  /**
   * Return whether a step changed nothing that the matrix shows.
   * @param {ViewModel} vm
   * @param {ViewModel} before
   */
  #isSteady(vm, before) {
    const watched = (vm.hover ?? vm.selection)?.kind === "message";
    return !watched && vm.state !== null && before.state !== null &&
      changeMarker(vm.state.servers) === changeMarker(before.state.servers);
  }

  /**
   * Scroll to the first entries that the lesson points at, unless they are in view.
   * @param {ViewModel} vm
   */
  #scrollToTarget(vm) {
    const { targets = [], state } = vm;
    if (notedRange(vm) || rangeOfEnds(vm)) return;
    const [[first, last] = []] = Object.keys(state?.servers ?? {}).flatMap((id) =>
      pointedEntries(targets, id, this.#columns.leader)
    );
    if (first === undefined || last === undefined) return;
    const [from, to] = this.#window.visible;
    // Of a range that does not fit, the start is shown.
    const end = Math.min(last, first + Math.max(0, to - from - 1));
    if (this.#window.isMeasured && (first <= from || end >= to)) this.#center((first + end) / 2);
  }

  /**
   * Scroll to the entry that most of the class picked.
   * @param {ViewModel} vm
   */
  #scrollToFavourite({ pickVotes }) {
    const index = pickVotes?.bars[0]?.choice?.split(":")[1];
    if (index) this.#reveal(Number(index));
  }

  /** @param {number} index */
  #reveal(index) {
    const [from, to] = this.#window.visible;
    if (this.#window.isMeasured && (index <= from || index >= to)) this.#center(index);
  }

  #measure() {
    this.#fit();
    this.#refit();
    // Logs that have begun to scroll get an overview and more tools, which take their height from the rows.
    if (this.#wrap.scrollHeight > this.#wrap.clientHeight) this.#fit();
  }

  #fit() {
    fitRows(this.root, this.#wrap);
    this.#window.measure();
    this.#drawContents();
  }

  /**
   * Choose what the cells show, and size them anew.
   * @param {Size} size
   */
  resize(size) {
    this.#size = size;
    this.#labels = MIN_WIDTHS;
    this.#measure();
  }

  /** @param {number} index */
  #center(index) {
    this.#window.center(index);
    this.#draw();
  }

  /** @param {number} index */
  #goTo(index) {
    const state = this.#vm?.state;
    if (!state) return;
    const bounded = Math.max(this.#columns.base + 1, Math.min(this.#columns.last, index));
    this.#active = { server: this.#columns.leader ?? Object.keys(state.servers)[0], index: bounded };
    this.#center(bounded);
    this.#matrix.focus();
  }

  /**
   * Scroll a long log horizontally with the vertical wheel.
   * @param {WheelEvent} event
   */
  #wheel(event) {
    if (this.#window.furthest === 0 || event.ctrlKey || event.shiftKey) return;
    if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) return;
    event.preventDefault();
    this.#wrap.scrollLeft = this.#window.left + event.deltaY;
  }

  /** Draw the table, and fit its rows again if that has changed what they need. */
  #draw() {
    this.#drawContents();
    this.#refit();
  }

  #refit() {
    const contents = contentKey(this.root, this.#matrix);
    if (contents === this.#fitted) return;
    this.#fitted = contents;
    this.#fit();
  }

  #drawContents() {
    const vm = this.#vm;
    if (!vm?.state) return;
    const { state } = vm;
    const columns = columnsOf(state, Boolean(hidesAnswer(vm) || vm.awaitsAnswer));
    columns.count = Math.max(columns.count, lastRemoved(vm) - columns.base + 1);
    columns.voters = this.#voters.count;
    this.#columns = columns;
    setProperty(this.#matrix, "--n", String(columns.count));
    this.root.classList.toggle("has-snap", columns.base > 0);
    const rows = Object.keys(state.servers).length;
    setProperty(document.body, "--rows", String(rows));
    document.body.toggleAttribute("data-has-voters", columns.voters > 0);
    this.root.classList.toggle("many", rows > FEW_SERVERS);
    this.#voters.draw(this.root, rows);
    setHidden(this.#empty, columns.last > 0);
    setText(
      this.#empty,
      Object.values(state.servers).some((server) => isUnknown(server, "log"))
        ? t("The imported log doesn't show entries")
        : t("No entries yet"),
    );
    this.#window.setColumns(columns);
    this.#revealEvidence(this.#fitCells(vm, state) ?? violatedRange(vm));
    const overflows = this.#window.furthest > 0;
    setHidden(this.#tail, this.#window.follow || !overflows);
    this.#drawHeads();
    this.#drawRows(vm, state);
    this.#trace.update(this.#matrix, currentTrace(vm), {
      base: columns.base,
      whole: this.#window.whole,
      fits: (text) => this.#window.fits(text, this.#cellWidth),
    });
    this.#removed.update(this.#matrix, vm, { base: columns.base, whole: this.#window.whole });
    markTargets(this.#matrix, vm);
    const marksOf = vm.viewpoint ? null : progressShown(vm, state);
    this.#bar.update({
      marks: marksOf ? { leader: marksOf, term: state.servers[marksOf].term } : null,
      tip: this.#describe(this.#hovered ?? this.#chosen),
      viewpoint: vm.viewpoint,
      hasTools: overflows || Boolean(vm.full) || this.#size !== "command",
    });
    const [from, to] = this.#window.visible;
    this.#map.update(state, columns, overflows, [from, Math.min(to, columns.base + columns.count)]);
    setAttribute(this.#matrix, "aria-rowcount", String(rows + (columns.voters > 0 ? 2 : 1)));
    setAttribute(this.#matrix, "aria-colcount", String(columnOf(columns, columns.last)));
  }

  /**
   * Scroll to the entries of a figure or a finding, and back to the newest ones after it. In between, the user
   * can scroll freely.
   * @param {[number, number]|null} range
   */
  #revealEvidence(range) {
    const key = range ? `${range} ${this.#window.furthest}` : "";
    if (key === this.#revealed) return;
    this.#revealed = key;
    this.#window.reveal(...range ?? [Infinity, Infinity]);
  }

  /**
   * Take the width that a scenario's logs will need, and leave the rest to the stage. The stage must not keep moving, so
   * the panel grows only when a step begins.
   * @param {ViewModel} vm
   * @param {number} scale
   */
  #fitPanel({ lesson, lessonStep, origin }, scale) {
    const { last } = this.#columns;
    // The buttons of a fixed run don't say how many entries it appends.
    if (!lesson || hasFixedRun(lesson) || (lessonStep === this.#step && this.#entries > 0)) return;
    this.#step = lessonStep;
    const given = Math.max(0, ...Object.values(origin?.servers ?? {}).map(lastIndex));
    this.#entries = Math.max(this.#entries, given + plannedEntries(lesson), last);
    this.root.parentElement?.style.setProperty("--entries-w", `${neededWidth(this.#entries, MIN_WIDTHS, scale)}px`);
  }

  /**
   * Size the cells for the longest command so far and the number of columns.
   * @param {ViewModel} vm
   * @param {State} state
   * @returns {[number, number]|null} the range of entries that a figure keeps in view
   */
  #fitCells(vm, state) {
    const { space, built } = this.#window;
    const measure = (/** @type {string} */ text) => textWidth(text, TEXT_PX * space.scale, 600) / space.scale;
    this.#labels = labelWidths(state, built, { least: this.#labels, isFull: this.#size === "full", measure });
    this.#fitPanel(vm, space.scale);
    const wanted = {
      ...space,
      columns: this.#columns.count,
      labels: this.#labels,
      size: this.#size,
      hasManyVoters: this.#voters.groups > 2,
      // The figures of the paper and other given logs are about terms, and must be seen whole.
      prefersTerms: vm.prefersTerms ||
        (vm.lesson !== null && !hasFixedRun(vm.lesson)
          ? Object.keys(state.servers).length > FEW_SERVERS
          : Object.values(vm.origin?.servers ?? {}).some(({ log }) => log.entries.length > 0)),
    };
    this.root.classList.toggle("about-terms", wanted.prefersTerms);
    this.root.classList.toggle("in-figure", isStepFigure(vm));
    const measureRange = (/** @type {[number, number]} */ range) =>
      labelWidths(state, range, { least: MIN_WIDTHS, isFull: false, measure });
    const whole = cellSize(wanted);
    const commands = whole.look === "term" ? rangeWithCommands(vm) : null;
    const usual = commands ? sizeForCommands(whole, wanted, commands, measureRange) : whole;
    const evidence = evidenceRange(vm, (range) => fitsWhole(wanted, range, measureRange)) ?? rangeOfEnds(vm);
    const { width, look, isTight } = sizeForNotes(usual, wanted, evidence, this.#columns.base, measureRange);
    setAttribute(this.root, "data-cell", look);
    this.#speller.update(state, { ...space, width, look, isTight }, measure);
    setAttribute(this.root, "data-lines", String(this.#speller.current.lines));
    this.root.classList.toggle("spells-terms", this.#speller.spellsTerms);
    setProperty(this.root, "--cell-w", `${width}px`);
    this.#cellWidth = width;
    this.#window.setCellWidth(width);
    return evidence;
  }

  #drawHeads() {
    const { base } = this.#columns;
    const [first, last] = this.#window.built;
    const [from, to] = this.#window.whole;
    setHidden(this.#snapHead, base === 0);
    this.#snapHead.classList.toggle("clipped", this.#window.left > 0);
    setText(this.#snapHead, compactedLabel(base));
    setAttribute(this.#snapHead, "aria-colindex", String(2 + this.#voters.count));
    for (const [index, node] of this.#heads) {
      if (index >= first && index <= last) continue;
      node.remove();
      this.#heads.delete(index);
    }
    for (let index = first; index <= last; index++) {
      let node = this.#heads.get(index);
      if (!node) {
        node = el("span", { class: "mx-h", role: "columnheader" }, String(index));
        this.#heads.set(index, node);
        this.#headRow.append(node);
      }
      node.classList.toggle("clipped", index < from || index > to);
      setProperty(node, "--i", String(index - base - 1));
      setAttribute(node, "aria-colindex", String(columnOf(this.#columns, index)));
    }
  }

  /**
   * @param {ViewModel} vm
   * @param {State} state
   */
  #drawRows(vm, state) {
    const servers = Object.keys(state.servers);
    for (const [id, row] of this.#rows) {
      if (id in state.servers) continue;
      row.node.remove();
      this.#rows.delete(id);
    }
    const ahead = vm.position - this.#shown.position;
    const animates = vm.branch === this.#shown.branch && ahead > 0 && ahead <= MAX_ANIMATED_STEPS;
    const active = document.activeElement === this.#matrix ? this.#active : null;
    // The trace of a lost write replaces the marks and notes that would also point at the healthy servers.
    const hasTrace = currentTrace(vm)?.isLost;
    const [{ asked }, isBroken] = [this.#columns, !isAsking(vm) && violationsOfStep(vm).length > 0];
    const lost = isBroken ? statusOf(state).lost_entries : {};
    // The band ends where a log differs from the committed one, which is what a pick among entries may ask for.
    const isHidden = vm.verbs || (hidesAnswer(vm) && vm.question?.picks === "entries");
    const committed = isHidden ? null : bandOf(state);
    this.#drawBandHead(bandWordings(state, usesPlainWords(vm)), committed?.index ?? 0);
    // A step that points at some entries has not come to the others yet, and a later question may be about them.
    const pointed = servers.filter((id) => pointedEntries(vm.targets ?? [], id, this.#columns.leader).length > 0);
    // A figure about votes compares the ends of logs, and has not come to their conflicts either.
    const comparesEnds = Boolean(vm.figure) && vm.subjects?.[0] === "votes";
    const isAhead = (/** @type {string} */ id) =>
      pointed.length > 0 && (comparesEnds || !pointed.includes(id)) && Boolean(vm.lesson) &&
      state.violations.length === 0;
    // A lesson leaves out the harm of earlier steps, which would end the band where the histories have parted.
    const isHarmOver = earlierStepsEnd(vm) >= 0 && state.violations.length > 0 && !isBroken && !hasTrace;
    const shared = {
      marksOf: progressShown(vm, state),
      repeats: Object.keys(committedIn(state)?.repeats ?? {}).length,
      isPaused: !vm.playing,
      doubleCommit: committed && !asked ? firstDoubleCommit(state, committed) : null,
    };
    const repairs = listRepairs(vm, state);
    const rows = servers.map((id, order) => ({
      ...this.#rowProps(vm, state, { id, order, animates, active }),
      ...shared,
      ...repairs.includes(id) && { marksOf: currentLeader(state), isRepaired: true },
      broken: lost[id] && (asked || hasTrace) ? { ...lost[id], doomed: [] } : lost[id],
      band: committed &&
        (isHarmOver
          ? { end: committedEnd(vm, state, state.servers[id]), differsFrom: null }
          : rowBand(state, state.servers[id], committed)),
      filledTo: committedEnd(vm, state, state.servers[id]),
      marksConflicts: !this.#columns.asked && !isAhead(id),
    }));
    const { inRows, below } = placeNotes(
      rows.flatMap(notesOf).filter(({ look }) => look === "plain" || !hasTrace),
      ({ text, server }) => this.#window.fitsAfter(text, lastIndex(state.servers[server])),
    );
    setHidden(this.#notes, below.length === 0);
    render(below.map(({ text, look }) => html`<span data-look="${look}">${text}</span>${" "}`), this.#notes);
    servers.forEach((id, order) => {
      const row = this.#rows.get(id) ?? createRow(id);
      this.#rows.set(id, row);
      const place = this.#matrix.children[order + 2] ?? null;
      if (place !== row.node) this.#matrix.insertBefore(row.node, place);
      row.update(rows[order], inRows.find(({ server }) => server === id));
      this.#voters.drawMarks(row.voters, id);
      const ranges = pointedEntries(pointedTargets(vm), id, this.#columns.leader);
      drawPointed(row.node, ranges, this.#columns.base, lastIndex(state.servers[id]));
      drawSent(row.node, pointedEntries([vm.decision?.sent ?? ""], id, null)[0], this.#columns.base);
    });
    setAttribute(this.#matrix, "aria-activedescendant", active ? `cell-${active.server}-${active.index}` : null);
    this.#shown = { position: vm.position, branch: vm.branch };
  }

  /**
   * @param {string[]} wordings
   * @param {number} index the last committed index
   */
  #drawBandHead(wordings, index) {
    const columns = Math.max(0, index - this.#columns.base);
    // The short label may be wider than a band whose start is in view.
    const fits = (/** @type {string} */ label) =>
      this.#window.fits(label, this.#window.widthUpTo(index)) || (label === wordings.at(-1) && this.#window.left === 0);
    this.#bandHead.update(index > 0 ? columns : null, wordings, fits);
  }

  /**
   * @param {ViewModel} vm
   * @param {State} state
   * @param {{id: string, order: number, animates: boolean, active: Place|null}} row
   */
  #rowProps(vm, state, row) {
    const { id, active } = row;
    const [first, last] = this.#window.built;
    const entry = vm.selection?.kind === "entry" && vm.selection.server === id ? vm.selection : null;
    return {
      ...row,
      label: figureLabel(vm.names[id]),
      server: state.servers[id],
      state,
      columns: this.#columns,
      first,
      last,
      whole: this.#window.whole,
      snapshotRoom: this.#window.widthUpTo(firstIndex(state.servers[id]) - 1),
      fits: this.#window.fits.bind(this.#window),
      size: this.#size,
      spelling: this.#speller.current,
      selected: entry !== null || (vm.selection?.kind === "server" && vm.selection.id === id),
      hovered: hoveredServer(vm) === id,
      picked: entry ? entry.index : null,
      active: active?.server === id ? active.index : null,
      pickable: pickableIn(vm.picking ?? null, id),
      pickVotes: vm.pickVotes,
      ghosts: incoming(vm, state, id),
      carried: carried(vm, state, id),
      calm: vm.calm,
      commitBefore: vm.figure && isAboutOthers(vm.figure, id) ? undefined : figureStart(vm)?.servers[id]?.commit_index,
      isRemoteView: Boolean(vm.viewpoint) && vm.viewpoint !== id,
    };
  }

  /**
   * @param {EventTarget|null} target
   * @returns {(Place & {entry: Entry})|null}
   */
  #cellOf(target) {
    const cell = target instanceof Element ? target.closest(".cell[data-index]") : null;
    const row = cell?.closest("[data-server]");
    if (!(cell instanceof HTMLElement) || !(row instanceof HTMLElement)) return null;
    const server = row.dataset.server ?? "";
    const index = Number(cell.dataset.index);
    const owner = this.#vm?.state?.servers[server];
    const entry = owner ? entryAt(owner, index) : undefined;
    return entry ? { server, index, entry } : null;
  }

  /** @param {MouseEvent} event */
  #clicked(event) {
    const header = event.target instanceof Element ? event.target.closest(".mx-g[data-server]") : null;
    const cell = this.#cellOf(event.target);
    const compacted = event.target instanceof Element ? event.target.closest(".snap")?.parentElement : null;
    if (cell) this.#choose(cell);
    else if (compacted instanceof HTMLElement) this.#chooseSnapshot(compacted.dataset.server ?? "");
    else if (header instanceof HTMLElement) {
      this.send({ type: "select", selection: { kind: "server", id: header.dataset.server ?? "" } });
    }
  }

  /** @param {MouseEvent} event */
  #doubleClicked(event) {
    const cell = this.#cellOf(event.target);
    if (cell) this.#showCommit(cell.entry);
  }

  /**
   * Select an entry, which the Why tab then explains.
   * @param {Place} place
   */
  #choose({ server, index }) {
    if (!this.#vm) return;
    this.#active = { server, index };
    this.send({ type: "select", selection: { kind: "entry", id: `${server}:${index}`, server, index } });
    // While the learner is picking an answer, the inspector would move the cells aside.
    if (!this.#vm.picking) this.send({ type: "tab", tab: "why" });
  }

  /**
   * Select a snapshot, as the last entry that it covers.
   * @param {string} server
   */
  #chooseSnapshot(server) {
    const index = this.#vm?.state?.servers[server]?.log.snapshot.index;
    if (index && !this.#vm?.picking) this.#choose({ server, index });
  }

  /**
   * Select the event that committed an entry.
   * @param {Entry} entry
   */
  #showCommit(entry) {
    const vm = this.#vm;
    if (!vm?.state || !isCommitted(vm.state, entry)) return;
    const step = committedAt(vm.steps, entry.index, vm.position);
    if (!step) return;
    this.send({ type: "select", selection: { kind: "event", id: String(step.position), position: step.position } });
    this.send({ type: "tab", tab: "why" });
  }

  /** The place of the selected entry if the inspector is hidden, otherwise null. */
  get #chosen() {
    const { selection, shown } = this.#vm ?? {};
    return selection?.kind === "entry" && shown && !shown.has("inspector") ? selection : null;
  }

  /**
   * Summarize the entry that is now at a place, if there is one.
   * @param {Place|null} place
   */
  #describe(place) {
    const vm = this.#vm;
    const owner = place && vm?.state?.servers[place.server];
    const entry = owner && entryAt(owner, place.index);
    return entry && vm?.state ? preview(vm, vm.state, { ...place, entry }) : null;
  }

  /**
   * Point at the entry or the row under the pointer, so that the stage highlights it too.
   * @param {EventTarget|null} target
   */
  #pointAt(target) {
    const cell = this.#cellOf(target);
    const server = target instanceof Element ? target.closest("[data-server]")?.getAttribute("data-server") : null;
    const id = cell ? `${cell.server}:${cell.index}` : server ?? "";
    this.#preview(cell);
    if (id === this.#pointedAt) return;
    this.#pointedAt = id;
    if (cell) this.send({ type: "hover", selection: { kind: "entry", id, server: cell.server, index: cell.index } });
    else this.send({ type: "hover", selection: server ? { kind: "server", id } : null });
  }

  /** @param {Place|null} cell */
  #preview(cell) {
    this.#column.hidden = !cell;
    this.#hovered = cell;
    this.#bar.update({ tip: this.#describe(cell ?? this.#chosen) });
    if (cell) setProperty(this.#column, "--i", String(cell.index - this.#columns.base - 1));
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const state = this.#vm?.state;
    if (!state || event.ctrlKey || event.altKey || event.metaKey) return;
    const known = this.#active && state.servers[this.#active.server] ? this.#active : null;
    const at = known ?? { server: Object.keys(state.servers)[0], index: this.#columns.last };
    if (event.key === "Enter") {
      const entry = entryAt(state.servers[at.server], at.index);
      if (entry && event.shiftKey) this.#showCommit(entry);
      else if (entry) this.#choose(at);
    } else {
      const moved = event.shiftKey ? null : moveBy(state, at, event.key);
      if (!moved) return;
      this.#active = moved;
      const [from, to] = this.#window.visible;
      if (moved.index <= from || moved.index >= to) this.#window.center(moved.index);
    }
    event.preventDefault();
    event.stopPropagation();
    this.#draw();
  }
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 */
export function createLogs(root, send) {
  return new LogMatrix(root, send);
}
