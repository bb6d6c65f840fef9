// Entry point for the home page, which lists the user's courses if there are any.

import { ask } from "../../api/client.js";
import { render } from "../../page/html.js";
import { byId } from "../shared/form.js";
import { courseLinks } from "./course_links.js";

const MAX_SHOWN = 4;

const { courses = [] } = await ask("GET", "/courses").catch(() => ({}));
const section = byId("my-courses");
render(courseLinks(courses.slice(0, MAX_SHOWN)), section);
section.hidden = courses.length === 0;
