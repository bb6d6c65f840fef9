// The dashboard's header: the scenario, the broadcast status, and the presenter's actions for the whole class.

/** @import { Ask, Dash, DashView } from "./view_types.js" */

import { button, linkButton } from "../../../page/buttons.js";
import { classes, html, icon, render } from "../../../page/html.js";
import { count } from "../../../words/numbers.js";
import { clauses, list } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { reviewOf, scenarioPageOf } from "../../shared/addresses.js";
import { confirmButton } from "../../shared/confirm_button.js";
import { strip, warning } from "../../shared/templates.js";
import { isFramed } from "../../shared/way_back.js";

/**
 * @param {number} follow
 * @param {number} all
 * @param {number} alone
 * @param {number} away
 */
function describeCounts(follow, all, alone, away) {
  if (all === 0) return t("nobody has joined yet");
  return clauses([
    t("{follow} of {all} see your screen", { follow: count(follow), all: count(all) }),
    alone > 0 && t("{alone:explores|explore} alone", { alone }),
    away > 0 && t("{away} away", { away: count(away) }),
  ]);
}

/** @param {Dash} dash */
function describeAudience({ students, follow }) {
  const many = (/** @type {string} */ place) => students.filter((one) => one.place === place).length;
  if (!follow && students.length > 0) return t("everyone moves on their own");
  return describeCounts(many("following"), students.length, many("exploring"), many("away"));
}

/**
 * Draw the switch that makes the class follow the presenter.
 * @param {Dash} dash
 * @param {Ask} ask
 * @param {unknown} call
 */
function broadcast(dash, ask, call) {
  const on = dash.follow;
  const toggle = () => ask({ type: "follow", on: !on });
  return html`
    <div class="${classes("bcast", on && "on")}" role="group" aria-label="${t("Broadcast")}" ?hidden="${dash.over}">
      <div>
        <b>${on ? t("Follow me is on") : t("Follow me is off")}</b>
        <span>${describeAudience(dash)}</span>
      </div>
      ${dash.students.some(({ place }) => place === "exploring") && call}
      <button
        class="switch"
        type="button"
        role="switch"
        aria-label="${t("Follow me")}"
        aria-checked="${String(on)}"
        @click="${toggle}"
      ><i></i></button>
    </div>
  `;
}

/**
 * Draw a banner for each unusual state of the lecture, such as frozen or locked.
 * @param {Dash} dash
 * @param {Ask} ask
 */
function strips(dash, ask) {
  /**
   * @param {string} label
   * @param {Parameters<Ask>[0]} action
   */
  const undo = (label, action) => button(label, () => ask(action), { look: "sm" });
  const holder = dash.students.find(({ control }) => control);
  if (dash.over) {
    const review = linkButton(t("Review this lecture"), reviewOf(dash.id), { look: "sm" });
    return [strip(t("The lecture is over"), t("Your students can now review it, without anyone's name."), review)];
  }
  return [
    dash.line === "lost" && warning(t("Reconnecting"), t("This is the last known state. Retrying.")),
    dash.refused > 0 &&
    warning(
      t("{n:student|students} couldn't explore alone", { n: dash.refused }),
      t("All the server's rooms were in use. These students can follow you for now and try again once others return to the class."),
    ),
    dash.lowLimits.length > 0 &&
    warning(
      t("This lecture has reached the server's limits"),
      t("Students may be turned away. Ask the server's operator to raise {settings}.", {
        settings: list(dash.lowLimits),
      }),
    ),
    dash.frozen &&
    strip(
      t("Frozen"),
      t("All runs are paused until you resume."),
      undo(t("Resume"), { type: "freeze", on: false }),
    ),
    dash.locked &&
    strip(
      t("Locked"),
      t("Nobody new can join. Members can come back."),
      undo(t("Unlock"), { type: "lock", on: false }),
    ),
    holder &&
    strip(
      t("{name} has control", { name: holder.name }),
      t("The class sees what they do. Take control back at any time."),
      undo(t("Take it back"), { type: "control", member: null }),
    ),
  ].map((banner) => banner || null);
}

/**
 * @param {HTMLElement} root
 * @param {Ask} ask
 * @param {{lab: string, projector: string, grades: string, traces: string}} ways the URLs of its links
 * @returns {DashView}
 */
export function createHead(root, ask, { lab, projector, grades, traces }) {
  const call = confirmButton(t("Bring back"), t("Click again to bring back"), () => ask({ type: "call" }), {
    look: "sm",
    title: t("Brings back everyone who is exploring alone. Their runs are saved."),
  });
  const end = confirmButton(
    t("End the lecture"),
    t("Click again to end it for everybody"),
    () => ask({ type: "end" }),
  );
  const erase = confirmButton(
    t("Delete the lecture"),
    t("Click again to delete it and everything in it"),
    () => ask({ type: "delete" }),
  );

  const move = button(t("Next scenario"), () => ask({ type: "move" }), {
    icon: "nexti",
    title: t("Take the class to another scenario from any lesson"),
    "aria-haspopup": "dialog",
  });
  const freeze = button(t("Freeze"), () => ask({ type: "freeze", on: true }), {
    icon: "pause",
    title: t("Pauses all runs; nobody can act"),
  });
  const lock = button(t("Lock"), () => ask({ type: "lock", on: true }), {
    icon: "lock",
    title: t("Nobody new can join"),
  });
  const whileOpen = [
    linkButton(t("Open the lab"), lab, { look: "primary", icon: "play", target: !isFramed() && "_blank" }),
    move,
    linkButton(t("Open on projector"), projector, { icon: "cast", target: "_blank" }),
  ];
  /**
   * @param {string} label
   * @param {string} href
   * @param {string} [title]
   */
  const download = (label, href, title) =>
    html`<a href="${href}" title="${title}" download>${icon("download")}${label}</a>`;

  return {
    update(dash) {
      const { over, owner, place } = dash;
      const steps = place && scenarioPageOf(place, { class: dash.id });
      // The staff of an ordinary course delete a lecture, and see each student's runs, on the course's page.
      const isAlone = dash.course === null;
      const content = html`
        <header class="cl-h">
          <div>
            <span class="eyebrow">${dash.group}</span>
            <h1>${dash.title}</h1>
          </div>
          ${broadcast(dash, ask, call)}
          <div class="cl-a">
            ${!over && whileOpen}
            ${steps && linkButton(t("Read all steps"), steps, { target: !isFramed() && "_blank" })}
            ${linkButton(t("Grades"), grades)}
            <span class="gap"></span>
            ${!over && !dash.frozen && freeze}
            ${!over && !dash.locked && lock}
            ${owner && (over ? isAlone && erase : end)}
            <div class="cl-save">
              ${download(t("All traces"), traces, t("Signed, with pseudonyms instead of names"))}
              ${isAlone && download(t("Traces with names"), `${traces}?names=1`)}
            </div>
          </div>
        </header>
        <div role="group">${strips(dash, ask)}</div>
      `;
      render(content, root);
    },
  };
}
