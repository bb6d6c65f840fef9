// The notices about a course's links and its platform's gradebook. Most have a button that resolves them.

/** @import { LinkStatus, PlatformStatus } from "../../lti/documents.js" */

import { ApiError } from "../../../api/client.js";
import { el } from "../../../page/elements.js";
import { html } from "../../../page/html.js";
import { platform as words } from "../../../words/en_lti.js";
import { t } from "../../../words/translate.js";
import { api, draw, reporting } from "../page.js";

const POLL_MS = 5_000;

/** @param {string} title @param {string} text @param {unknown[]} buttons */
const notice = (title, text, ...buttons) => html`<div class="lti-notice"><p><b>${title}</b>${text}</p>${buttons}</div>`;

/**
 * @param {LinkStatus} link
 * @param {(label: string, action: string, body?: Record<string, unknown>) => unknown} button
 */
function linkNotices({ title, edited, warnings, retrying, error, refused }, button) {
  const notices = edited
    ? [
      notice(
        t("The link to “{title}” was given other content", { title }),
        t("Students have already started, so it still opens the old assignment. If you switch, their work stays on this page, and only the new assignment sends scores."),
        button(t("Switch to the new content"), "replace"),
      ),
    ]
    : [];
  for (const warning of warnings) {
    const fix = warning === "no_column" ? [button(t("Add a column"), "column")] : [];
    notices.push(
      notice(
        words.warnings[warning](title),
        words.warningAdvice[warning],
        ...fix,
        button(t("Dismiss"), "dismiss", { warning }),
      ),
    );
  }
  if (retrying > 0) {
    notices.push(
      notice(
        t("“{title}”: {n:score has|scores have} not arrived in the platform's gradebook", { n: retrying, title }),
        t("The server keeps trying. The last error: {error}", { error }),
      ),
    );
  }
  for (const { refusal, students } of refused) {
    notices.push(
      notice(
        words.refused(title, students),
        words.refusals[refusal] ?? "",
        button(words.resend, "resend", { refusal }),
      ),
    );
  }
  return notices;
}

/** Create the notices, which update themselves. @param {() => Promise<void>} refresh redraws the page after a change */
export function platformNotices(refresh) {
  const root = el("section", { class: "lti-notices", "aria-label": t("Learning platform"), hidden: true });

  /** @param {PlatformStatus} status */
  function show({ links }) {
    const notices = links.flatMap((link) =>
      linkNotices(link, (label, action, body = {}) => {
        const click = reporting(async () => {
          show(await api("POST", `/assignments/${link.assignment}/platform/${action}`, body));
          await refresh();
        });
        return html`<button class="btn sm" type="button" @click="${click}">${label}</button>`;
      })
    );
    draw(notices, root);
    root.hidden = notices.length === 0;
  }

  async function update() {
    try {
      /** @type {PlatformStatus} */
      const status = await api("GET", "/platform");
      show(status);
      if (!status.platform) return;
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      // The page itself reports that the user is signed out, or that the course is gone.
      if (error.status >= 400 && error.status < 500) return;
    }
    setTimeout(update, POLL_MS);
  }

  void update();
  return root;
}
