// The widget for one log entry, which is clicked in the picture.

import { html } from "../../page/html.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { choiceInput } from "../../views/answers/option.js";
import { radioFor, selection } from "./option.js";
import { outcomeTag } from "./outcome.js";

/** @typedef {{server: string, index: number}} Entry */

/**
 * @param {{lengths: Record<string, number>}} field
 * @param {import("../types.js").WidgetContext} context
 * @returns {import("../types.js").Widget}
 */
export function drawEntry({ lengths }, context) {
  const servers = Object.keys(lengths).filter((server) => lengths[server] > 0);
  const describe = (/** @type {Entry} */ { server, index }) => t("{server}, index {index}", { server, index });

  /**
   * Move between logs. Browsers treat Up and Down like Left and Right.
   * @param {Entry} from
   */
  const moveVertically = (from) => (/** @type {KeyboardEvent} */ event) => {
    const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (!step) return;
    event.preventDefault();
    const server = servers[servers.indexOf(from.server) + step];
    if (!server) return;
    context.change({ server, index: Math.min(from.index, lengths[server]) });
    [...document.getElementsByName(context.id)].find((input) => input.matches(":checked"))?.focus();
  };

  /**
   * @param {string} server
   * @param {number} index
   * @param {number} term
   */
  function entry(server, index, term) {
    if (index > (lengths[server] ?? 0)) return null;
    const radio = radioFor(context, { server, index }, (other) => other?.server === server && other.index === index);
    const spoken = clauses([describe({ server, index }), t("term {term}", { term })]);
    return html`
      <span class="entry-pick" data-outcome="${radio.outcome}" @keydown="${moveVertically({ server, index })}">
        ${choiceInput({ ...radio, value: `${server}:${index}`, spoken })}${outcomeTag(radio.outcome)}
      </span>
    `;
  }

  const view = selection(context, context.value && describe(context.value), t("No entry is selected."));
  return { view, controls: { entry }, focus: ".entry-pick input" };
}
