// The cluster stage. Its layers, from bottom to top, are the partitions, clients' wires, links, messages, servers, clients' chips and labels.

/** @import { State } from "../../generated/state.js" */
/** @import { Anchor, Send, ViewModel } from "../../types/view.js" */
/** @import { Point } from "./geometry.js" */
/** @import { Ring } from "./layout.js" */

import { canSend } from "../../input/gestures.js";
import { el, setAttribute, setProperty, setText, svg } from "../../page/elements.js";
import { describe } from "../../raft/describe.js";
import { groupsOf } from "../../raft/links.js";
import { t } from "../../words/translate.js";
import { currentHarm } from "../harm.js";
import { showNoRoom } from "../no_room.js";
import { markTargets } from "../pointing.js";
import { arrange, partitionKey } from "./arranged.js";
import { drawAttempt } from "./attempt.js";
import { ClientChips } from "./client_chips.js";
import { Clients } from "./clients.js";
import { dropAt, dropClientAt } from "./drag.js";
import { createEmptySeat } from "./empty_seat.js";
import { Flow } from "./flow.js";
import { centroid, clamp, overlaps, shifted, touches } from "./geometry.js";
import { Glide } from "./glide.js";
import { createHeader } from "./header.js";
import { Hint } from "./hint.js";
import { shownEnd } from "../../state/other_run.js";
import { ringLayout, withPlaces } from "./layout.js";
import { Links } from "./links.js";
import { Losses } from "./losses.js";
import { Messages } from "./messages.js";
import { isFlow } from "./motion.js";
import { createEmptyRun, createLoading } from "./placeholders.js";
import { OneWayButton } from "./one_way.js";
import { afterDrop } from "./places.js";
import { Preview } from "./preview.js";
import { Regions } from "./regions.js";
import { placeAt } from "./seating.js";
import { Servers } from "./servers.js";
import { StageSpace } from "./space.js";
import { clientPresence } from "./subjects.js";
import { audienceOf, tagNeeds } from "./tags.js";
import { StageTouch } from "./touch.js";
import { Trail } from "./trail.js";
import { Zoom } from "./zoom.js";

const LAYERS = /** @type {const} */ ([
  "regions",
  "clients",
  "links",
  "flows",
  "oneway",
  "dots",
  "losses",
  "messages",
  "attempt",
  "nodes",
  "chips",
  "labels",
]);

class Stage {
  #layers = Object.fromEntries(LAYERS.map((name) => [name, svg("g", { class: name })]));
  #drawing = svg("svg", { class: "stage-svg", role: "group", hidden: true }, ...Object.values(this.#layers));
  #loading = createLoading();
  #description = el("p", { class: "vh" });
  #regions = new Regions(this.#layers.regions);
  #links = new Links(this.#layers.links, this.#layers.labels);
  #flow = new Flow(this.#layers.flows);
  #messages = new Messages(this.#layers.dots, this.#layers.messages);
  #losses = new Losses(this.#layers.losses, this.#layers.dots);
  #clients = new Clients(this.#layers.clients);
  #chips = new ClientChips(this.#layers.chips);
  #servers = new Servers(this.#layers.nodes);
  #hint = new Hint(this.#layers.labels);
  #trail = new Trail();
  #glide = new Glide();
  #preview = new Preview();
  #empty;
  #header;
  #seat;
  #oneWay;
  #space;
  #zoom;
  #send;
  #root;
  /** @type {ViewModel|null} */
  #last = null;
  /**
   * The layout at rest, and the values from which it was computed.
   * @type {{ring: Ring, key: string, space: StageSpace["current"]}|null}
   */
  #layout = null;
  /**
   * The layout on screen, which differs while servers move.
   * @type {Ring|null}
   */
  #drawn = null;
  /** @type {{id: string, at: Point}|null} */
  #drag = null;
  /**
   * The script that releasing the dragged client would send, or null if none is dragged.
   * @type {string|null}
   */
  #clientDrop = null;
  /** @type {import("./places.js").Dropped} */
  #dropped = new Map();
  /** @type {import("./arranged.js").Arranged} */
  #arranged = new Map();
  #tabStop = "";
  #frame = 0;

  /**
   * @param {HTMLElement} root
   * @param {Send} send
   */
  constructor(root, send) {
    this.#root = root;
    this.#send = send;
    this.#empty = createEmptyRun(send);
    this.#header = createHeader(send, () => this.#redraw());
    this.#seat = createEmptySeat(send);
    this.#oneWay = new OneWayButton(this.#layers.oneway, send);
    root.prepend(
      this.#drawing,
      this.#empty.node,
      this.#header.node,
      this.#seat.node,
      this.#loading.node,
      this.#description,
    );
    this.#zoom = new Zoom(root, this.#drawing);
    this.#space = new StageSpace(root, () => this.#redraw());
    new StageTouch(this.#drawing, send, {
      model: () => this.#previewed(),
      trail: this.#trail,
      drag: (id, by) => this.#dragBy(id, by),
      release: (at) => this.#release(at),
      act: (script, at) => this.#act(script, at),
      offer: (script, at) => this.#offer(script, at),
    });
    // Text is measured with a fallback font until the page's own has loaded.
    document.fonts.addEventListener("loadingdone", () => {
      this.#space.reset();
      this.#layout = null;
      this.#redraw();
    });
  }

  /** Draw again in the next frame, for a change that the rest of the lab does not know about. */
  #redraw() {
    this.#frame ||= requestAnimationFrame(() => {
      this.#frame = 0;
      // While messages are moved by script, the lab draws the stage in every frame anyway.
      if (this.#last && !this.#messages.needsEveryFrame) this.update(this.#last);
    });
  }

  /**
   * @param {string} id
   * @param {Point} by
   */
  #dragBy(id, by) {
    const ring = this.#layout?.ring;
    const spot = ring?.spots.get(id);
    if (!ring) return;
    if (!spot) return this.#dragClientBy(id, by, ring);
    const { width, height, body } = ring;
    this.#drag = {
      id,
      at: { x: clamp(spot.x + by.x, body / 2, width - body / 2), y: clamp(spot.y + by.y, body / 2, height - body / 2) },
    };
    this.#redraw();
  }

  /**
   * @param {string} id
   * @param {Point} by
   * @param {Ring} ring
   */
  #dragClientBy(id, by, ring) {
    const [box, state] = [this.#chips.chips.find((chip) => chip.id === id)?.box, this.#previewed()?.state];
    if (!box || !state) return;
    const at = { x: (box.left + box.right) / 2 + by.x, y: (box.top + box.bottom) / 2 + by.y };
    const boxes = { outlines: this.#regions.outlines, card: this.#space.client };
    const { script, says } = dropClientAt(id, at, state, ring, boxes);
    this.#clientDrop = script;
    this.#chips.lift(id, by);
    this.#hint.show(says, "", { x: at.x, y: at.y - 3.5 * ring.fonts.label }, ring);
  }

  /** @param {Anchor|null} at */
  #release(at) {
    if (this.#clientDrop !== null) this.#chips.lift("", { x: 0, y: 0 });
    if (this.#clientDrop && at) this.#act(this.#clientDrop, at);
    this.#clientDrop = null;
    const [drag, ring, state] = [this.#drag, this.#layout?.ring, this.#last?.state];
    this.#drag = null;
    this.#hint.hide();
    this.#redraw();
    if (!drag || !ring || !state) return;
    if (this.#drawn && !this.#last?.calm) this.#glide.start(this.#drawn.spots);
    if (!at) return;
    const confirmed = this.#preview.confirmed(state);
    const { script, isAlone } = dropAt(drag.id, drag.at, confirmed, ring);
    if (script || isAlone) {
      const sides = groupsOf(this.#preview.after(confirmed, script));
      this.#dropped = afterDrop(this.#dropped, drag.id, placeAt(drag.at, ring), groupsOf(confirmed), sides);
      this.#arranged = arrange(this.#arranged, drag.id, drag.at, ring, sides);
    }
    if (script) this.#act(script, { ...at, radius: ring.timer });
  }

  /**
   * @param {string} text
   * @param {Anchor} at
   */
  #act(text, at) {
    this.#oneWay.noteGesture(text);
    this.#send({ type: "directive", text, at, ...this.#preview.expect(text, () => this.#redraw()) });
  }

  /** Return the view model with the links as they are drawn, so that a click acts on what the user sees. */
  #previewed() {
    const vm = this.#last;
    return vm?.state ? { ...vm, state: this.#preview.confirmed(vm.state) } : vm;
  }

  /**
   * @param {string} script
   * @param {Point} [at]
   */
  #offer(script, at) {
    const [verb, id] = script.split(" ");
    for (const link of this.#layers.links.children) {
      setAttribute(link, "data-offer", link.getAttribute("data-link") === id ? verb : null);
    }
    if (!at || !this.#drawn) return this.#hint.hide();
    const [says, icon] = verb === "cut" ? [t("Cut. Right-click for one way"), "scissors"] : [t("Heal"), "heal"];
    this.#hint.show(says, icon, { x: at.x, y: at.y - 2 * this.#drawn.fonts.label }, this.#drawn);
  }

  /**
   * Return the layout at rest. If it has changed, let the servers glide there.
   * @param {State} state
   * @param {ViewModel} vm
   */
  #layOut(state, vm) {
    const ids = Object.keys(state.servers);
    const sides = groupsOf(state);
    const [audience, needs, dropped] = [audienceOf(vm), tagNeeds(vm), this.#dropped];
    const arranged = this.#arranged;
    const key = JSON.stringify([sides, audience, needs, [...dropped], [
      ...arranged.get(partitionKey(sides))?.places ?? [],
    ]]);
    const before = this.#layout;
    if (before?.key === key && before.space === this.#space.current) return before.ring;
    this.#space.measure();
    const space = this.#space.current;
    const isResized = before?.space.width !== space.width || before.space.height !== space.height;
    // The servers keep their places in the other run, so that the eye sees what differs.
    if (shownEnd(vm) && !isResized && before.key.startsWith(`[${JSON.stringify(sides)},`)) return before.ring;
    const ring = ringLayout(ids, sides, { ...space, ...needs, audience, dropped, arranged });
    this.#layout = { ring, key, space };
    if (this.#drawn && !isResized && !vm.calm) this.#glide.start(this.#drawn.spots, this.#seat.centre());
    else this.#glide.stop();
    this.#zoom.fit(space);
    setAttribute(this.#drawing, "aria-label", t("Cluster of {n:server|servers}", { n: ids.length }));
    setAttribute(this.#drawing, "hidden", null);
    for (const [name, size] of Object.entries(ring.fonts)) {
      setProperty(this.#drawing, `--${name}-size`, `${size.toFixed(1)}px`);
    }
    setProperty(this.#drawing, "--weight", Math.max(1, ring.scale).toFixed(2));
    return ring;
  }

  /**
   * Return the state and the ring to draw: during a drag, as they would be after releasing.
   * @param {State} state
   * @param {Ring} layout
   */
  #withDrag(state, layout) {
    const ring = this.#glide.towards(layout);
    const drag = this.#drag;
    setAttribute(this.#drawing, "data-dragging", drag && drag.id);
    if (!drag || !state.servers[drag.id]) return { state, ring };
    const { script, says } = dropAt(drag.id, drag.at, state, layout);
    const { tag, side } = ring.spots.get(drag.id) ?? {};
    // The hint goes below the server and its tag, or else above its caption.
    const below = drag.at.y + (side === "below" && tag ? tag.bottom : ring.timer) + 2.4 * ring.fonts.label;
    const isFree = below < ring.height &&
      !ring.obstacles.some((box) => touches(box, { x: drag.at.x, y: below }, ring.timer));
    const y = isFree ? below : drag.at.y + Math.min(-ring.timer, tag?.top ?? 0) - 6 * ring.fonts.label;
    this.#hint.show(says, "", { x: drag.at.x, y }, ring);
    return {
      state: this.#preview.after(state, script),
      ring: withPlaces(ring, ({ id }) => id === drag.id ? drag.at : undefined),
    };
  }

  /**
   * @param {ViewModel} vm
   * @returns {boolean} whether the next frame will look different
   */
  update(vm) {
    this.#last = vm;
    this.#preview.update(vm);
    const ended = vm.connection.state === "ended";
    this.#loading.update(vm);
    if (ended && !vm.state && !this.#root.querySelector(".noroom")) showNoRoom(this.#root, vm.ending?.says ?? "");
    if (!vm.state) return false;
    this.#header.update(vm, vm.state);
    this.#seat.update(vm, vm.state);
    if (!this.#layout) this.#space.measure();
    if (vm.view === "spacetime" || this.#space.current.width === 0 || this.#space.current.height === 0) {
      this.#messages.clear();
      return false;
    }
    const focused = this.#drawing.contains(document.activeElement) ? document.activeElement : null;
    const confirmed = this.#preview.confirmed(vm.state);
    const layout = this.#layOut(confirmed, vm);
    const { state, ring } = this.#withDrag(confirmed, layout);
    this.#drawn = ring;
    this.#draw(vm, state, ring, ring !== layout);
    this.#drawing.classList.toggle("draggable", canSend(vm, "isolate S1") && !vm.picking);
    this.#empty.update(vm, centroid([...ring.spots.values()]));
    this.#setTabStop(vm);
    markTargets(this.#drawing, vm);
    if (focused) this.#moveFocusToReceiver(focused);
    if (!vm.playing) setText(this.#description, vm.viewpoint ? "" : this.#describe(vm, vm.state));
    if (ring !== layout && !this.#drag) this.#redraw();
    return this.#messages.needsEveryFrame;
  }

  /**
   * @param {ViewModel} vm
   * @param {State} state
   * @param {Ring} ring
   * @param {boolean} isMoving
   */
  #draw(vm, state, ring, isMoving) {
    this.#links.update(vm, state, ring);
    this.#servers.update(vm, state, ring, this.#space.hasTable);
    this.#regions.update(vm, state, ring);
    drawAttempt(this.#layers.attempt, vm, ring);
    // Each layer keeps clear of those that were placed before it.
    const labels = [...ring.obstacles, ...this.#regions.labels, ...this.#links.labels];
    const tags = this.#servers.labels();
    labels.push(...this.#oneWay.update(vm, state, ring, [...labels, ...tags]));
    this.#layers.chips.classList.toggle("away", isMoving);
    if (isMoving) {
      this.#losses.clear();
      this.#clients.clear();
    } else {
      const reserved = ring.lines < 0 ? tags : [...ring.spots.values()].map((spot) => shifted(spot.tag, spot));
      // A wire starts at the client's card, inside the space that is kept for it.
      const { client } = this.#space;
      const others = labels.filter((box) => !client || !overlaps(box, client));
      const around = { ring, outlines: this.#regions.outlines, texts: [...others, ...reserved] };
      this.#chips.update(vm, state, clientPresence(vm) === "drawn" ? client : null, around);
      const { chips } = this.#chips;
      labels.push(...chips.map(({ box }) => box));
      if (vm.figure && !vm.targets?.includes("losses")) this.#losses.clear();
      else this.#losses.update(vm, state, ring, this.#regions.outlines, [...labels, ...reserved]);
      this.#clients.update(vm, state, ring, client, {
        reserved: [...others, ...reserved, ...this.#losses.labels],
        texts: [...others, ...tags],
        chips,
      });
    }
    const flow = isFlow(state, vm.playing, vm.speed);
    if (flow) this.#messages.clear();
    else this.#messages.update(vm, state, ring, [...labels, ...tags, ...this.#losses.labels]);
    this.#flow.update(vm, ring, flow);
    const areMoving = vm.playing && state.settings.network === "auto";
    this.#drawing.classList.toggle("moving", areMoving);
    this.#trail.record(vm, ring, this.#messages.placed, areMoving);
  }

  /**
   * Describe the picture for screen readers. Each server's own label has its figures.
   * @param {ViewModel} vm
   * @param {State} state
   */
  #describe(vm, state) {
    // A round begins with a broken rule, which is no news until it does harm.
    const cluster = describe(vm.lesson?.sheet?.length ? { ...state, violations: [] } : state);
    return [currentHarm(vm)?.says, cluster].filter(Boolean).join(" ");
  }

  /**
   * Move focus from a delivered message to its receiver, so that keyboard navigation stays on the stage.
   * @param {Element} focused
   */
  #moveFocusToReceiver(focused) {
    const thing = focused.parentElement;
    if (!thing || (thing.isConnected && thing.matches("[data-server], [data-link], [data-message]"))) return;
    const id = thing.dataset.to ?? thing.dataset.link?.split("-")[0] ?? "";
    const receiver = this.#drawing.querySelector(`[data-server="${CSS.escape(id)}"] > .hit`);
    if (!(receiver instanceof SVGElement)) return;
    receiver.focus();
    this.#send({ type: "select", selection: { kind: "server", id } });
  }

  /**
   * Make the selected server, or else the first one, the stage's tab stop.
   * @param {ViewModel} vm
   */
  #setTabStop(vm) {
    const chosen = vm.selection?.kind === "server" ? vm.selection.id : "";
    const now = `${this.#drawn?.spots.size} ${chosen}`;
    if (now === this.#tabStop) return;
    this.#tabStop = now;
    const hits = [...this.#drawing.querySelectorAll("[data-server] > .hit")];
    const stop = hits.find(({ parentElement }) => parentElement?.dataset.server === chosen) ?? hits[0];
    for (const hit of hits) setAttribute(hit, "tabindex", hit === stop ? "0" : "-1");
  }
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 */
export const createStage = (root, send) => new Stage(root, send);
