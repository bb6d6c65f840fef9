// The lesson panel for a recording without a lesson. It lists the recording's metadata.

/** @import { Send, ViewModel } from "../../types/view.js" */

import { button } from "../../page/buttons.js";
import { at } from "../../page/base.js";
import { shownTimestamp } from "../../words/dates.js";
import { count, seconds } from "../../words/numbers.js";
import { clauses, withSemicolons } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { html } from "../../page/html.js";

/** @import { Imported } from "../../types/view.js" */
/** @import { Recorded } from "../../types/view.js" */

/** @param {Imported} imported */
function describeFindings({ findings, judged, failed }) {
  if (judged.length === 0) return t("Nothing could be checked: the log shows no terms and no entries.");
  // The introduction says what failed. A log can show less than the test saw.
  if (failed && !findings) return "";
  if (!findings && judged.length === 1) return t("The one property that can be checked here holds.");
  if (!findings) return t("All {n} properties that can be checked here hold.", { n: judged.length });
  return t("{findings:finding appears|findings appear} on the Safety tab as the run plays.", { findings });
}

/** @param {Imported} imported */
function describeNodes({ nodes, servers }) {
  const names = Object.entries(nodes);
  const renamed = clauses(names.map(([id, name]) => id !== name && t("{id} is {name}", { id, name })));
  if (servers <= names.length) return renamed;
  return t("{renamed}. {drawn} of {servers} servers are drawn; all are checked.", {
    renamed,
    drawn: names.length,
    servers,
  });
}

/** @param {Recorded["difference"]} difference */
const describeVerification = (difference) =>
  difference
    ? t("No. It differs from its replay at event {position}. The replay is shown up to that point.", {
      position: count(difference.position),
    })
    : t("Yes. It was replayed, and every event matches.");

/**
 * @param {ViewModel} vm
 * @returns {[string, string][]}
 */
function factsOf({ recorded, edge, origin }) {
  if (!recorded) return [];
  const { source, difference, recorded_s, exported_s, steps, engine, imported } = recorded;
  // The lesson that links to a program's recording already describes it.
  if (imported?.program) {
    return [[t("Checked"), describeFindings(imported)], [
      t("Length"),
      t("{seconds} s", { seconds: seconds(edge.time_us) }),
    ]];
  }
  /** @type {(says: string) => [string, string]} */
  const cause = (says) => [t("Problem in the log"), says];
  /** @type {[string, string][]} */
  const of = imported
    ? [
      ...(imported.causes ?? []).map(cause),
      [t("Why nothing more happens"), imported.waits.join(" ")],
      [t("Form"), imported.form],
      [t("Checked"), describeFindings(imported)],
      [t("Servers"), describeNodes(imported)],
      [t("Not read"), withSemicolons(imported.notes ?? [])],
    ]
    : [[t("Verified"), describeVerification(difference)]];
  return [
    [t("Source"), source],
    ...of,
    [t("Recorded"), recorded_s ? shownTimestamp(recorded_s) : ""],
    [t("Exported"), shownTimestamp(exported_s)],
    [t("Events"), count(steps)],
    [t("Length"), t("{seconds} s", { seconds: seconds(edge.time_us - (origin?.time_us ?? 0)) })],
    [t("Engine"), engine],
  ];
}

/**
 * Return the sentences that introduce a recording.
 * @param {ViewModel} vm
 */
function introductionOf({ recorded }) {
  const imported = recorded?.imported;
  if (!imported) {
    return t(
      "A recorded session in one file. Play it, step through it, and ask why anything happened. You can't change it.",
    );
  }
  if (imported.command) {
    return t("{program} ran as real server processes, and this is a recording of them.", { program: imported.command });
  }
  if (!imported.program) {
    return imported.failed
      ? t("This run failed a test. {says} Click an event, and Why compares your program's decision with Figure 2.", {
        says: imported.failed,
      })
      : t(
        "This is another implementation's output, line by line. Nothing was run; the log is checked exactly as written. The Why tab shows the line behind each event.",
      );
  }
  return t(
    "{program} ran these servers, and this is what it did. Press Play on this page and click any event: the Why tab compares what {program} decided with Figure 2.",
    { program: imported.program },
  ) + (imported.findings
    ? ` ${t("The checks follow the paper. Red marks show where this program differs, which may be intentional.")}`
    : "");
}

/** @param {[string, string]} fact */
const drawFact = ([name, says]) =>
  html`
    <div>
      <dt>${name}</dt>
      <dd>${says}</dd>
    </div>
  `;

/**
 * @param {ViewModel} vm
 * @param {Send} send
 */
export function recordingPanel(vm, send) {
  const imported = vm.recorded?.imported;
  const facts = factsOf(vm).filter(([, says]) => says);
  // Lessons open recordings in a new tab, and a tab may only close itself if it has no history.
  const isFromLesson = location.pathname.startsWith(at("/recordings/")) && history.length === 1;
  const help = () => send({ type: "help" });
  const action = isFromLesson
    ? button(t("Back to the lesson"), () => close(), { icon: "chevl" })
    : button(t("Keys"), help, { look: "ghost", icon: "help" });
  return html`
    <div class="lesson-head">
      <span class="eyebrow">${imported && !imported.program ? t("Log") : t("Trace")}</span>
      <h1>${vm.title}</h1>
    </div>
    <div class="lesson-body" tabindex="0">
      <p class="narr">${introductionOf(vm)}</p>
      <dl class="recfacts">${facts.map(drawFact)}</dl>
    </div>
    <div class="lesson-nav">${action}</div>
  `;
}
