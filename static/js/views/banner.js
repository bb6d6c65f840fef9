// The banner above the stage. It shows the most serious condition that applies: a lost connection, a read-only room, a replay mismatch, or
// a playhead behind the live edge.

/** @import { Send, ViewModel } from "../types/view.js" */

import { count, seconds } from "../words/numbers.js";
import { t } from "../words/translate.js";
import { button } from "../page/buttons.js";
import { saveFile } from "../page/download.js";
import { classes, createRenderer, html } from "../page/html.js";

const RECONNECTED_MS = 3000;

/**
 * @typedef {object} Line
 * @property {"spin"|"dot"|"fault"|"none"} mark
 * @property {string} title
 * @property {string} text
 * @property {{says: string, icon?: string, does: () => void}} [action]
 */

/**
 * @param {ViewModel["ending"]} ending
 * @returns {Line}
 */
function ended(ending) {
  const script = ending?.script;
  if (!ending || !script) {
    return {
      mark: "none",
      title: t("The room is closed"),
      text: ending?.says ?? t("Everything already loaded is still here."),
    };
  }
  const action = {
    says: t("Save script"),
    icon: "download",
    does: () => saveFile("fault.raft", new Blob([script], { type: "text/plain" })),
  };
  return {
    mark: "fault",
    title: t("This is a failure in Orbital Raft, not in Raft."),
    text: t("Everything already loaded is still here."),
    action,
  };
}

/** @param {{reason: string|null, engine: string, kept_engine: string|null, position: number|null}} standing */
function readOnlyReason({ reason, engine, kept_engine, position }) {
  switch (reason) {
    case "disk_full":
      return t("The disk is full. Nothing is lost. Continue once there is space.");
    case "journal":
      return t("The server can't save. Nothing is lost. Continue once it can.");
    case "other_engine":
      return t("Recorded with engine {kept_engine}; {engine} differs from event {position} onward.", {
        kept_engine,
        engine,
        position,
      });
    default:
      return t("The replay differs from event {position} onward.", { position });
  }
}

class Banner {
  #root;
  #render;
  #backUntil = 0;
  #closed = false;
  /** @type {number|null} */
  #caughtUp = null;
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  #timer;
  /** @type {ViewModel|null} */
  #last = null;

  /**
   * @param {HTMLElement} root
   * @param {Send} send
   */
  constructor(root, send) {
    this.send = send;
    this.#root = root;
    this.#render = createRenderer(root);
  }

  /** @param {ViewModel} vm */
  update(vm) {
    this.#last = vm;
    clearTimeout(this.#timer);
    const line = vm.state || vm.connection.state === "lost" ? this.#line(vm) : null;
    if (vm.connection.state === "lost") this.#scheduleUpdate(500);
    this.#root.classList.toggle("with-banner", line !== null);
    this.#render(
      html`<div class="${classes("banner", line?.mark === "fault" && "err")}" ?hidden="${!line}">${
        line && draw(line)
      }</div>`,
    );
  }

  /**
   * Dismiss the warning that a recording is not verified. The top bar still shows it.
   * @param {ViewModel} vm
   */
  #close(vm) {
    this.#closed = true;
    this.update(vm);
  }

  /** @param {number} after_ms */
  #scheduleUpdate(after_ms) {
    this.#timer = setTimeout(() => {
      if (this.#last) this.update(this.#last);
    }, after_ms);
  }

  /**
   * @param {ViewModel} vm
   * @returns {Line|null}
   */
  #line(vm) {
    const differs = this.#closed ? null : vm.recorded?.difference;
    if (differs) {
      const action = { says: t("Close"), does: () => this.#close(vm) };
      return {
        mark: "fault",
        title: t("Not verified: the replay differs at event {position}", { position: count(differs.position) }),
        text: differs.says,
        action,
      };
    }
    const { state, retry_at_ms, caught_up, restarting } = vm.connection;
    // A class's projector reconnects without a notice, which the presenter's own lab shows.
    const isQuiet = vm.projector && vm.inAssignment?.hasSlide && vm.state;
    if (state === "lost" && !isQuiet) {
      const wait = Math.max(0, Math.ceil(((retry_at_ms ?? 0) - Date.now()) / 1000));
      const action = { says: t("Try now"), does: () => this.send({ type: "retry" }) };
      const title = restarting
        ? t("The server is restarting")
        : vm.state
        ? t("Reconnecting")
        : t("No connection to the lab");
      const text = vm.state
        ? t("Everything already loaded is still here. Retrying in {s} s.", { s: wait })
        : t("Retrying in {s} s.", { s: wait });
      return { mark: "spin", title, text, action };
    }
    if (state === "ended") return ended(vm.ending);
    if (vm.standing) {
      return {
        mark: "fault",
        title: t("This room is read-only"),
        text: readOnlyReason(vm.standing),
      };
    }
    if (caught_up !== null && caught_up !== this.#caughtUp) this.#backUntil = Date.now() + RECONNECTED_MS;
    this.#caughtUp = caught_up;
    if (caught_up !== null && Date.now() < this.#backUntil && !isQuiet) {
      this.#scheduleUpdate(RECONNECTED_MS);
      return { mark: "dot", title: t("Reconnected, {n:new event|new events}", { n: caught_up }), text: "" };
    }
    if (vm.replay && !vm.replay.verified) {
      return {
        mark: "fault",
        title: t("The replay differs"),
        text: t("At event {position}: {says}. The run is shown up to that point.", {
          position: count(vm.replay.position ?? 0),
          says: vm.replay.says,
        }),
      };
    }
    if (vm.behind === 0) return null;
    const action = { says: t("Latest"), icon: "live", does: () => this.send({ type: "live" }) };
    const text = t("You're looking at {seconds} s.", { seconds: seconds(vm.time_us) });
    return {
      mark: "none",
      title: t("{n:new event|new events}", { n: vm.behind }),
      text,
      action,
    };
  }
}

/** @param {Line} line */
function draw({ mark, title, text, action }) {
  return html`
    ${mark === "spin" && html`<i class="spin"></i>`}
    ${mark === "dot" && html`<i class="livedot"></i>`}
    <b>${title}</b>
    <span>${text}</span>
    ${action && button(action.says, action.does, { look: "sm", icon: action.icon })}
  `;
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 */
export const createBanner = (root, send) => new Banner(root, send);
