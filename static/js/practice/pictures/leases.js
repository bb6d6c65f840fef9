// The picture of a lease and its promises, with the drawing of the lessons' figure.

import { el } from "../../page/elements.js";
import { render } from "../../page/html.js";
import { leaseBars } from "../../views/pictures/lease_bars.js";

/**
 * @param {Parameters<typeof leaseBars>[0]} picture
 * @returns {import("../types.js").PictureView}
 */
export function drawLeases(picture) {
  const node = el("div");
  render(leaseBars(picture), node);
  const headers = /** @type {NodeListOf<HTMLElement>} */ (node.querySelectorAll(".lease-server"));
  return { node, servers: new Map(picture.clocks.map(({ server }, i) => [server, headers[i]])) };
}
