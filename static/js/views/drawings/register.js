// A register on majorities, which lets two clients book the same pass.

import { t, tc } from "../../words/translate.js";
import { picture, twoMajorities } from "./shapes.js";
import { showStages } from "./stages.js";

/**
 * @param {number[]} writers the client whose name each server has, or 0. Both clients write version 1.
 * @param {string} upper what the first client does
 * @param {string} [lower] what the second client does
 */
function drawRegister(writers, upper, lower) {
  const servers = writers.map((writer) => ({
    lines: [writer ? `c${writer}` : tc("drawing", "free"), t("version {version}", { version: writer ? 1 : 0 })],
    look: [null, "key-a", "key-b"][writer],
  }));
  return picture(
    124,
    twoMajorities(62, servers, { says: upper, look: "key-a" }, lower ? { says: lower, look: "key-b" } : null),
  );
}

/** @param {HTMLElement} root */
export function createRegister(root) {
  const reads = (/** @type {string} */ client) => t("{client} reads: free", { client });
  const asks = (/** @type {string} */ client) => t("{client} sees version 0", { client });
  const writes = (/** @type {string} */ client) => t("{client} writes its name", { client });
  showStages(root, t("Two observers book one pass"), [
    {
      picture: drawRegister([0, 0, 0, 0, 0], reads("c1")),
      says: t("Observer c1 asks a majority and finds that the pass is free."),
    },
    {
      picture: drawRegister([0, 0, 0, 0, 0], reads("c1"), reads("c2")),
      says: t("So does c2. The two majorities share S3, but c1 hasn't written anything yet."),
    },
    {
      picture: drawRegister([0, 0, 0, 0, 0], asks("c1"), asks("c2")),
      says: t(
        "To write, each client first asks a majority for their version numbers. Both see version 0, so both choose 1.",
      ),
    },
    {
      picture: drawRegister([1, 1, 1, 0, 0], writes("c1"), asks("c2")),
      says: t("c1 stores its name on a majority, with version 1. It believes that it has booked the pass."),
    },
    {
      picture: drawRegister([1, 1, 2, 2, 2], writes("c1"), writes("c2")),
      says: t(
        "c2 stores its name with version 1 too, and wins the tiebreak at S3. Neither client has seen any sign of the other.",
      ),
      verdict: t("Every read and write was correct, yet both clients think the pass is theirs."),
      tone: "bad",
    },
  ]);
}
