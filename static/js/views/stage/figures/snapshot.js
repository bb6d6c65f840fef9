// A server's snapshot: a block with the last index that it replaces, and its data.

/** @import { Server } from "../../../types/state.js" */
/** @import { Figure } from "../tags.js" */

import { keyed, svg } from "../../../page/html.js";
import { numberRange } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";
import { longestFitting } from "../measure.js";
import { dataWordings } from "../values.js";

/**
 * Return the figure of a server's snapshot, if it has one.
 * @param {Server} server
 * @returns {Figure[]}
 */
export function snapshotFigures({ log: { snapshot: { index } }, snapshot_kv = {} }) {
  if (index === 0) return [];
  const range = numberRange(1, index);
  const titles = [t("snapshot up to {index}", { index }), `${t("snapshot")} ${range}`, range];
  const data = dataWordings(Object.entries(snapshot_kv));
  return [{
    look: "figure",
    wordings: [...data.map((text) => `${titles[0]}: ${text}`), ...titles],
    draw({ fonts: { line: font }, tagWidth: width }, free) {
      const height = (data.length > 0 ? 3.15 : 2) * font;
      if (height > free) return null;
      const block = svg`
        <g class="snapshot">
          <rect class="plate folded" x="4" y="1" width="${width - 8}" height="${font}" rx="5" />
          <rect class="plate" y="4" width="${width}" height="${height - 6}" rx="5" />
          <text class="caption" x="${width / 2}" y="${1.05 * font + 4}">${longestFitting(
            titles,
            width - 6,
            font,
            500,
          )}</text>
          <text class="data" x="${width / 2}" y="${2.2 * font + 4}">${longestFitting(data, width - 6, font, 650)}</text>
        </g>
      `;
      return { width, height, content: keyed(index, block) };
    },
  }];
}
