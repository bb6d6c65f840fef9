// Entry point of the bundle worker.js, which has Pyodide's JavaScript and static/js/site/worker.js.

import { loadPyodide } from "pyodide";
import createPyodideModule from "pyodide/pyodide.asm.mjs";
import lock from "pyodide/pyodide-lock.json";
import { serve } from "site/worker.js";

const lockFileContents = { info: lock.info, packages: {} };
serve((options) => loadPyodide({ ...options, createPyodideModule, lockFileContents }));
