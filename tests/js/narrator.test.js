// The order in which screen readers hear about events, goals, a lesson's texts and its questions.

import assert from "node:assert/strict";
import { Narrator } from "../../static/js/views/narrator.js";

function listen() {
  /** @type {string[]} */
  const heard = [];
  const region = () => /** @type {any} */ ({
    append: (/** @type {string} */ says) => heard.push(says),
    replaceChildren() {},
    set textContent(/** @type {string} */ says) {
      heard.push(says);
    },
  });
  const narrator = new Narrator(region(), region(), region());
  const base = { state: {}, live: true, edge: { position: 9 }, goals: [], violations: [], connection: {} };
  /**
   * Draw in the lab's order, in which the headline comes last.
   * @param {object} vm
   * @param {string} [headline]
   */
  async function draw(vm, headline) {
    narrator.update(/** @type {any} */ ({ ...base, ...vm }));
    if (headline) narrator.tell(headline);
    await Promise.resolve();
  }
  return { heard, narrator, draw };
}

Deno.test("a goal and a question wait for the event that they are about", async () => {
  const { heard, draw } = listen();
  const goal = { id: "led", title: "A leader", met: false };
  const question = { id: "next", kind: "predict", state: "open", prompt: "What now?", options: [{}] };
  const ahead = { question, goals: [{ ...goal, met: true, met_at_position: 9 }] };
  await draw({ position: 1, goals: [goal] });
  await draw({ position: 5, ...ahead }, "S5 asks for votes.");
  await draw({ position: 9, ...ahead }, "S5 won.");
  await draw({ position: 9, ...ahead });
  assert.deepEqual(heard.slice(0, 2), ["S5 asks for votes.", "S5 won. Goal met: A leader. 1 of 1."]);
  assert.match(heard[2], /What now\?/);
  assert.equal(heard.length, 3);
});

Deno.test("a lesson's conclusion follows the news that still waited for its turn", async () => {
  const { heard, narrator, draw } = listen();
  await draw({ position: 1 }, "S1 crashed.");
  await draw({ position: 2 }, "S2 asks for votes.");
  narrator.read("So S2 leads.", false);
  await draw({ position: 3 }, "S2 won.");
  assert.deepEqual(heard, ["S1 crashed.", "S2 asks for votes. S2 won.", "So S2 leads. "]);
});
