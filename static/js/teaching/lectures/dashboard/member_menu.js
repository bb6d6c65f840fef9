// The presenter's menu of actions for one student.

/** @import { Ask, Dash, Student } from "./view_types.js" */

import { t } from "../../../words/translate.js";
import { openMenu } from "../../shared/member_menu.js";

/**
 * @param {HTMLElement} button
 * @param {Student} student
 * @param {Dash} dash
 * @param {Ask} ask
 */
export function openMemberMenu(button, student, dash, ask) {
  const { id, name, control, presents, look, hand } = student;
  const role = presents ? t("Make a student again") : t("Make a presenter");
  const handOver = () => ask({ type: "control", member: control ? null : id });
  openMenu(button, name, [
    look && ["eye", t("View their run"), () => open(look, "_blank", "noopener")],
    look && dash.isPuzzle && !student.earlier &&
    ["play", t("Show their run to the class"), () => ask({ type: "show", member: id })],
    hand && ["check", t("Lower the hand"), () => ask({ type: "hand", member: id })],
    ["transfer", control ? t("Take control back") : t("Hand over control"), handOver],
    ["link", t("Let in on another device"), () => ask({ type: "ticket", member: id })],
    dash.owner &&
    [
      "users",
      role,
      () => ask({ type: "present", member: id, on: !presents }),
      presents ? undefined : t("Press again: presenters get no grade"),
    ],
    [
      "cross",
      t("Remove from the lecture"),
      () => ask({ type: "remove", member: id }),
      t("Press again to remove them and their grade"),
    ],
    !dash.course &&
    ["scissors", t("Delete all their work"), () => ask({ type: "forget", member: id }), t("Press again to delete it")],
  ]);
}
