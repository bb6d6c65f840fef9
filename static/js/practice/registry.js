// The widgets and pictures of problems, by the `kind` of their Python class.

import { drawAction } from "./fields/action.js";
import { drawChoice } from "./fields/choice.js";
import { drawEntry } from "./fields/entry.js";
import { drawIndex } from "./fields/index.js";
import { drawLine } from "./fields/line.js";
import { drawMoments } from "./fields/moments.js";
import { drawMoves } from "./fields/moves.js";
import { drawNumber } from "./fields/number.js";
import { drawOperation } from "./fields/operation.js";
import { drawPlan } from "./fields/plan.js";
import { drawOrder } from "./fields/order.js";
import { drawReaction } from "./fields/reaction.js";
import { drawServers } from "./fields/servers.js";
import { drawSide } from "./fields/side.js";
import { drawCode } from "./pictures/code.js";
import { drawDashboard } from "./pictures/dashboard.js";
import { drawHistory } from "./pictures/history.js";
import { drawLeases } from "./pictures/leases.js";
import { drawLogs } from "./pictures/logs.js";
import { drawMembers } from "./pictures/members.js";
import { drawPartition } from "./pictures/partition.js";
import { drawPuzzle } from "./pictures/puzzle.js";
import { drawServer } from "./pictures/server.js";
import { drawTable } from "./pictures/table.js";
import { drawWrite } from "./pictures/write.js";
import { drawMetrics } from "./released/metrics.js";

/**
 * To add a widget, write `fields/KIND.js` with a `DrawWidget` function (see types.js; `fields/choice.js` is the
 * shortest), and list it here. It is called at every redraw. Build it from the controls of `views/answers`, which
 * lessons use too, and use `outcomeOf` and `outcomeTag` of `fields/outcome.js` to compare with the solution.
 *
 * A style sheet of its own goes in templates/practice/style_sheets.html. A problem may be as narrow as 280 px on any screen,
 * so use `@container problem` instead of `@media`. tests/browser/practice.py opens a given problem in a browser.
 * @type {Record<string, import("./types.js").DrawWidget>}
 */
export const WIDGETS = {
  action: drawAction,
  choice: drawChoice,
  entry: drawEntry,
  index: drawIndex,
  line: drawLine,
  moments: drawMoments,
  moves: drawMoves,
  number: drawNumber,
  operation: drawOperation,
  plan: drawPlan,
  order: drawOrder,
  reaction: drawReaction,
  rows: drawServers,
  servers: drawServers,
  side: drawSide,
};

/**
 * To add a picture, write `pictures/KIND.js` with a `DrawPicture` function, and list it here. It may draw another
 * picture inside itself. `released` has those that only the problems of earlier releases use.
 * @type {Record<string, import("./types.js").DrawPicture>}
 */
export const PICTURES = {
  code: drawCode,
  dashboard: drawDashboard,
  history: drawHistory,
  leases: drawLeases,
  logs: drawLogs,
  members: drawMembers,
  metrics: drawMetrics,
  partition: drawPartition,
  puzzle: drawPuzzle,
  server: drawServer,
  table: drawTable,
  write: drawWrite,
};
