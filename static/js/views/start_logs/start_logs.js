// The sandbox's additions to the logs: the button that opens the editor for starting logs, and the choice of a candidate
// while the timers wait.

/** @import { Send, View, ViewModel } from "../../types/view.js" */

import { button } from "../../page/buttons.js";
import { html, mount, render } from "../../page/html.js";
import { createPopup } from "../../page/popup.js";
import { t } from "../../words/translate.js";
import { createEditorDialog } from "./dialog.js";

/** @param {ViewModel} vm */
const isSandbox = (vm) =>
  vm.state !== null && vm.role === "control" && !vm.lesson && !vm.recorded && !vm.inAssignment && !vm.projector &&
  !vm.puzzle;

/**
 * Create the menu that fires a timer, and plays what follows.
 * @param {Send} send
 * @param {() => ViewModel|null} current
 */
function createTimerMenu(send, current) {
  const options = { look: "sm", icon: "clock", "aria-haspopup": "menu" };
  const opener = mount(button(html`<span></span>`, () => popup.toggle(), options));
  const popup = createPopup(opener, "timers", document.getElementById("overlay") ?? document.body);

  /**
   * @param {string} says
   * @param {string} script
   */
  const item = (says, script) =>
    popup.item(html`<span>${says}</span>`, () => {
      send({ type: "directive", text: script });
      send({ type: "play" });
    });

  popup.onopen = () => {
    const running = Object.entries(current()?.state?.servers ?? {}).filter(([, { up, paused }]) => up && !paused);
    const items = running.map(([id, { role }]) =>
      role === "leader"
        ? item(t("{id} sends a heartbeat", { id }), `heartbeat ${id}`)
        : item(t("{id} starts an election", { id }), `timeout ${id}`)
    );
    const release = item(t("Let the timers run"), "set timers=auto");
    popup.fill(t("Timers"), html`<ul role="none">${items}</ul>`, html`<ul role="none">${release}</ul>`);
  };
  return mount(
    html`<p class="log-timers" hidden>${opener}<span class="faint">${t("The timers are paused.")}</span></p>`,
  );
}

/**
 * Record in the URL whether the editor is open, so that a link, a reload and Back lead to it.
 * @param {boolean} isOpen
 */
function setUrl(isOpen) {
  const url = new URL(location.href);
  if (isOpen) url.searchParams.set("edit", "logs");
  else url.searchParams.delete("edit");
  history.replaceState(history.state, "", url);
}

/**
 * @param {HTMLElement} logs the panel of the logs
 * @param {Send} send
 * @param {import("./editor.js").Watch} watch
 * @returns {View & {mount: () => void}}
 */
export function createStartLogs(logs, send, watch) {
  let isRequested = new URLSearchParams(location.search).get("edit") === "logs";
  /** @type {ViewModel|null} */
  let vm = null;
  const { node: panel, load } = createEditorDialog(send, watch);
  const edit = mount(button(t("Edit the logs"), () => open(false), { look: "ghost sm log-edit", hidden: true }));
  /** @type {HTMLElement|null} */
  let legend = null;
  const timers = createTimerMenu(send, () => vm);
  const timersLabel = /** @type {HTMLElement} */ (timers.querySelector("button > span"));

  /** @param {boolean} resumes */
  async function open(resumes) {
    const editor = await load();
    if (!editor || !vm?.state) return;
    if (vm.playing) send({ type: "pause" });
    panel.showModal();
    setUrl(true);
    editor.open(vm.state, resumes);
  }

  panel.addEventListener("close", () => setUrl(panel.open));

  return {
    /** Add the controls to the panel, once the lab has drawn it. */
    mount() {
      legend = logs.querySelector(".logkey");
      logs.querySelector(".log-h")?.append(edit);
      logs.querySelector(".log-f")?.before(timers);
      document.body.append(panel);
    },
    update(now) {
      vm = now;
      edit.toggleAttribute("hidden", !isSandbox(vm));
      // Empty logs have no boxes that the legend could explain.
      const isEmpty = Object.values(vm.state?.servers ?? {}).every(({ log }) =>
        log.snapshot.index + log.entries.length === 0
      );
      legend?.toggleAttribute("hidden", isSandbox(vm) && isEmpty);
      const hasLeader = Object.values(vm.state?.servers ?? {}).some(({ up, role }) => up && role === "leader");
      render(hasLeader ? t("Send a heartbeat or start an election") : t("Choose who starts an election"), timersLabel);
      timers.toggleAttribute("hidden", !isSandbox(vm) || vm.state?.settings.timers !== "manual");
      if (!isSandbox(vm)) return panel.close();
      if (isRequested) open(true);
      isRequested = false;
    },
  };
}
