// The picture of a lease and its promises, with the drawing of the lessons' figure.

import { leaseBars } from "../../views/pictures/lease_bars.js";

/**
 * @param {Parameters<typeof leaseBars>[0]} picture
 * @returns {import("../types.js").PictureView}
 */
export const drawLeases = (picture) => ({
  servers: picture.clocks.map(({ server }) => server),
  draw: ({ server }) => leaseBars(picture, { control: server }),
});
