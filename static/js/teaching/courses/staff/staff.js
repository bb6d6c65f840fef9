// The course's owners and assistants, and their invitations.

/** @import { Invitation, Staff } from "../../../generated/people.js" */
/** @import { Context } from "./view.js" */

import { button } from "../../../page/buttons.js";
import { confirmAction, openDialog } from "../../shared/dialog.js";
import { field } from "../../shared/fields.js";
import { changedValues } from "../../shared/form.js";
import { html, repeat } from "../../../page/html.js";
import { STAFF_ROLES } from "../labels.js";
import { t, tc } from "../../../words/translate.js";
import { api, reporting, showPath } from "../page.js";
import { rowTitle } from "../templates.js";
import { courseNote } from "./single_assignment.js";
import { viewHead } from "./view.js";

const RENEWAL_DIALOG = {
  title: t("Replace this link?"),
  text: t("The old link stops working, and every device that used it is signed out."),
  submit: t("New link"),
};

/** @param {Invitation} invitation */
const showInvitation = ({ staff, path }) =>
  showPath(
    t("Personal link for {name}", { name: staff.name }),
    t("Whoever opens it can see and change this course's grades. Send it privately."),
    path,
  );

/**
 * Open the form for a staff member, or for a new one.
 * @param {Context} context
 * @param {Staff} [member]
 */
function edit({ course, refresh }, member) {
  const state = { name: member?.name ?? "", role: member?.role ?? "assistant", login: member?.login ?? "" };
  /** @type {Invitation|null} */
  let invitation = null;
  openDialog(member?.name ?? t("Invite someone"), {
    fields: () => [
      field(tc("person", "Name"), state, "name", { required: true, maxlength: 40 }),
      field(t("Role"), state, "role", {
        choices: STAFF_ROLES,
        hint: t("Assistants teach and grade. Only owners can delete anything or manage staff."),
      }),
      course.sign_on &&
      field(t("Login"), state, "login", {
        maxlength: 200,
        hint: t("Their username in your university's single sign-on system."),
      }),
    ],
    submit: member ? t("Save") : t("Create the invitation"),
    async onSubmit() {
      if (member) await api("PATCH", `/staff/${member.id}`, changedValues(member, state));
      else invitation = await api("POST", "/staff", state);
    },
    onDone: () => refresh().then(() => invitation && showInvitation(invitation)),
  });
}

/** @param {string} name */
const removalDialog = (name) => ({
  title: t("Remove {name} from the staff?", { name }),
  text: t(
    "They lose access immediately, and their login is erased. Their corrections and extensions are kept. Until the course is deleted, their name stays in the record of changes and on the lectures and lessons they created.",
  ),
  submit: t("Remove"),
});

/**
 * @param {Context} context
 * @param {Staff} member
 */
function actions(context, member) {
  const path = `/staff/${member.id}`;
  const subject = member.name;
  const editButton = context.isOwner && button(t("Edit"), () => edit(context, member), { subject });
  if (member.id === context.course.you.id) {
    const showOwn = reporting(async () => showInvitation(await api("GET", "/link")));
    return html`${button(t("My link for another device"), showOwn)}${editButton}`;
  }
  const renew = () => confirmAction(RENEWAL_DIALOG, async () => showInvitation(await api("POST", `${path}/link`)));
  const remove = () => confirmAction(removalDialog(member.name), () => api("DELETE", path), context.refresh);
  return context.isOwner &&
    [button(RENEWAL_DIALOG.submit, renew, { subject }), editButton, button(t("Remove"), remove, { subject })];
}

/** @param {Context} context */
export function staffView(context) {
  const { staff } = context.course;
  const rows = repeat(staff, ({ id }) => id, (member) => {
    const facts = [STAFF_ROLES[member.role], member.login, !member.joined && t("hasn't opened the invitation yet")];
    return html`
      <li class="staff-row">
        ${rowTitle(member.name, facts)}
        <div class="course-actions">${actions(context, member)}</div>
      </li>
    `;
  });
  return html`
    ${viewHead(t("Staff"), context.isOwner && button(t("Invite someone"), () => edit(context), { look: "primary" }))}
    <p class="view-lead">${t("Assistants teach and grade. Only owners can delete anything or manage staff.")}</p>
    ${context.course.is_implicit && courseNote()}
    ${staff.length > 0 && html`<ul class="card course-list">${rows}</ul>`}
  `;
}
