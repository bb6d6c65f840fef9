// Text of a recording, in English.

import { count, plural, seconds } from "./en.js";
import * as all from "./en_recording.js";
import { translatable } from "./translate.js";

/** @import { Imported, Recorded } from "../view_types.js" */

const DATE = new Intl.DateTimeFormat("en-US", { dateStyle: "medium", timeStyle: "short" });

/** @param {number} s seconds since 1970 */
const date = (s) => DATE.format(s * 1000);

/** @param {Recorded} recorded */
function state({ difference, imported }) {
  if (imported) return imported.findings ? plural(imported.findings, "finding") : "no findings";
  return difference ? "not verified" : "verified";
}

export const recording = {
  eyebrow: "Recording",
  text: "A recorded session in one file. Play it, step through it, and ask why anything happened. You cannot change it.",
  keys: "Keys",
  line: (/** @type {Recorded} */ recorded) =>
    [recorded.imported ? "Log" : "Recording", recorded.source, state(recorded), date(recorded.exported_s)].filter(Boolean).join(", "),
  isVerified: (/** @type {Recorded} */ recorded) => state(recorded),
  log: "Log",
  logText: "The output of another implementation, line by line. Nothing was executed; the log is taken at its word, and checked. Why shows the line behind each event.",
  failed: (/** @type {string} */ says) => `This run failed a test. ${says} Click an event: Why shows what your program decided beside Figure 2.`,
  played: (/** @type {string} */ program) =>
    `${program} played these servers, and this is what it did. Press Play on this page, and click anything that happens: Why shows what ${program} decided beside Figure 2.`,
  byThePaper: "The checks follow the paper. Red marks show where this program differs, which it may do on purpose.",
  back: "Back to the lesson",
  judged: (/** @type {Imported} */ { findings, judged }) =>
    findings ? `${plural(findings, "finding")}, ${findings > 1 ? "each " : ""}on the Safety tab once the run gets there.` : `All ${judged.length} properties that can be checked here hold.`,
  nodes: (/** @type {Imported} */ { nodes, servers }) => {
    const names = Object.entries(nodes);
    const renamed = names.filter(([id, name]) => id !== name).map(([id, name]) => `${id} is ${name}`).join(", ");
    return servers > names.length ? `${renamed}. ${names.length} of ${servers} servers are drawn; all are checked.` : renamed;
  },
  facts: {
    source: "Source",
    verified: "Verified",
    recorded: "Recorded",
    exported: "Exported",
    steps: "Events",
    length: "Length",
    engine: "Engine",
    waits: "Why nothing more happens",
    form: "Form",
    checked: "Checked",
    nodes: "Servers",
  },
  verified: (/** @type {Recorded["difference"]} */ difference) =>
    difference ? `No. It differs from its replay at event ${count(difference.position)}. You see the replay up to there.` : "Yes. It was replayed, and every event is the same.",
  date,
  length: (/** @type {number} */ us) => `${seconds(us)} s`,
  differs: (/** @type {number} */ position) => `Not verified: the replay differs at event ${count(position)}`,
};

translatable("recording", all);
