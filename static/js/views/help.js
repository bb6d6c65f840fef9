// The help dialog: the legend, the keyboard shortcuts, and the settings for shortcuts, motion and sound.

/** @import { Send } from "../types/view.js" */

import { isMotionReduced, shortcutsEnabled, soundEnabled, systemReducesMotion } from "../page/shell.js";
import { t } from "../words/translate.js";
import { iconButton } from "../page/buttons.js";
import { html, live, mount, render } from "../page/html.js";
import { pictureKey } from "./picture_key.js";

/**
 * "acts" marks the keys that a recording lacks.
 * @typedef {{title: string, keys: [string, string, "acts"?][]}} KeyGroup
 */

/**
 * These come first, beside the gestures that they replace.
 * @type {KeyGroup}
 */
const STAGE_KEYS = {
  title: t("Keys on the stage"),
  keys: [
    ["1 … 9", t("select a server")],
    ["← →", t("on a server: go to the next server in the ring")],
    ["↓ ↑", t("on a server: its links, then its messages, and back")],
    ["Enter", t("actions for the selection"), "acts"],
    ["Esc V", t("close, clear the selection")],
    ["⇧H", t("heal everything"), "acts"],
  ],
};

const KEYS = /** @type {KeyGroup[]} */ ([
  {
    title: t("Time"),
    keys: [
      ["Space", t("play or pause")],
      ["← →", t("back or forward one event")],
      ["⇧← ⇧→", t("previous or next interesting event")],
      ["PgUp PgDn", t("previous or next note, or else change without idle heartbeats")],
      ["Home End", t("start, end")],
      ["− =", t("slower, faster")],
      ["0", t("Auto")],
    ],
  },
  {
    title: t("Notes and marks"),
    keys: [
      ["⇧N", t("add a note to this moment"), "acts"],
      ["⇧M", t("mark what is selected, as Shift and a click do"), "acts"],
      ["⇧X", t("clear the marks"), "acts"],
    ],
  },
  {
    title: t("Selected server"),
    keys: [
      ["C R", t("crash, restart"), "acts"],
      ["⇧C", t("crash and lose disk"), "acts"],
      ["W L ⇧L", t("write here, read here, read locally"), "acts"],
      ["P", t("pause or resume"), "acts"],
      ["E", t("let its election timer expire"), "acts"],
      ["⇧E", t("send a heartbeat"), "acts"],
      ["I", t("cut it off, or reconnect it"), "acts"],
      ["G", t("follow it step by step")],
      ["S T", t("take a snapshot, transfer leadership to it"), "acts"],
      ["V ⇧V", t("promote it, remove it"), "acts"],
      ["⇧J", t("force it to become a one-server cluster"), "acts"],
      ["K D", t("change its clock, slow its disk"), "acts"],
    ],
  },
  {
    title: t("Selected link or message"),
    keys: [
      ["X", t("cut the link both ways; drop the message"), "acts"],
      ["> <", t("cut the link one way, the other way"), "acts"],
      ["W", t("slow the link; delay the message"), "acts"],
      ["L H", t("lose messages, heal"), "acts"],
      ["D U", t("deliver now, duplicate"), "acts"],
      ["F", t("fork before the message was sent"), "acts"],
    ],
  },
  {
    title: t("Panels"),
    keys: [
      ["Alt+1 … 4", t("State, Why, Safety, Metrics")],
      ["Y", t("Why, for the selection")],
      ["Q", t("take the lesson's next action"), "acts"],
      ["N", t("new client request"), "acts"],
      ["Z", t("ring or space-time")],
      ["M", t("compare with the previous branch")],
      ["[ ]", t("fold lesson, inspector")],
      ["A J", t("add a server, joint consensus"), "acts"],
      ["B", t("split the network"), "acts"],
      ["F", t("fork here"), "acts"],
      ["Ctrl+Z", t("undo the last action"), "acts"],
      ["Ctrl+K", t("type a line of script"), "acts"],
      ["⇧P", t("projector mode; Esc leaves it")],
      [".", t("hold in projector mode to highlight the pointer")],
      ["?", t("this list")],
    ],
  },
]);

const GESTURES = [
  [t("Click a server"), t("crash it, write to it, read from it, cut it off, or choose More")],
  [t("Drag a server"), t("away to cut it off, or next to other servers to join them")],
  [t("Click a link"), t("cut it (one way if you like) or heal it")],
  [t("Click a message"), t("open it, then drop, delay or duplicate it")],
  [t("Right-click, long press"), t("all actions on a server or link")],
  [t("Ctrl and wheel, pinch"), t("zoom")],
];

/**
 * @param {string} title
 * @param {unknown} content
 */
const section = (title, content) => html`<section><h3>${title}</h3>${content}</section>`;

/** @param {unknown[][]} rows */
const definitions = (rows) =>
  html`<dl>${
    rows.map(([term, says]) =>
      html`
        <div>
          <dt>${term}</dt>
          <dd>${says}</dd>
        </div>
      `
    )
  }</dl>`;

/** @param {string} keys alternative keys, separated by spaces */
const keycaps = (keys) => keys.split(" ").map((key) => html`<kbd class="kbd">${key}</kbd>`);

/**
 * @param {KeyGroup} group
 * @param {boolean} acts
 */
function shortcuts({ title, keys }, acts) {
  const rows = keys.filter(([, , needs]) => acts || !needs).map(([key, does]) => [keycaps(key), does]);
  return rows.length > 0 && section(title, definitions(rows));
}

/**
 * @param {string} says
 * @param {string} note
 * @param {boolean} isOn
 * @param {(on: boolean) => void} set
 */
function setting(says, note, isOn, set, isFixed = false) {
  const change = (/** @type {{target: HTMLInputElement}} */ { target }) => set(target.checked);
  return html`
    <label class="setting">
      <input type="checkbox" .checked="${live(isOn)}" ?disabled="${isFixed}" @change="${change}">
      <span>${says}</span>
      <span class="faint">${note}</span>
    </label>
  `;
}

/** @param {Send} send */
const settings = (send) => [
  setting(
    t("Keys work everywhere"),
    t("When off, only Tab, Enter, Esc, Ctrl+K and the keys for the focused item work"),
    shortcutsEnabled(),
    (on) => send({ type: "keys", on }),
  ),
  setting(
    t("Reduce motion"),
    systemReducesMotion() ? t("Set by your system") : t("No gliding or pulsing; messages jump between five positions"),
    isMotionReduced(),
    (calm) => send({ type: "motion", calm }),
    systemReducesMotion(),
  ),
  setting(
    t("Sound"),
    t("A click for each commit, a low tone for each election"),
    soundEnabled(),
    (on) => send({ type: "sound", on }),
  ),
];

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @param {boolean} acts whether the user can act on the cluster; false for a recording
 */
export function createHelp(root, send, acts) {
  const dialog =
    /** @type {HTMLDialogElement} */ (mount(html`<dialog class="help" aria-labelledby="help-title"></dialog>`));
  dialog.addEventListener("click", ({ target }) => target === dialog && dialog.close());
  const tip = acts
    ? t("Every action's menu item shows its line of Raft script. Ctrl+Z undoes an action.")
    : t("Click to select an item. Double-click to play to its next event.");
  const content = () =>
    html`
      <header>
              <h2 id="help-title">${t("Help")}</h2>
              ${iconButton("cross", t("Close"), () => dialog.close())}
            </header>
      <div class="help-b">
              ${acts && section(t("Gestures"), definitions(GESTURES))}
      ${shortcuts(STAGE_KEYS, acts)}
              ${pictureKey().map(({ title, content }) => section(title, content))}
            </div>
      <h2 class="help-keys">${t("Keys")}</h2>
      <section class="settings" aria-label="${t("Settings")}">${settings(send)}</section>
      <div class="help-b" tabindex="0" role="group" aria-label="${t("Help")}">
      ${KEYS.map((group) => shortcuts(group, acts))}
      </div>
      <p class="help-f">${tip}</p>
    `;
  return {
    open() {
      if (dialog.open) return;
      render(content(), dialog);
      root.append(dialog);
      dialog.showModal();
    },
  };
}
