// Chooses the event for the Why tab, and throttles the explanation requests to the server.

import { isByHand, subjectAt, subjectOfEvent } from "../../state/answers.js";
import { isFreePlay } from "../../state/view_model.js";
import { countUpTo, stepAt } from "../fold.js";
import { writtenAt } from "../logs/model.js";

/**
 * @import { Send, ViewModel, WhySubject } from "../../types/view.js"
 */

const SETTLE_MS = 140; // debounce, so that scrubbing requests only the final position
const DWELL_MS = 1800; // minimum time an explanation is shown during playback
const PROJECTOR_DWELL_MS = 4000;

/**
 * Return the selected message while it is in flight.
 * @param {ViewModel} vm
 */
export function selectedMessage({ selection, state }) {
  return (selection?.kind === "message" && state?.messages.find((each) => String(each.id) === selection.id)) || null;
}

/**
 * Return what to explain, or null if there is nothing.
 * @param {ViewModel} vm
 * @returns {WhySubject|null}
 */
export function targetOf(vm) {
  const { selection } = vm;
  if (vm.followedSubject) return vm.followedSubject;
  // Each watcher of a playing run would ask about another position, which is too much work for a full class.
  const keepsAsking = !vm.playing || vm.role === "control";
  if (!keepsAsking && (selection?.kind === "event" || selection?.kind === "entry") && vm.why) return null;
  if (vm.isDiagnosing) return vm.playing ? null : { ...subjectAt(vm.position), is_stall: true };
  switch (selection?.kind) {
    case "event":
      return subjectOfEvent(selection, stepAt(vm.steps, selection.position), vm.position);
    case "entry": {
      // The rules are those of the step that wrote the entry.
      const { server, index } = selection;
      return {
        ...subjectAt(writtenAt(vm.steps, server, index, vm.position) ?? vm.position, server),
        index,
        now: vm.position,
      };
    }
    case "server":
      // A lesson may have only the rules to show, and most events of a playing run are not this server's.
      if (vm.playing && !(keepsAsking && isFreePlay(vm))) break;
      return subjectAt(vm.position, selection.id);
    case "message": {
      // The explanation for the receiver includes its check of the message.
      const message = selectedMessage(vm);
      if (message) return subjectAt(vm.position, message.to);
    }
  }
  if (!vm.playing) {
    return !vm.lesson && isByHand(vm.step) ? { ...subjectAt(vm.position), now: vm.position } : subjectAt(vm.position);
  }
  for (let i = countUpTo(vm.steps, vm.position, (step) => step.position) - 1; i >= 0; i--) {
    if (vm.steps[i].interesting) return subjectAt(vm.steps[i].position);
  }
  return subjectAt(0);
}

export class ExplanationRequester {
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  #timer;
  #asked = "";
  /** @type {ViewModel["selection"]} */
  #selection = null;
  /** @type {import("../../generated/frames.js").Why|null} */
  #shown = null;
  /** The time at which the current explanation arrived, or was requested if it is still pending. */
  #since_ms = -Infinity;
  /** Whether the current explanation was chosen by playback rather than by the user. */
  #automatic = false;
  /** @type {{key: string, target: WhySubject}|null} the request to send when the timer fires */
  #pending = null;

  /** @param {Send} send */
  constructor(send) {
    this.send = send;
  }

  /** @param {ViewModel} vm */
  update(vm) {
    if (vm.why !== this.#shown) {
      this.#shown = vm.why;
      if (!vm.why) this.#asked = "";
      this.#since_ms = performance.now();
    }
    if (vm.connection.state !== "open") this.#asked = "";
    if (vm.tab !== "why" || vm.connection.state !== "open") return;
    const target = targetOf(vm);
    if (!target) return;
    const key = `${vm.branch} ${JSON.stringify(target)}`;
    // Selecting an event sends its request at once.
    if (vm.why?.branch === vm.branch && JSON.stringify(vm.whySubject) === JSON.stringify(target)) this.#asked = key;
    if (key === this.#asked) return this.#cancel();
    if (key === this.#pending?.key) return;
    // During playback, keep the running timer. It will request the newest event when it fires.
    const isSameSelection = vm.selection === this.#selection;
    const waits = vm.playing && this.#pending !== null && isSameSelection;
    // The user's own choice is answered without waiting for the last explanation to be read.
    if (!isSameSelection) this.#since_ms = -Infinity;
    this.#selection = vm.selection;
    this.#pending = { key, target };
    if (waits) return;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#askLater(vm), SETTLE_MS);
  }

  /**
   * Send the pending request once the current explanation has been shown long enough.
   * @param {ViewModel} vm
   */
  #askLater(vm) {
    const dwell = vm.projector ? PROJECTOR_DWELL_MS : DWELL_MS;
    const chosen = vm.selection !== null && !vm.playing;
    const stays = vm.playing || (vm.projector && this.#automatic && !chosen);
    const wait = stays ? this.#since_ms + dwell - performance.now() : 0;
    if (wait > 0) this.#timer = setTimeout(() => this.#askLater(vm), wait);
    else this.#ask(vm.playing);
  }

  #cancel() {
    clearTimeout(this.#timer);
    this.#pending = null;
  }

  /** @param {boolean} automatic */
  #ask(automatic) {
    const wanted = this.#pending;
    this.#pending = null;
    if (!wanted) return;
    this.#asked = wanted.key;
    this.#since_ms = performance.now();
    this.#automatic = automatic;
    this.send({ type: "explain", ...wanted.target });
  }
}
