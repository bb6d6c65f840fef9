// Entry point of the page of one problem.

import { ask } from "../../course/api.js";
import { at } from "../../page/base.js";
import { openRoom } from "../../room/session.js";
import { mountProblem } from "../problem.js";

const { type } = /** @type {HTMLElement} */ (document.querySelector("main")).dataset;
const problem = await ask("GET", `/practice/${type}${location.search}`);
const { level, seed } = problem;
history.replaceState(null, "", `?${new URLSearchParams({ level, seed })}`);
mountProblem(/** @type {HTMLElement} */ (document.getElementById("problem")), problem, {
  submit: (answers) => ask("POST", `/practice/${type}/answers`, { level, seed, answers }),
  showMe: async ({ script }) => {
    const { room, key } = await openRoom({ script });
    location.assign(at(`/lab#${new URLSearchParams({ room, key })}`));
  },
});
