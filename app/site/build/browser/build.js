// Run by deno: `build.js LAB SCRIPTS OUT` bundles the scripts, and has Pyodide compile the Python code in LAB.

import { build, stop } from "esbuild";
import { loadPyodide } from "pyodide";

const [lab, scripts, out] = Deno.args;
const common = { bundle: true, minify: true, outdir: out, logLevel: "error" };
await build({ ...common, entryPoints: ["editor.js"], format: "esm" });
await build({
  ...common,
  entryPoints: ["worker.js"],
  alias: { site: scripts },
  external: ["node:*", "ws"],
  // Chromium starts no module worker in a sandboxed frame. Pyodide refuses a classic one only because it could not load its
  // own module there, which this bundle has.
  format: "iife",
  banner: { js: "globalThis.importScripts = undefined;" },
  define: { "import.meta.url": '"file:///"' },
});
await stop();

// Without the columns of each instruction, the bytecode is a megabyte smaller.
const pyodide = await loadPyodide({ env: { PYTHONNODEBUGRANGES: "1" } });
pyodide.mountNodeFS("/orbital", lab);
pyodide.mountNodeFS("/out", out);
await pyodide.runPythonAsync(`
import sys
sys.path.insert(0, "/orbital")
from app.site.build.compiler import use_for_imports
use_for_imports()
from app.site.build.bytecode import main
await main()
`);
// The lab's background tasks would keep deno running.
Deno.exit();
