// The export formats of a run. Their titles are in share_menu.js.

/** The file extension of each format. */
export const EXTENSIONS = {
  trace: ".trace.jsonl",
  script: ".raft",
  offline: ".html",
  log: ".jsonl",
  svg: ".svg",
  shiviz: ".log",
  tla: ".zip",
  mermaid: ".mmd",
  perfetto: ".json",
  jsonl: ".jsonl",
};

/**
 * @typedef {keyof typeof EXTENSIONS} FileFormat "offline" is a page with all branches, "log" the log of a
 *   student's program
 */

/** @type {readonly FileFormat[]} */
export const RUN_FORMATS = ["trace", "script", "offline"];
/**
 * The formats that an offline page can export.
 * @type {readonly FileFormat[]}
 */
export const OFFLINE_FORMATS = ["trace", "script"];
/**
 * The formats for a run of a student's program. Traces are excluded, because they replay on the built-in servers.
 * @type {readonly FileFormat[]}
 */
export const PROGRAM_FORMATS = ["script", "log", "offline"];
/**
 * The formats for external tools.
 * @type {readonly FileFormat[]}
 */
export const TOOL_FORMATS = ["svg", "shiviz", "tla", "mermaid", "perfetto", "jsonl"];
