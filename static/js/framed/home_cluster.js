// Entry point of the cluster on the home page. It replays a recording, and opens a room with the same run at the first gesture.

import { landmark, openLab } from "../lab/main.js";
import { at, staticSite } from "../page/base.js";
import { button, iconButton } from "../page/buttons.js";
import { html, render } from "../page/html.js";
import { pauseWhileHidden } from "../room/hidden_tab.js";
import { NoRoom, openRoom } from "../room/session.js";
import { nextValue } from "../raft/outcomes.js";
import { freeClient } from "../input/next_request.js";
import { t } from "../words/translate.js";
import { roomSource } from "./compact_lab.js";

/**
 * @import { ServerFrame } from "../generated/frames.js"
 * @import { Lab, Listeners, Source } from "../room/lab.js"
 * @import { Action, ViewModel } from "../types/view.js"
 */

/** The recording repeats from here, when it has a leader. */
const REPEAT_FROM_US = 3_500_000;
/** The time between the moments at which the static site has recorded a crash, as in app/site/build/recordings.py. */
const CRASH_INTERVAL_US = 500_000;

/**
 * Give the visitor control, and remove the notice of a new branch.
 * @param {ServerFrame} frame
 * @returns {ServerFrame}
 */
function adapt(frame) {
  if (frame.type === "welcome") return { ...frame, role: "control" };
  return frame.type === "branches" ? { ...frame, because: null } : frame;
}

class HomeCluster {
  /** The address at which the room continues in the sandbox. */
  #sandbox = "";
  /**
   * The gestures that wait for the room, or null once it is open.
   * @type {Action[]|null}
   */
  #waiting = [];
  /** Whether the visitor wants the cluster to run. It still stops while it is off the screen. */
  #isOn = true;
  #isVisible = true;
  /** @type {Listeners|null} */
  #listeners = null;
  #script;
  #lab;
  #send;

  /** @param {{script: string, frames: ServerFrame[]}} recording */
  constructor({ script, frames }) {
    this.#script = script;
    const lab = this.#lab = openLab((_, listeners) => this.#recorded(frames, listeners), null, [this]);
    this.#send = lab.send;
    lab.send = (action) => this.#intercept(action);
    lab.send({
      type: "shows",
      parts: ["stage", "terms", "logs", "clients"],
      needs: { step: "home", views: ["stage"], targets: [] },
    });
    // The rest of the recording is not news.
    lab.uiState.seen = Infinity;
    this.#isOn = !lab.uiState.calm;
    lab.playhead.seekTime(this.#isOn ? 0 : REPEAT_FROM_US);
    pauseWhileHidden(lab);
    new IntersectionObserver((entries) => {
      this.#isVisible = entries[entries.length - 1].isIntersecting;
      this.#pace();
    }).observe(document.body);
  }

  /**
   * @param {ServerFrame[]} frames
   * @param {Listeners} listeners
   * @returns {Source}
   */
  #recorded(frames, listeners) {
    this.#listeners = listeners;
    return {
      connect: () => frames.forEach((frame) => listeners.frame(adapt(frame))),
      retry: () => {},
      send: () => null,
      file: () => ({ href: "", name: "" }),
      begins: null,
      pageActions: null,
    };
  }

  /** @param {ViewModel} vm */
  update({ live }) {
    if (this.#waiting?.length !== 0) return;
    // There is no room yet that could play on at the end of the recording.
    this.#lab.resumeAtEdge = false;
    if (!live) return;
    this.#lab.playhead.seekTime(REPEAT_FROM_US);
    this.#pace();
  }

  /** Send a write, because those of the recording end with the first gesture. */
  #write() {
    const { store, playhead } = this.#lab;
    const state = store.stateAt(playhead.branch, playhead.position);
    if (state) {
      this.#send({ type: "directive", text: `client ${freeClient(state, "c1")} put x ${nextValue(state, "x")}` });
    }
  }

  #toggle() {
    this.#isOn = !this.#isOn;
    this.#pace();
  }

  #pace() {
    const [name, label] = this.#isOn ? ["pause", t("Pause")] : ["play", t("Play")];
    const next = this.#waiting ? html`<p>${t("Click a server to crash it, or drag one away.")}</p>` : [
      button(t("Write a value"), () => this.#write(), { look: "sm" }),
      html`<a target="_top" href="${this.#sandbox}">${t("Continue in the sandbox")}</a>`,
    ];
    render([iconButton(name, label, () => this.#toggle()), next], landmark("bar"));
    if (!this.#waiting?.length) this.#send({ type: this.#isOn && this.#isVisible ? "play" : "pause" });
  }

  /**
   * @param {Action} action
   * @returns {void}
   */
  #intercept(action) {
    const { store, playhead } = this.#lab;
    if (action.type === "menu" && action.target.kind === "server" && !action.isFull) {
      const { id } = action.target;
      const isUp = store.stateAt(playhead.branch, playhead.position)?.servers[id]?.up;
      this.#send({ type: "select", selection: null });
      return this.#intercept({ type: "directive", text: `${isUp ? "crash" : "restart"} ${id}` });
    }
    if (action.type !== "directive" || !this.#waiting) return this.#send(action);
    playhead.hold();
    if (this.#waiting.push(action) === 1) this.#openRoom(action.text);
  }

  /**
   * On the static site, crash a server without waiting for Python, at the next recorded moment.
   * @param {string} directive
   */
  #openRecorded(directive) {
    const [site, server] = [staticSite(), /^crash (\w+)$/.exec(directive)?.[1]];
    if (!server || !site?.isLoading()) return null;
    const { store, playhead, uiState } = this.#lab;
    const position = store.positionAt(
      playhead.branch,
      Math.ceil(playhead.time_us / CRASH_INTERVAL_US) * CRASH_INTERVAL_US,
    );
    if (position !== playhead.position) playhead.seek(position, { glide: !uiState.calm });
    this.#lab.changed();
    return site.openCrash(server, position);
  }

  /** @param {string} directive the first gesture */
  async #openRoom(directive) {
    const lab = this.#lab;
    try {
      const seat = await this.#openRecorded(directive) ?? await openRoom({ script: this.#script });
      this.#sandbox = `${at("/lab")}#${new URLSearchParams({ room: seat.room, key: seat.key })}`;
      const listeners = /** @type {Listeners} */ (this.#listeners);
      lab.resumeFrom = { branch: lab.playhead.branch, position: lab.playhead.edge.position };
      lab.source = roomSource(seat, lab, { ...listeners, frame: (frame) => this.#receive(frame, listeners) });
      lab.source.connect();
    } catch (error) {
      if (!(error instanceof NoRoom)) throw error;
      for (const action of this.#waiting?.splice(0) ?? []) if (action.type === "directive") action.refused?.();
      lab.notify({ says: error.message });
      this.#pace();
    }
  }

  /**
   * @param {ServerFrame} frame
   * @param {Listeners} listeners
   */
  #receive(frame, listeners) {
    listeners.frame(adapt(frame));
    const waiting = this.#waiting;
    if (!waiting) return;
    // The first gesture starts a branch at the moment on the screen. Later ones belong at its end.
    if (frame.type === "welcome") {
      this.#lab.resumeFrom = null;
      this.#send(waiting[0]);
    } else if (
      ["branches", "refused", "error"].includes(frame.type) || (frame.type === "accepted" && this.#lab.playhead.live)
    ) {
      this.#waiting = null;
      waiting.slice(1).forEach(this.#send);
      this.#isOn = true;
      this.#pace();
    }
  }
}

const response = await fetch(at("/api/home-cluster")).catch(() => null);
if (response?.ok) new HomeCluster(await response.json());
