// The menu of a client on the stage: its requests, and the items that do what dragging it does.

/** @import { State } from "../generated/state.js" */
/** @import { ViewModel } from "../types/view.js" */
/** @import { Item, Menu } from "./menus.js" */

import { describeReach, placedClients } from "../raft/client_sides.js";
import { groupsOf } from "../raft/links.js";
import { nextValue } from "../raft/outcomes.js";
import { clientMoveScript } from "../raft/partitions.js";
import { t } from "../words/translate.js";
import { isWaiting, requestScript } from "./next_request.js";

/**
 * @param {string} id
 * @param {State} state
 * @returns {Item[]}
 */
function moveItems(id, state) {
  const [sides, reached] = [groupsOf(state), placedClients(state).get(id)];
  if (sides.length === 1) return reached ? [{ icon: "heal", says: t("Heal"), key: "", script: "heal" }] : [];
  const moves = sides.filter((side) => `${side.toSorted()}` !== `${reached}`).map((side) => ({
    icon: "transfer",
    says: t("Move to {id}'s side", { id: side.toSorted()[0] }),
    key: "",
    script: clientMoveScript(state, id, side),
  }));
  const back = { icon: "heal", says: t("Reconnect"), key: "I", script: clientMoveScript(state, id, null) };
  return reached ? [...moves, back] : moves;
}

/**
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 * @returns {Menu}
 */
export function clientMenu(id, vm, state) {
  const [key, reached] = [vm.requestKey, placedClients(state).get(id)];
  const value = nextValue(state, key);
  const why = isWaiting(state, id) ? t("{id} is waiting for an answer", { id }) : undefined;
  /** @param {"put"|"get"} op */
  const sends = (op) => ({ script: `client ${id} ${requestScript({ op }, key, value)}`, why });
  const requests = [
    { icon: "write", says: t("Write {key} = {value}", { key, value }), key: "W", ...sends("put") },
    { icon: "laptop", says: t("Read"), key: "L", ...sends("get") },
  ];
  return { title: id, name: "", note: describeReach(reached), groups: [requests, moveItems(id, state)] };
}
