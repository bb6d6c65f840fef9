// The rules behind a decision, clause by clause.

import { html } from "../../page/html.js";
import { ruleItem } from "./rule_item.js";

/** @import { Verdict } from "../../types/frames.js" */

/**
 * Draw the rules behind a decision in the paper's order, with the values they compared.
 * @param {Verdict[]} all
 * @param {string} heading
 * @param {string} source the reference to the paper
 */
export function decisions(all, heading, source) {
  const verdicts = all.filter((verdict) => verdict.clauses.length > 0);
  if (verdicts.length === 0) return null;
  const rules = Map.groupBy(groupIdentical(verdicts), ({ verdict }) => verdict.title);
  // A rule that was applied to several followers has one heading.
  const lists = [...rules].map(([title, uses]) => {
    const [{ times }] = uses;
    const repeated = uses.length === 1 && times > 1 && html`<span class="faint num">×${times}</span>`;
    const items = uses.flatMap(({ verdict }) => verdict.clauses.map((clause) => ruleItem(clause, verdict)));
    return html`
      ${(rules.size > 1 || uses.length > 1 || repeated) && html`<h4 class="ruleh">${title}${" "}${repeated}</h4>`}
      <ol class="rules">${items}</ol>
    `;
  });
  return html`<h3>${heading}${" "}<span class="faint">${source}</span></h3>${lists}`;
}

/**
 * Group identical decisions, such as one for each of four messages, so that they are shown once.
 * @param {Verdict[]} verdicts
 */
function groupIdentical(verdicts) {
  /** @type {Map<string, {verdict: Verdict, times: number}>} */
  const groups = new Map();
  for (const verdict of verdicts) {
    const key = JSON.stringify([verdict.title, verdict.clauses.map((clause) => [clause.question, clause.says])]);
    const known = groups.get(key);
    if (known) known.times++;
    else groups.set(key, { verdict, times: 1 });
  }
  return [...groups.values()];
}
