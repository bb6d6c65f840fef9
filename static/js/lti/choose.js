// The catalogue inside a learning platform. Converts the due date from the browser's time zone, and hides it for classes.

import { byId, input } from "../course/form.js";
import { dateIn } from "../course/dates.js";

const form = /** @type {HTMLFormElement} */ (byId("choose"));
const due = /** @type {HTMLInputElement} */ (form.elements.namedItem("due"));

function offerDate() {
  const field = input("until").closest(".field");
  if (field instanceof HTMLElement) field.hidden = input("opens").value === "class";
}

input("opens").addEventListener("change", offerDate);
form.addEventListener("submit", () => void (due.value = String(dateIn(input("until").value) || "")));
offerDate();
