// The View menu of the top bar: other ways to look at the same run.

/** @import { Send, Subject, ViewModel } from "../types/view.js" */

import { mayAnnotate } from "../state/view_model.js";
import { html, icon } from "../page/html.js";
import { createPopup } from "../page/popup.js";
import { mayProject } from "../page/projector.js";
import { t } from "../words/translate.js";
import { SUBJECTS } from "./stage/subjects.js";
import { areSuggestionsHidden, hideSuggestions } from "./suggestions/suggestions.js";

/** @typedef {{says: string, isOffered: boolean, isOn?: boolean, key?: string, does: () => void}} Choice */

/**
 * @param {ViewModel} vm
 * @param {Send} send
 * @returns {Choice[]}
 */
function choices(vm, send) {
  const { shown, view, full, projector, theme, lesson, recorded, inAssignment, isMarking } = vm;
  const hasTools = !shown || shown.has("tools");
  return [
    {
      says: t("Full view"),
      isOffered: hasTools && mayProject() && !projector,
      isOn: full,
      does: () => send({ type: "full", on: !full }),
    },
    {
      says: t("Space-time"),
      isOffered: hasTools,
      isOn: view === "spacetime",
      key: "Z",
      does: () => send({ type: "view", view: "other" }),
    },
    {
      says: t("Projector mode"),
      isOffered: mayProject(),
      isOn: projector,
      key: "Shift+P",
      does: () => send({ type: "projector" }),
    },
    { says: t("Dark theme"), isOffered: true, isOn: theme === "dark", does: () => send({ type: "theme" }) },
    {
      says: t("Suggestions"),
      isOffered: !lesson && !recorded && !inAssignment && !vm.puzzle,
      isOn: !areSuggestionsHidden(),
      does: () => hideSuggestions(!areSuggestionsHidden()),
    },
    {
      says: t("Mark things"),
      isOffered: hasTools && mayAnnotate(vm),
      isOn: Boolean(isMarking),
      key: "Shift+M",
      does: () => send({ type: "marking", on: !isMarking }),
    },
    {
      says: t("Add a note"),
      isOffered: hasTools && mayAnnotate(vm),
      key: "Shift+N",
      does: () => send({ type: "add_note" }),
    },
    // Until a lesson has introduced the tools, it has no "Save or share".
    { says: t("Save a picture…"), isOffered: !hasTools && !recorded, does: () => send({ type: "save_picture" }) },
    { says: t("Describe the cluster"), isOffered: true, does: () => send({ type: "describe" }) },
  ];
}

/**
 * @param {ViewModel} vm
 * @param {Send} send
 * @returns {Choice[]}
 */
const pins = ({ pinned = [], recorded }, send) =>
  /** @type {Subject[]} */ (Object.keys(SUBJECTS)).map((subject) => ({
    says: SUBJECTS[subject].label,
    isOffered: !recorded?.imported,
    isOn: pinned.includes(subject),
    does: () => send({ type: "pin", subject, on: !pinned.includes(subject) }),
  }));

/**
 * @param {HTMLElement} button
 * @param {Send} send
 * @param {() => ViewModel|null} current
 */
export function createViewMenu(button, send, current) {
  const popup = createPopup(button, "viewm");

  /** @param {Choice} choice */
  function item({ says, isOn, key, does }) {
    const role = isOn !== undefined && { role: "menuitemcheckbox", "aria-checked": String(isOn) };
    const keycap = key && html`<span class="kbd" aria-hidden="true">${key}</span>`;
    return popup.item(html`${icon("check")}<span>${says}</span>${keycap}`, does, { ...role, "aria-keyshortcuts": key });
  }

  popup.onopen = () => {
    const vm = current();
    const [views, subjects] = [choices, pins].map((list) => vm ? list(vm, send).filter((one) => one.isOffered) : []);
    const title = t("Pin to the stage");
    const group = subjects.length > 0 && html`
      <p class="pins-title" aria-hidden="true">${title}</p>
      <ul class="pins" role="group" aria-label="${title}">${subjects.map(item)}</ul>
    `;
    popup.fill(t("View"), html`<ul role="none">${views.map(item)}</ul>${group}`);
  };
  return popup;
}
