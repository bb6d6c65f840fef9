// Posts the selection back to the platform.

import { byId } from "../class/form.js";

/** @type {HTMLFormElement} */ (byId("chosen")).submit();
