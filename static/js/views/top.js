// The top bar: breadcrumbs, connection status, and the menus for setting up, sharing and viewing.

/** @import { FileFormat, Recorded, Send, ViewModel } from "../types/view.js" */

import { at } from "../page/base.js";
import { shownTimestamp } from "../words/dates.js";
import { seconds } from "../words/numbers.js";
import { clauses } from "../words/punctuation.js";
import { t } from "../words/translate.js";
import { el, icon, setAttribute, setHidden } from "../page/elements.js";
import { guard, html, icon as mark, render } from "../page/html.js";
import { ENDINGS, FOR_TOOLS, FROM_OFFLINE, OF_PROGRAMS, SAVED } from "./formats.js";
import { createPopup } from "../page/popup.js";
import { createViewMenu } from "./view_menu.js";

const FORMAT_NAMES = {
  trace: t("Trace"),
  script: t("Script"),
  offline: t("Offline page"),
  scenario: t("Record as a lesson"),
  log: t("Log of your program"),
  svg: t("Space-time diagram"),
  shiviz: t("ShiViz"),
  tla: t("TLA+"),
  mermaid: t("Mermaid"),
  perfetto: t("Perfetto"),
  jsonl: t("All events"),
};
const CONNECTION_STATES = { open: t("Connected"), lost: t("Reconnecting"), ended: t("Ended") };

/**
 * Create a button of the top bar. It shows its label, or on a phone its icon.
 * @param {string} name the icon
 * @param {string} label
 * @param {() => void} does
 */
function tool(name, label, does) {
  return el(
    "button",
    { class: "btn ghost tool", type: "button", on: { click: does } },
    icon(name),
    el("span", { class: "lbl" }, label),
  );
}

/**
 * Return the breadcrumbs. A class or assignment never links to the catalogue, whose copy of the lesson does not count.
 * @param {ViewModel} vm
 * @returns {{title: string, href?: string}[]}
 */
function crumbs({ lesson, title, inClass, recorded }) {
  const current = { title: title || lesson?.title || t("Sandbox") };
  if (inClass?.parents) return [...inClass.parents, current];
  if (!lesson || lesson.title === current.title) return [current];
  return [{ title: lesson.title, href: recorded || inClass ? undefined : at("/") }, current];
}

/** Return whether a recording differs from its replay, has findings, or failed a test. @param {Recorded} recorded */
function isFlawed({ difference, imported }) {
  return Boolean(difference || imported?.findings || imported?.failed);
}

/** @param {ReturnType<typeof crumbs>[number]} crumb @param {boolean} isCurrent */
function drawCrumb({ title, href }, isCurrent) {
  if (isCurrent) return html`<li><span aria-current="page">${title}</span></li>`;
  return html`<li>${href ? html`<a href="${href}">${title}</a>` : title}</li>`;
}

/** @param {Recorded} recorded */
function recordingStatus({ difference, imported }) {
  if (imported?.failed && !imported.findings) return t("failed a test");
  if (imported) {
    return imported.findings ? t("{findings:finding|findings}", { findings: imported.findings }) : t("no findings");
  }
  return difference ? t("not verified") : t("verified");
}

/** Return the details of the recording on an offline page. @param {Recorded} recorded @param {number} length_us */
function drawRecording(recorded, length_us) {
  const { imported, source, recorded_s, exported_s } = recorded;
  // For an imported log, the export date is meaningless, so show the log's duration.
  const when = imported ? t("{seconds} s", { seconds: seconds(length_us) }) : shownTimestamp(recorded_s || exported_s);
  return html`
    <b>${imported && !imported.program ? t("Log") : t("Recording")}</b>
    <span class="rec-of">${source}</span>
    <span class="rec-ok">
      ${mark(isFlawed(recorded) ? "alert" : "check")}
      <span>${recordingStatus(recorded)}</span>
    </span>
    <span class="rec-at faint">${when}</span>
  `;
}

/** @param {Recorded} recorded */
const describeRecording = (recorded) =>
  clauses([
    recorded.imported ? t("Log") : t("Recording"),
    recorded.source,
    recordingStatus(recorded),
    shownTimestamp(recorded.exported_s),
  ]);

/** Return the state of the connection, or the details of the recording. @param {ViewModel} vm */
function drawSession({ recorded, connection: { state }, viewers, role, edge }) {
  const connected = state === "open" && viewers > 1
    ? t("{n:viewer|viewers} here", { n: viewers })
    : CONNECTION_STATES[state];
  const says = recorded ? guard([recorded, edge.time_us], () => drawRecording(recorded, edge.time_us)) : connected;
  // Hide the status when the only viewer is connected and in control.
  return html`
    <div
      class="session"
      role="group"
      aria-label="${recorded ? t("Recording") : t("Connection")}"
      title="${recorded && guard([recorded], () => describeRecording(recorded))}"
      data-state="${state}"
      data-recorded="${recorded && (isFlawed(recorded) ? "differs" : "verified")}"
      ?hidden="${state === "open" && viewers < 2 && role === "control"}"
    >
      <i class="livedot"></i>
      <span>${says}</span>
      <span class="chip" ?hidden="${role === "control" || recorded}">${t("Watching")}</span>
    </div>
  `;
}

/** @param {import("../types/frames.js").Replay} replay */
const describeReplay = ({ participant, steps, interventions, answers }) =>
  clauses([
    participant,
    t("{steps:event|events}", { steps }),
    t("{interventions:intervention|interventions}", { interventions }),
    answers && t("{answers:answer|answers}", { answers }),
  ]);

/** Return the edition of an old run, the result of a replay, and the session. @param {ViewModel} vm */
function drawStatus(vm) {
  const { own, newest } = vm.edition;
  const why = t(
    "An earlier version saved this run. It keeps the rules of that version; new runs use edition {newest}.",
    { newest },
  );
  const edition = own !== newest &&
    html`<span class="chip" title="${why}">${t("Edition {edition}", { edition: own })}</span>`;
  const verified = vm.replay?.verified && html`
    <span class="chip ok" title="${describeReplay(vm.replay)}">${mark("check")}<span>${t(
      "Replay verified",
    )}</span></span>
  `;
  return html`${edition}${verified}${drawSession(vm)}`;
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 */
export function createTop(root, send) {
  const trail = /** @type {HTMLElement} */ (root.querySelector(".crumbs"));
  const brand = root.querySelector("a.brand");
  const language = root.querySelector(".language");
  const setupButton = tool("dials", t("Set up"), () => send({ type: "side", side: "setup" }));
  const rulesButton = tool("shield", t("Break a rule"), () => send({ type: "side", side: "rules" }));
  const exportButton = tool("export", t("Save or share"), () => popup.toggle());
  const viewButton = tool("eye", t("View"), () => viewMenu.toggle());
  const helpButton = tool("help", t("Help"), () => send({ type: "help" }));
  for (const button of [exportButton, viewButton]) {
    Object.assign(button, { ariaHasPopup: "menu", ariaExpanded: "false" });
  }
  const tools = el("div", { class: "tools" }, setupButton, rulesButton, exportButton, viewButton, helpButton, language);
  root.append(tools);

  const popup = createPopup(exportButton, "exportm");
  const viewMenu = createViewMenu(viewButton, send, () => last);

  /** Create the item that unfolds the formats for other programs in its place. @param {() => HTMLElement[]} items */
  function more(items) {
    const unfold = () => {
      const shown = items();
      node.replaceWith(...shown);
      shown[0].focus();
    };
    const node = el("li", { role: "menuitem", tabindex: -1, on: { click: unfold } });
    node.append(icon("dots"), el("span", {}, t("More formats…")));
    return node;
  }

  /** @param {number} steps @param {boolean} offline @param {boolean} played */
  function fillExport(steps, offline, played) {
    /** @param {string} name @param {string} says @param {string} ending @param {import("../types/view.js").Action} action */
    const entry = (name, says, ending, action) => {
      const does = () => {
        popup.close();
        send(action);
      };
      const item = el("li", { role: "menuitem", tabindex: -1, on: { click: does } });
      item.append(icon(name), el("span", {}, says), el("span", { class: "faint mono" }, ending));
      return item;
    };
    const entries = (/** @type {readonly FileFormat[]} */ formats) =>
      formats.map((format) => entry("download", FORMAT_NAMES[format], ENDINGS[format], { type: "export", format }));
    const items = [
      ...entries(played ? OF_PROGRAMS : offline ? FROM_OFFLINE : SAVED),
      ...(offline ? [] : [
        entry("copy", t("Copy as script"), "", { type: "copy_script" }),
        entry("link", t("Copy a link to this moment"), "", { type: "copy_link" }),
      ]),
      ...(offline || played ? [] : [entry("cast", t("Embed in a page or slides…"), "", { type: "embed" })]),
    ];
    const head = el(
      "p",
      { class: "menu-h" },
      el("b", {}, t("Save or share")),
      el("span", { class: "faint" }, t("{n:step|steps}", { n: steps })),
    );
    const lists = [
      el("ul", { role: "none" }, ...items),
      offline || played
        ? null
        : el("ul", { role: "group", "aria-label": t("For other programs") }, more(() => entries(FOR_TOOLS))),
    ];
    popup.fill(t("Save or share"), head, ...lists.filter((list) => list !== null));
  }
  popup.onopen = () => fillExport(last?.edge.position ?? 0, Boolean(last?.recorded), Boolean(last?.played));
  /** @type {ViewModel|null} */
  let last = null;

  return {
    /** @param {ViewModel} vm */
    update(vm) {
      // The page arrives with a placeholder for the breadcrumbs.
      if (!last) trail.replaceChildren();
      last = vm;
      const parts = crumbs(vm);
      render(parts.map((crumb, at) => drawCrumb(crumb, at === parts.length - 1)), trail);
      render(drawStatus(vm), root, { renderBefore: tools });
      if (vm.inClass?.parents && brand) setAttribute(brand, "href", vm.inClass.parents[0].href);
      const title = `${parts.at(-1)?.title} | Orbital Raft`;
      if (document.title !== title) document.title = title;
      setHidden(exportButton, Boolean(vm.recorded?.imported || (vm.shown && !vm.shown.has("tools"))));
      // Beginners meet the rules together with the inspector, which explains them.
      const hidesRules = Boolean(vm.recorded || vm.projector || (vm.shown && !vm.shown.has("inspector")));
      setHidden(rulesButton, hidesRules);
      setHidden(setupButton, hidesRules || Boolean(vm.lesson || vm.inClass));
    },
  };
}
