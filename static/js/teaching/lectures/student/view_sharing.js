// Keeps every window of a lecture on the presenter's view.
//
// The presenter has several windows, and the one that they last used leads. Only real input takes the lead, because views also send
// actions on their own. All other windows compare themselves with the latest view whenever they draw, so they catch up however they fell
// behind.

/** @import { Looked } from "../../../generated/lecture_frames.js" */
/** @import { Lab } from "../../../room/lab.js" */
/** @import { ViewModel } from "../../../types/view.js" */

import { serverNow } from "../../../page/server_clock.js";
import { applyPlace, applyView, currentView } from "./shared_view.js";

/** Minimum interval between view updates sent to the class. */
const SEND_EVERY_MS = 200;

/**
 * @typedef {object} Sharer
 * @property {() => boolean} mayLead whether the class follows this user
 * @property {() => boolean} mayFollow whether this page is meant to show the class's view
 * @property {(view: Looked) => void} publish
 */

export class ViewSharing {
  /**
   * The latest view of the class.
   * @type {Looked|null}
   */
  #latest = null;
  /** Whether `#latest` has been applied completely. */
  #isApplied = true;
  /**
   * The turn with which this page leads, or null.
   * @type {number|null}
   */
  #turn = null;
  /** The branch on which the room runs. */
  activeBranch = "main";
  /**
   * The lesson action that the clicker started in vain, in any window.
   * @type {string|null}
   */
  failed = null;
  #sent = "";
  /** @type {Looked|null} */
  #unsent = null;
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  #timer;

  /**
   * @param {Lab} lab
   * @param {Lab["send"]} send the lab's `send` without the class's permission check
   * @param {Sharer} sharer
   */
  constructor(lab, send, sharer) {
    this.lab = lab;
    this.send = send;
    this.sharer = sharer;
    for (const type of ["pointerdown", "click", "keydown"]) addEventListener(type, () => this.lead(), true);
  }

  get #leads() {
    return this.#turn !== null && this.sharer.mayLead();
  }

  /** The view to show. The live edge is always on the active branch, which may have changed since the view was sent. */
  get #target() {
    return this.#latest?.position === null ? { ...this.#latest, branch: this.activeBranch } : this.#latest;
  }

  /** Whether this page has caught up with the class, or leads it. */
  get isInStep() {
    const view = this.#target;
    return this.#leads || !view || !this.sharer.mayFollow() || this.#hasReceived(view);
  }

  /** Make this page the one that the class follows, if the user has control. */
  lead() {
    if (this.#leads || !this.sharer.mayLead() || !this.isInStep) return;
    this.catchUp();
    this.#turn = Math.max((this.#latest?.turn ?? 0) + 1, Math.round(serverNow()));
    this.#sent = "";
    this.lab.changed();
  }

  /** Stop leading, because control has changed hands. */
  yield() {
    this.#turn = null;
  }

  /**
   * @param {Looked|null} view
   * @param {boolean} [isReconnected] whether the server may have missed this page's last view
   */
  receive(view, isReconnected = false) {
    if (isReconnected) this.#sent = "";
    if (view && this.#turn !== null && (view.turn ?? Infinity) > this.#turn) this.#turn = null;
    this.#latest = view;
    this.#isApplied = false;
    this.catchUp();
  }

  /** Show the class's view, as far as its steps have arrived. */
  catchUp() {
    const view = this.#target;
    if (!view || this.#leads || !this.sharer.mayFollow() || !this.#hasReceived(view)) return;
    // Students can select things and open panels until the presenter's view changes.
    if (this.#isApplied) applyPlace(this.lab, this.send, view);
    else applyView(this.lab, this.send, view);
    this.failed = view.failed;
    this.#isApplied = true;
  }

  /** @param {Looked} view */
  #hasReceived({ branch, position }) {
    const { store, playhead } = this.lab;
    const known = store.branches.find(({ id }) => id === branch);
    if (!known || store.stateAt(playhead.branch, playhead.position) === null) return false;
    return store.edge(known.id).position >= Math.max(position ?? 0, known.last_position);
  }

  /** @param {ViewModel} vm */
  update(vm) {
    if (!this.#leads) return this.catchUp();
    if (!vm.state) return;
    const view = { ...currentView(this.lab, vm), failed: this.failed, turn: this.#turn };
    const text = JSON.stringify(view);
    if (text === this.#sent) return;
    this.#sent = text;
    this.#unsent = view;
    if (this.#timer === undefined) this.#flush();
  }

  #flush() {
    const view = this.#leads ? this.#unsent : null;
    this.#unsent = null;
    this.#timer = view ? setTimeout(() => this.#flush(), SEND_EVERY_MS) : undefined;
    if (view) this.sharer.publish(view);
  }
}
