// The example that the home page offers. It has logs from Figure 7 of the Raft paper.

import { t, tc } from "../words/translate.js";

/** Return the example's script, in the page's language. */
export function firstExample() {
  const quoted = JSON.stringify;
  const answers = `answers=${quoted(tc("answer", "Yes"))}|${quoted(tc("answer", "No"))}`;
  const note = (/** @type {string} */ says, /** @type {string} */ at, question = "", right = 0) =>
    `note ${quoted(says)} at=${at}${question && ` ask=${quoted(question)} ${answers} right=${right}`}`;
  return `title ${quoted(t("Figure 7: who can win?"))}
cluster S1 S2 S3 S4 S5 timers=manual network=manual fsync=0ms
server S1 term=6 log=1,1,1,4,4,5,5,6,6,6 down
server S2 term=6 log=1,1,1,4,4,5,5,6,6
server S3 term=6 log=1,1,1,4
server S4 term=6 log=1,1,1,4,4,4,4
server S5 term=6 log=1,1,1,2,2,2,3,3,3,3,3
${note(t("The leader S1 has crashed. S5 has the longest log."), "S5:11")}
timeout S5; deliver S5>S3
${note(t("Term 3 is older than term 4, so the length doesn't matter."), "S3:4,S5:11", t("Will S3 vote for S5?"), 2)}
settle; timeout S2; deliver S2>S3; deliver S2>S4; deliver S3>S2; deliver S4>S2
${note(t("S2's last entry is from term 6, so S3 and S4 have voted for it."), "S2:9", t("Can S2 win?"), 1)}
settle
${note(t("S2 has replaced the entries that conflict with its own."), "S5:4..10")}
`;
}
