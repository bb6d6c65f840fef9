// The picture of a puzzle: a summary of its starting situation.

import { drawLogs } from "./logs.js";

/** @type {import("../types.js").DrawPicture} */
export const drawPuzzle = ({ logs }, context) => drawLogs(logs, context);
