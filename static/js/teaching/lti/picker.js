// The form in which an instructor selects the content of a link. It shows the fields of the chosen kind of assignment.

import { byId, input } from "../shared/form.js";
import { dateIn, zoneName } from "../../words/dates.js";
import { t } from "../../words/translate.js";

const form = /** @type {HTMLFormElement} */ (byId("picker"));
const types = [...byId("types").querySelectorAll("input")];

const kind = () => input("opens").value || "homework";
const selectedTypes = () => types.filter((box) => box.checked).map((box) => box.value);

/**
 * @param {string} name
 * @param {string} value
 */
function setField(name, value) {
  /** @type {HTMLInputElement} */ (form.elements.namedItem(name)).value = value;
}

function update() {
  const shown = [kind(), kind() === "puzzle" && !input("puzzle").value && "own-puzzle"];
  for (const part of form.querySelectorAll("[data-kinds]")) {
    part.toggleAttribute("hidden", !part.getAttribute("data-kinds")?.split(" ").some((each) => shown.includes(each)));
  }
  // A disabled field is neither validated nor submitted.
  for (const field of form.querySelectorAll("input")) field.disabled = field.closest("[hidden]") !== null;
  input("until").required = kind() === "quiz";
  types[0].setCustomValidity(selectedTypes().length > 0 ? "" : byId("types").dataset.missing ?? "");
}

form.addEventListener("change", update);
input("puzzle-file").addEventListener("change", async () => {
  setField("puzzle_file", await input("puzzle-file").files?.[0]?.text() ?? "");
});
form.addEventListener("submit", () => {
  const count = kind() === "quiz" ? `:${input("count").value}` : "";
  setField("exercises", selectedTypes().map((type) => `${type}:${input("level").value}${count}`).join(" "));
  setField("due", input("until").disabled ? "" : String(dateIn(input("until").value) ?? ""));
});
const dueLabel = /** @type {HTMLElement} */ (form.querySelector("label[for=until]"));
dueLabel.textContent = t("{label} ({zone})", { label: dueLabel.textContent, zone: zoneName() });
update();
