// The notices about a course's links and its platform's gradebook. Most have a button that resolves them.

/** @import { LinkStatus, PlatformStatus } from "../../../generated/lti.js" */

import { ApiError } from "../../../api/client.js";
import { button } from "../../../page/buttons.js";
import { html, mount } from "../../../page/html.js";
import { list } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { api, draw, reporting } from "../page.js";

const WARNING_TITLES = {
  past_due: (/** @type {string} */ title) => t("“{title}” was already due when it was added", { title }),
  copied: (/** @type {string} */ title) => t("“{title}” was copied from another course", { title }),
  invalid_due: (/** @type {string} */ title) => t("The due date in the link to “{title}” can't be read", { title }),
  no_column: (/** @type {string} */ title) => t("“{title}” has no column in the platform's gradebook", { title }),
};

const WARNING_ADVICE = {
  past_due: t("All work counts as late. If the link comes from an earlier term, change the due date."),
  copied: t("Its due date had passed, so the date was removed. Set a new one."),
  invalid_due: t(
    "The assignment has no due date now. Set one here, or write it in the link as 2027-01-15T23:59+01:00.",
  ),
  no_column: t("Its grades stay on this page."),
};

const MAX_NAMES = 8;

/** @type {Record<string, string>} */
const REFUSAL_ADVICE = {
  rejected: t(
    "The platform rejects the score. The user may not be a student in the course, or the assignment may be closed or out of attempts.",
  ),
  forbidden: t("The platform doesn't let the lab write grades. Ask its administrator to allow that."),
  tool_disabled: t(
    "The lab's developer key is turned off, or the lab isn't installed in this course. Ask the platform's administrator.",
  ),
  unauthorized: t(
    "The platform has refused the lab's credentials for a full day, so the server has stopped trying. Ask the platform's administrator whether the lab is still registered and turned on.",
  ),
  no_column: t(
    "The gradebook has no column for this link, or the course has concluded in Canvas. Make the activity graded and open it once, or reopen the course.",
  ),
  course_concluded: t("The course has concluded in Canvas, so Canvas no longer accepts scores. Reopen it there."),
  unknown_site: t(
    "The gradebook is at an address that isn't registered. Ask this server's operator to add it.",
  ),
  higher_grade: t(
    "The gradebook has a higher grade, which the lab won't overwrite. Clear that grade there to send this score.",
  ),
  restored: t("This work was restored from a backup, so the gradebook may have a newer grade."),
  no_points: t("The work has no points, so the gradebook keeps its current grade."),
  edited_grade: t("The grade was changed manually or excused in the platform. Sending the score again overwrites it."),
  unreadable_grade: t(
    "The platform doesn't let the lab read grades, so a teacher may have changed this one. Check it there, because sending the score overwrites it. To avoid this, ask the platform's administrator to let the lab read results.",
  ),
  not_a_student: t("Canvas doesn't list this user as a student in the course."),
};

const POLL_MS = 5_000;

/**
 * @param {string} title
 * @param {string} text
 * @param {unknown[]} buttons
 */
const notice = (title, text, ...buttons) => html`<div class="lti-notice"><p><b>${title}</b>${text}</p>${buttons}</div>`;

/**
 * @param {string} title
 * @param {string[]} students
 */
function refusalTitle(title, students) {
  const shown = students.length > MAX_NAMES
    ? [...students.slice(0, MAX_NAMES), t("{n} more", { n: students.length - MAX_NAMES })]
    : students;
  return t("“{title}”: not sent to the gradebook for {names}", { title, names: list(shown) });
}

/**
 * @param {LinkStatus} link
 * @param {(label: string, action: string, body?: Record<string, unknown>) => unknown} button
 */
function linkNotices({ title, edited, warnings, retrying, error, refused }, button) {
  const notices = edited
    ? [
      notice(
        t("The link to “{title}” now points to different content", { title }),
        t("Students have already started, so the link still opens the old assignment. If you switch, their work stays on this page, and only the new assignment sends scores."),
        button(t("Switch to the new content"), "replace"),
      ),
    ]
    : [];
  for (const warning of warnings) {
    const fix = warning === "no_column" ? [button(t("Add a column"), "column")] : [];
    notices.push(
      notice(
        WARNING_TITLES[warning](title),
        WARNING_ADVICE[warning],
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
        refusalTitle(title, students),
        REFUSAL_ADVICE[refusal] ?? "",
        button(t("Send again"), "resend", { refusal }),
      ),
    );
  }
  return notices;
}

/**
 * Create the notices, which update themselves.
 * @param {() => Promise<void>} refresh redraws the page after a change
 */
export function platformNotices(refresh) {
  const root = mount(html`<section class="lti-notices" aria-label="${t("Learning platform")}" hidden></section>`);

  /** @param {PlatformStatus} status */
  function show({ links }) {
    const notices = links.flatMap((link) =>
      linkNotices(link, (label, action, body = {}) => {
        const click = reporting(async () => {
          show(await api("POST", `/assignments/${link.assignment}/platform/${action}`, body));
          await refresh();
        });
        return button(label, click, { look: "sm" });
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
