// The space-time view: horizontal lifelines, messages as arrows, and quiet periods folded. It scrolls automatically during playback, and
// draws only the visible range.

/** @import { Send, ViewModel } from "../../types/view.js" */
/** @import { Cone } from "./cone.js" */
/** @import { History } from "./history.js" */
/** @import { Chosen } from "./picture.js" */
/** @import { Scene } from "./scene.js" */
/** @import { Settings } from "./tools.js" */

import { windowIs } from "../../page/window.js";
import { narrate } from "../../raft/narrate.js";
import { describeFolded, FoldButtons } from "./fold_buttons.js";
import { count, seconds } from "../../words/numbers.js";
import { firstSentence } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { el, setAttribute } from "../../page/elements.js";
import { createFold, stepAt } from "../fold.js";
import { Canvas } from "./canvas.js";
import { CompareFrame, GAP } from "./compare_frame.js";
import { Comparison, interestingIn, sceneOfBoth } from "./comparison.js";
import { coneOf } from "./cone.js";
import { Frame } from "./frame.js";
import { activityAt, emptyHistory, takeStep } from "./history.js";
import { createRetimer, isTimeless, OrderScale, STEP_US } from "./order.js";
import { Picture } from "./picture.js";
import { download, standAlone } from "./save.js";
import { MAX_SVG_NODES, sceneOf, sizeOf } from "./scene.js";
import { activitiesIn, createTable } from "./table.js";
import { hiddenBy, TimeScale } from "./time_scale.js";
import { createTools } from "./tools.js";
import { SpaceTimeTouch } from "./touch.js";

const MAX_LABEL_LENGTH = { wide: 54, tall: 38 };
/** During playback, the playhead stays within this fraction of the visible range. */
const PLAYHEAD_LIMIT = 0.8;
const ZOOM = { min: 0.25, max: 4 };

/** The lane height and the margins of an exported drawing. */
const FILE = { lane: 64, above: 80, beside: 90 };

/**
 * Map branch IDs to their custom names, or to "" if they have none.
 * @param {ViewModel} vm
 */
const branchNames = ({ branches }) => new Map(branches.map(({ id, name }) => [id, name === id ? "" : name]));

/**
 * Return the mean message latency.
 * @param {ViewModel} vm
 */
function latencyOf({ state }) {
  const [low, high] = state?.settings.latency ?? [1, 1];
  return Math.max(1, (low + high) / 2);
}

/**
 * Return the first sentence without its full stop, truncated to `maxLength`.
 * @param {string} says
 * @param {number} maxLength
 */
function short(says, maxLength) {
  const sentence = firstSentence(says);
  return sentence.length > maxLength ? `${sentence.slice(0, maxLength - 1).trimEnd()}…` : sentence;
}

export class SpaceTime {
  /**
   * The run with its real times.
   * @type {{vm: ViewModel|null, history: History}}
   */
  #timed = { vm: null, history: emptyHistory(null) };
  /**
   * The run as it is drawn.
   * @type {ViewModel|null}
   */
  #vm = null;
  #retime = createRetimer();
  isByOrder = false;
  /** @type {Settings} */
  settings = {
    follow: "causes",
    order: null,
    fold: true,
    heartbeats: false,
    table: false,
    legend: false,
    server: null,
  };
  /** @type {Set<number>} the start times of the expanded folds */
  opened = new Set();
  zoom = 1;
  #timedFold = createFold(() => emptyHistory(this.#timed.vm?.origin ?? null), takeStep);
  #orderFold = createFold(() => emptyHistory(this.#vm?.origin ?? null), takeStep);
  /** @type {History} */
  history = emptyHistory(null);
  /** @type {TimeScale} */
  scale = new TimeScale(this.history, 0, { fold: true, latency_us: 1, zoom: 1, opened: this.opened, shown: [] });
  frame = new Frame([], 1, 1, false);
  picture = new Picture(this.frame);
  /** @type {Scene|null} */
  scene = null;
  #comparison = new Comparison();
  /** @type {import("./comparison.js").Compared|null} */
  compared = null;
  /** @type {{server: string, position: number}|null} the event under the pointer */
  hovered = null;
  #canvas = new Canvas();
  #buttons = new FoldButtons((name) => this.openFold(name));
  #size = el("div", { class: "st-size" });
  pane = el("div", {
    class: "st-pane",
    role: "slider",
    tabindex: 0,
    "aria-valuemin": 0,
    "aria-description": t("Arrow keys move between events, Enter follows a message"),
  });
  scroller = el("div", { class: "st-scroll" });
  #empty = el("p", { class: "st-empty", hidden: true }, t("Nothing has happened yet"));
  #table;
  #tools;
  #box = { width: 0, height: 0 };
  #shown = { selected: -1, time_us: -1 };
  /** The pair of branches whose first difference has been scrolled to. */
  #revealed = "";
  /** @type {number|undefined} */
  #differenceRequests;
  node;

  /** @param {Send} send */
  constructor(send) {
    this.send = send;
    this.#tools = createTools(this.settings, () => this.redraw(), () => this.#save(), send);
    this.#table = createTable(send);
    this.pane.append(this.#canvas.node, this.picture.node);
    this.#size.append(this.pane, this.#buttons.node);
    this.scroller.append(this.#size);
    this.node = el(
      "div",
      { class: "spacetime-view" },
      this.#tools.head,
      this.scroller,
      this.#empty,
      this.#table.node,
      this.#tools.foot,
      this.#tools.legend,
    );
    new SpaceTimeTouch(this);
    new ResizeObserver(([{ contentRect }]) => this.#resize(contentRect)).observe(this.scroller);
  }

  get vm() {
    return this.#vm;
  }

  /** The position of the selected event, or null. */
  get position() {
    const selection = this.#vm?.selection;
    return selection?.kind === "event" ? selection.position : null;
  }

  /** The latest time to draw. During live playback, steps past the playhead are not shown yet. */
  get until_us() {
    const vm = /** @type {ViewModel} */ (this.#vm);
    return vm.live ? Math.min(vm.time_us, vm.edge.time_us) : vm.edge.time_us;
  }

  /** @param {ViewModel} vm */
  update(vm) {
    this.#vm = this.#timed.vm = vm;
    if (!vm.state || this.#box.width === 0) return;
    // The filter stays while the user selects events and messages.
    const { selection } = vm;
    if (!selection || selection.kind === "server") this.settings.server = selection?.id ?? null;
    const origin = vm.steps.length > 0 ? vm.steps[0].position : 0;
    const key = `${vm.branch} ${origin} ${vm.origin?.position}`;
    this.history = this.#timed.history = this.#timedFold.sync(key, vm.steps);
    this.isByOrder = this.settings.order ?? isTimeless(this.history, vm);
    if (this.isByOrder) {
      this.#vm = this.#retime(vm);
      this.history = this.#orderFold.sync(key, this.#vm.steps);
    }
    this.#layOut(this.#vm);
    this.#reveal(this.#vm);
    this.draw();
  }

  redraw() {
    if (this.#timed.vm) this.update(this.#timed.vm);
  }

  /** @param {{width: number, height: number}} box */
  #resize({ width, height }) {
    this.#box = { width, height };
    this.redraw();
  }

  /** @param {ViewModel} vm */
  #layOut(vm) {
    const servers = [...this.history.lives.keys()];
    const { width, height } = this.#box;
    const turned = windowIs("narrow");
    // A phone has no room for a comparison.
    this.compared = turned ? null : this.#comparison.update(vm, this.history, this.#timed.vm ?? vm);
    const before = this.frame;
    const current = this.compared?.current ?? null;
    const kept = before.turned === turned && before.width === width && before.height === height &&
      before.lanes.size === servers.length;
    if (!kept || (before instanceof CompareFrame ? before.current : null) !== current) {
      this.frame = current === null
        ? new Frame(servers, width, height, turned)
        : new CompareFrame(servers, width, height, current);
      if (turned !== before.turned) this.#replacePicture();
    }
    this.#measure(vm);
    const length = Math.ceil(this.frame.lead + this.scale.length + this.frame.tail);
    const [along, across] = turned ? ["height", "width"] : ["width", "height"];
    this.#size.style.setProperty(along, `${length}px`);
    this.#size.style.setProperty(across, "100%");
  }

  /** @param {ViewModel} vm */
  #measure(vm) {
    const { history, compared, frame, settings: { heartbeats } } = this;
    const options = this.#scaleOptions(vm);
    if (!compared || !(frame instanceof CompareFrame)) {
      this.scale = this.isByOrder
        ? new OrderScale([history], this.until_us, options, heartbeats)
        : new TimeScale(history, this.until_us, options);
      return;
    }
    const { histories, fork_us } = compared;
    const gap = { at_us: fork_us, length: GAP };
    const to_us = Math.max(this.until_us, ...histories.map((each) => each.to_us));
    this.scale = this.isByOrder
      ? new OrderScale(histories, to_us, { ...options, gap }, heartbeats)
      : new TimeScale({ interesting: interestingIn(histories, fork_us), from_us: history.from_us }, to_us, {
        ...options,
        gap,
      });
    frame.gap = this.scale.gap ?? frame.gap;
  }

  /** @param {ViewModel} vm */
  #scaleOptions(vm) {
    const selected = activityAt(this.history, this.position);
    const shown = selected ? [selected.time_us] : [];
    return { fold: this.settings.fold, latency_us: latencyOf(vm), zoom: this.zoom, opened: this.opened, shown };
  }

  #replacePicture() {
    const picture = new Picture(this.frame);
    this.picture.node.replaceWith(picture.node);
    this.picture = picture;
  }

  /**
   * Scroll to where two newly compared branches differ, to a newly selected event, or to the playhead if it moved.
   * @param {ViewModel} vm
   */
  #reveal(vm) {
    const selected = this.position ?? -1;
    const before = this.#shown;
    this.#shown = { selected, time_us: vm.time_us };
    // The other branch's steps may arrive later, so the fork stands in until the difference is known.
    const pair = this.compared ? `${this.compared.names} ${this.compared.differs.length > 0}` : "";
    const isNewPair = pair !== "" && pair !== this.#revealed;
    this.#revealed = pair;
    const isAsked = vm.differenceRequests !== this.#differenceRequests;
    this.#differenceRequests = vm.differenceRequests;
    if (isAsked || (isNewPair && !vm.playing)) return this.#scrollToDifference();
    const event = selected !== before.selected ? activityAt(this.history, selected) : null;
    if (event) return this.#scrollTo(this.scale.at(event.time_us), 0.5, true);
    if (vm.time_us === before.time_us) return;
    const along = this.scale.at(vm.time_us);
    const view = this.frame.view;
    const away = along < this.#scrolled ||
      along > this.#scrolled + view * (vm.calm || !vm.playing ? 0.96 : PLAYHEAD_LIMIT);
    if (away) this.#scrollTo(along, vm.playing && !vm.calm ? PLAYHEAD_LIMIT : 0.6, false);
  }

  #scrollToDifference() {
    if (!this.compared) return;
    const { differs: [first], fork_us } = this.compared;
    const [fork, along] = [fork_us, first?.time_us ?? fork_us].map((time_us) => this.scale.at(time_us));
    // The fork stays in view too, if both fit.
    this.#scrollTo(Math.max(fork - GAP, along - this.frame.view * 0.6), 0.1, false);
  }

  get #scrolled() {
    return this.frame.turned ? this.scroller.scrollTop : this.scroller.scrollLeft;
  }

  /**
   * @param {number} along
   * @param {number} part the fraction of the view at which to place it
   * @param {boolean} unlessSeen
   */
  #scrollTo(along, part, unlessSeen) {
    const view = this.frame.view;
    const seen = along > this.#scrolled + 20 && along < this.#scrolled + view - 60;
    if (unlessSeen && seen) return;
    const to = Math.max(0, along - view * part);
    if (this.frame.turned) this.scroller.scrollTop = to;
    else this.scroller.scrollLeft = to;
  }

  /** Draw the visible range. */
  draw() {
    const vm = this.#vm;
    if (!vm?.state) return;
    const { frame, scale, history } = this;
    frame.scroll = this.#scrolled;
    const selected = vm.selection?.kind === "message" ? Number(vm.selection.id) : null;
    const { until_us } = this;
    const part = { ...this.#part(vm, frame), selected };
    const { compared } = this;
    const scene = compared && frame instanceof CompareFrame
      ? sceneOfBoth(compared, scale, frame, part)
      : sceneOf(history, scale, part);
    const edge_us = compared ? Infinity : until_us;
    this.scene = scene;
    const body = sizeOf(scene) <= MAX_SVG_NODES;
    this.picture.draw({
      frame,
      scale,
      scene,
      body,
      until_us: edge_us,
      now_us: vm.time_us,
      chosen: this.#chosen(frame),
      server: this.settings.server,
      compared,
      branches: branchNames(vm),
    });
    this.#canvas.draw(body ? null : scene, frame, this.picture.foldsInView(frame, scale), scale.at(edge_us), vm.theme);
    this.#buttons.draw(history, frame, this.picture.foldsInView(frame, scale), this.settings.table);
    this.#tools.update(vm, scene.quiet, this.position !== null, this.isByOrder);
    this.#table.node.hidden = !this.settings.table;
    this.scroller.inert = this.settings.table;
    if (this.settings.table) this.#drawTable(vm);
    this.#empty.hidden = history.activities.length > 0;
    this.#updateAria(vm);
  }

  /**
   * @param {ViewModel} vm
   * @param {Frame} frame
   * @returns {import("./scene.js").Part}
   */
  #part(vm, { lanes, from, to }) {
    return {
      lanes,
      from,
      to,
      until_us: this.until_us,
      heartbeats: this.settings.heartbeats,
      latency_us: this.isByOrder ? 2 * STEP_US : latencyOf(vm),
      cone: this.#cone(),
      selected: null,
      server: this.settings.server,
    };
  }

  /**
   * List the visible events with their real times, from both branches of a comparison.
   * @param {ViewModel} vm
   */
  #drawTable(vm) {
    const visible = this.#visibleRange();
    const { heartbeats, server } = this.settings;
    const timed = this.#timed.vm ?? vm;
    const { histories = [this.history], current = 0, names = [], shared = 0 } = this.compared ?? {};
    const fork = timed.steps[shared - 1]?.position ?? 0;
    const rows = histories.flatMap((history, i) => {
      const steps = i === current ? timed.steps : timed.compare?.steps ?? [];
      const name = branchNames(vm).get(names[i]) || names[i];
      return activitiesIn(history, visible, heartbeats).flatMap((activity) => {
        const [step, isShared] = [stepAt(steps, activity.position), activity.position <= fork];
        if (!step || (server && !activity.servers.includes(server)) || (isShared && i !== current)) return [];
        const sent = activity.arrived && stepAt(steps, activity.arrived.sent.position);
        const branch = this.compared && (isShared ? t("Both") : name);
        return { activity, step, sent_us: sent?.time_us, branch, otherBranch: i === current ? null : names[i] };
      });
    }).sort((one, other) => one.step.time_us - other.step.time_us);
    const [first, last] = [rows[0], rows.at(-1)].map((row) => row?.step.time_us ?? 0);
    this.#table.update(rows, this.isByOrder ? { from_us: first, to_us: last } : visible, this.position);
  }

  /** Return the visible time range. */
  #visibleRange() {
    const { frame, scale, compared } = this;
    const end_us = Math.max(this.until_us, ...compared?.histories.map(({ to_us }) => to_us) ?? []);
    return {
      from_us: Math.round(scale.time(frame.scroll)),
      to_us: Math.round(Math.min(end_us, scale.time(frame.scroll + frame.view))),
    };
  }

  /** @returns {Cone|null} */
  #cone() {
    const { follow } = this.settings;
    return this.position === null || follow === "neither" ? null : coneOf(this.history, this.position, follow);
  }

  /**
   * Return the sentence that describes a step.
   * @param {number} position
   */
  says(position) {
    const vm = /** @type {ViewModel} */ (this.#vm);
    const step = stepAt(vm.steps, position);
    return step ? narrate(step)[0] : "";
  }

  /**
   * @param {Frame} frame
   * @returns {Chosen[]}
   */
  #chosen(frame) {
    const { scale, history, hovered, position } = this;
    const here = activityAt(history, position);
    const chosen = (here?.servers ?? []).map((server) => ({ server, position: Number(position) }));
    const marked = chosen.map((each, i) => ({ ...each, named: i === 0 }));
    if (hovered && hovered.position !== position) marked.push({ ...hovered, named: true });
    return marked.flatMap(({ server, position: at, named }) => {
      const mark = history.lives.get(server)?.events.find((each) => each.position === at);
      const along = mark ? scale.at(mark.time_us) : 0;
      const across = frame.lanesAt(along).get(server);
      if (!mark || across === undefined) return [];
      return [{
        along,
        across,
        says: named
          ? t("{says}, event {position}", {
            says: short(this.says(at), MAX_LABEL_LENGTH[frame.turned ? "tall" : "wide"]),
            position: count(at),
          })
          : "",
      }];
    });
  }

  /**
   * Update the ARIA attributes of the drawing.
   * @param {ViewModel} vm
   */
  #updateAria(vm) {
    const { position, pane } = this;
    setAttribute(
      pane,
      "aria-label",
      t("Space-time diagram of {servers:server|servers}", { servers: this.frame.lanes.size }),
    );
    setAttribute(pane, "aria-orientation", this.frame.turned ? "vertical" : "horizontal");
    setAttribute(pane, "aria-valuemax", String(vm.edge.position));
    setAttribute(pane, "aria-valuenow", String(position ?? 0));
    const step = activityAt(this.#timed.history, position);
    setAttribute(
      pane,
      "aria-valuetext",
      step
        ? t("{says} Event {position}, {seconds} s", {
          says: this.says(step.position),
          position: count(step.position),
          seconds: seconds(step.time_us),
        })
        : t("No event is selected"),
    );
  }

  /** @param {number} name the time at which the quiet period began */
  openFold(name) {
    this.opened.add(name);
    this.pane.focus({ preventScroll: true });
    this.redraw();
  }

  /**
   * @param {number} factor
   * @param {number} along the position that stays fixed
   */
  zoomAt(factor, along) {
    const time = this.scale.time(along);
    const before = along - this.#scrolled;
    this.zoom = Math.max(ZOOM.min, Math.min(ZOOM.max, this.zoom * factor));
    if (!this.#vm) return;
    this.#layOut(this.#vm);
    const to = this.scale.at(time) - before;
    if (this.frame.turned) this.scroller.scrollTop = to;
    else this.scroller.scrollLeft = to;
    this.draw();
  }

  /** Draw the whole history off screen and download it as an SVG file. */
  #save() {
    const vm = this.#vm;
    if (!vm?.state) return;
    const { scale, history, until_us } = this;
    const servers = [...this.frame.lanes.keys()];
    const { compared } = this;
    const width = Math.ceil(scale.length) + FILE.beside;
    const frame = compared
      ? new CompareFrame(servers, width, 2 * FILE.above + 2 * FILE.lane * servers.length, compared.current)
      : new Frame(servers, width, FILE.above + FILE.lane * servers.length, false);
    if (frame instanceof CompareFrame) frame.gap = scale.gap ?? frame.gap;
    const part = this.#part(vm, frame);
    const scene = compared && frame instanceof CompareFrame
      ? sceneOfBoth(compared, scale, frame, part)
      : sceneOf(history, scale, part);
    const picture = new Picture(frame);
    picture.node.classList.add("aside");
    this.node.append(picture.node);
    picture.draw({
      frame,
      scale,
      scene,
      body: true,
      until_us: compared ? Infinity : until_us,
      now_us: null,
      chosen: this.#chosen(frame),
      server: this.settings.server,
      compared,
      branches: branchNames(vm),
    });
    picture.nameFolds((
      fold,
    ) => [
      t("{seconds} s folded", {
        seconds: seconds(fold.to_us - fold.from_us, (fold.to_us - fold.from_us) < 1e6 ? 2 : 1),
      }),
      describeFolded(hiddenBy(history, fold)),
    ]);
    const text = standAlone(picture.node, t("{title}, {branch}", { title: vm.title, branch: vm.branch }));
    picture.node.remove();
    download(text, vm.branch);
  }
}

/**
 * @param {HTMLElement} stage
 * @param {Send} send
 */
export function createSpaceTime(stage, send) {
  const view = new SpaceTime(send);
  stage.append(view.node);
  return view;
}
