// The fields that describe a course, for creating one and for its settings.

/** @import { Course } from "../shared/documents.js" */

import { dateIn, typedDate } from "../../words/dates.js";
import { IDENTITY_OPTIONS } from "./labels.js";
import { t } from "../../words/translate.js";
import { field, fieldRow, select, textInput } from "./forms.js";

/** @param {Pick<Course, "title"|"ends"|"asks">} course @param {boolean} [mayChangeEnd] */
export function courseFields(course, mayChangeEnd = true) {
  const title = textInput({
    value: course.title,
    required: true,
    maxlength: 80,
    placeholder: t("Distributed Systems, spring term"),
  });
  const ends = textInput({
    type: "date",
    value: typedDate(course.ends).slice(0, 10),
    required: true,
    max: "2999-12-31",
  });
  const asks = select(IDENTITY_OPTIONS, course.asks);
  return {
    nodes: [
      field(t("Title of the course"), title),
      fieldRow(
        mayChangeEnd && field(t("Last day"), ends, t("Grades are kept for a while after it.")),
        field(t("Students identify themselves by"), asks),
      ),
    ],
    /** Take over the settings of a course that is copied. @param {Course} source */
    copy(source) {
      title.value ||= source.title;
      asks.value = source.asks;
    },
    values: () => ({
      title: title.value,
      asks: asks.value,
      ...(mayChangeEnd && { ends: dateIn(`${ends.value}T23:59`) }),
    }),
  };
}
