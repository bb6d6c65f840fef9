// The picture of a lease and its promises, with the drawing of the lessons' figure.

import { drawLeaseBars } from "../../views/pictures/lease_bars.js";

/**
 * @param {Parameters<typeof drawLeaseBars>[0]} picture
 * @returns {import("../types.js").PictureView}
 */
export function drawLeases(picture) {
  const { node, headers } = drawLeaseBars(picture);
  return { node, servers: headers };
}
