// Posts the selection back to the platform.

import { byId } from "../course/form.js";

/** @type {HTMLFormElement} */ (byId("selection")).submit();
