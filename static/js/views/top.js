// The top bar: breadcrumbs, connection status, and the menus for setting up, sharing and viewing.

/** @import { Recorded, Send, ViewModel } from "../types/view.js" */

import { at } from "../page/base.js";
import { shownTimestamp } from "../words/dates.js";
import { seconds } from "../words/numbers.js";
import { clauses } from "../words/punctuation.js";
import { t } from "../words/translate.js";
import { button } from "../page/buttons.js";
import { createRenderer, guard, html, icon, mount, render } from "../page/html.js";
import { DEFAULT_LESSON_EDITION } from "../raft/editions.js";
import { isInventing } from "../state/view_model.js";
import { createShareMenu } from "./share_menu.js";
import { createViewMenu } from "./view_menu.js";

const OPENS_MENU = { "aria-haspopup": "menu", "aria-expanded": "false" };
const CONNECTION_STATES = { open: t("Connected"), lost: t("Reconnecting"), ended: t("Ended") };

/**
 * Create a button of the top bar. It shows its label, or on a phone its icon.
 * @param {string} name the icon
 * @param {string} label
 * @param {() => void} does
 * @param {Record<string, unknown>} [more] attributes
 */
const tool = (name, label, does, more) =>
  button(html`<span class="lbl">${label}</span>`, does, { look: "ghost tool", icon: name, ...more });

/**
 * Return the breadcrumbs. A class or assignment never links to the catalogue, whose copy of the lesson does not count.
 * @param {ViewModel} vm
 * @returns {{title: string, href?: string}[]}
 */
function crumbs({ lesson, title, inAssignment, recorded, challenge }) {
  const current = { title: challenge ? t("Challenge") : title || lesson?.title || t("Sandbox") };
  if (inAssignment?.parents) return [...inAssignment.parents, current];
  if (!lesson || lesson.title === current.title) return [current];
  return [{ title: lesson.title, href: recorded || inAssignment ? undefined : at("/") }, current];
}

/**
 * Return whether a recording differs from its replay, has findings, or failed a test.
 * @param {Recorded} recorded
 */
function isFlawed({ difference, imported }) {
  return Boolean(difference || imported?.findings || imported?.failed);
}

/**
 * @param {ReturnType<typeof crumbs>[number]} crumb
 * @param {boolean} isCurrent
 */
function drawCrumb({ title, href }, isCurrent) {
  if (isCurrent) return html`<li><span aria-current="page">${title}</span></li>`;
  return html`<li>${href ? html`<a href="${href}">${title}</a>` : title}</li>`;
}

/** @param {Recorded} recorded */
function recordingStatus({ difference, imported }) {
  if (imported?.failed && !imported.findings) return t("failed a test");
  if (imported?.judged.length === 0) return t("nothing checked");
  if (imported) {
    return imported.findings ? t("{findings:finding|findings}", { findings: imported.findings }) : t("no findings");
  }
  return difference ? t("not verified") : t("verified");
}

/**
 * Return the details of the recording on an offline page.
 * @param {Recorded} recorded
 * @param {number} length_us
 */
function drawRecording(recorded, length_us) {
  const { imported, source, recorded_s, exported_s } = recorded;
  // For an imported log, the export date is meaningless, so show the log's duration.
  const when = imported ? t("{seconds} s", { seconds: seconds(length_us) }) : shownTimestamp(recorded_s || exported_s);
  return html`
    <b>${imported && !imported.program ? t("Log") : t("Trace")}</b>
    <span class="rec-of">${source}</span>
    <span class="rec-ok">
      ${isFlawed(recorded) ? icon("alert") : imported?.judged.length !== 0 && icon("check")}
      <span>${recordingStatus(recorded)}</span>
    </span>
    <span class="rec-at faint">${when}</span>
  `;
}

/** @param {Recorded} recorded */
const describeRecording = (recorded) =>
  clauses([
    recorded.imported ? t("Log") : t("Trace"),
    recorded.source,
    recordingStatus(recorded),
    shownTimestamp(recorded.exported_s),
  ]);

/**
 * Return the state of the connection, or the details of the recording.
 * @param {ViewModel} vm
 */
function drawSession({ recorded, connection: { state }, viewers, role, edge, origin }) {
  const connected = state === "open" && viewers > 1
    ? t("{n:viewer|viewers} here", { n: viewers })
    : CONNECTION_STATES[state];
  const length_us = edge.time_us - (origin?.time_us ?? 0);
  const says = recorded ? guard([recorded, length_us], () => drawRecording(recorded, length_us)) : connected;
  // Hide the status when the only viewer is connected and in control.
  return html`
    <div
      class="session"
      role="group"
      aria-label="${recorded ? t("Trace") : t("Connection")}"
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

/** @param {import("../generated/frames.js").Replay} replay */
const describeReplay = ({ participant, steps, interventions, answers }) =>
  clauses([
    participant,
    t("{steps:event|events}", { steps }),
    t("{interventions:intervention|interventions}", { interventions }),
    answers && t("{answers:answer|answers}", { answers }),
  ]);

/**
 * Return the edition of an old run, the result of a replay, and the session.
 * @param {ViewModel} vm
 */
function drawStatus(vm) {
  const { own, newest } = vm.edition;
  const why = t(
    "This run was saved by an earlier version and keeps that version's rules. New runs use edition {newest}.",
    { newest },
  );
  // A lesson that names no edition starts new runs with an earlier one, which needs no notice.
  const edition = own !== newest && own < DEFAULT_LESSON_EDITION &&
    html`<span class="chip" title="${why}">${t("Edition {edition}", { edition: own })}</span>`;
  const verified = vm.replay?.verified && html`
    <span class="chip ok" title="${describeReplay(vm.replay)}">${icon("check")}<span>${t(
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
  const tools = mount(html`<div class="tools"></div>`, root);
  const renderTools = createRenderer(tools);

  /** @param {Partial<ViewModel>} vm */
  function drawTools({ recorded, projector, shown, lesson, puzzle, inAssignment, isComplete }) {
    // Beginners meet the rules together with the inspector, which explains them.
    const hidesRules = Boolean(
      recorded || projector || (shown && !shown.has("inspector")) || isInventing({ lesson, shown }) ||
        (puzzle && !puzzle.moves.includes("variant")),
    );
    const hidesSetup = hidesRules || Boolean(lesson || puzzle || inAssignment);
    // A run may have to be handed in, even if no step of its scenario introduces the tools.
    const hidesSharing = Boolean(recorded?.imported || (shown && !shown.has("tools") && !isComplete));
    renderTools(guard([hidesRules, hidesSetup, hidesSharing], () => [
      tool("dials", t("Set up"), () => send({ type: "side", side: "setup" }), { hidden: hidesSetup }),
      tool("shield", t("Break a rule"), () => send({ type: "side", side: "rules" }), { hidden: hidesRules }),
      tool("export", t("Save or share"), () => shareMenu.toggle(), { ...OPENS_MENU, hidden: hidesSharing }),
      tool("eye", t("View"), () => viewMenu.toggle(), OPENS_MENU),
      tool("help", t("Help"), () => send({ type: "help" })),
      language,
    ]));
  }

  drawTools({});
  const [shareButton, viewButton] = /** @type {NodeListOf<HTMLElement>} */ (tools.querySelectorAll("[aria-haspopup]"));
  const shareMenu = createShareMenu(shareButton, send, () => last);
  const viewMenu = createViewMenu(viewButton, send, () => last);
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
      const home = vm.inAssignment?.parents?.[0].href;
      if (home && brand?.getAttribute("href") !== home) brand?.setAttribute("href", home);
      const title = `${parts.at(-1)?.title} | Orbital Raft`;
      if (document.title !== title) document.title = title;
      drawTools(vm);
    },
  };
}
