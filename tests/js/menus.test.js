// Context menus: their script lines, and the reasons for disabled items.

import assert from "node:assert/strict";
import { statusOf } from "../../static/js/raft/status.js";
import { clusterMenu } from "../../static/js/input/cluster_menus.js";
import { completions } from "../../static/js/input/completions.js";
import { menuFor } from "../../static/js/input/menus.js";
import { scriptTime } from "../../static/js/input/script_times.js";
import { moveItems } from "../../static/js/input/move_menus.js";
import { Playhead } from "../../static/js/state/playhead.js";
import { Store } from "../../static/js/state/store.js";
import { electionStory } from "./fixtures/cluster_story.js";

/** @import { State } from "../../static/js/generated/state.js" */
/** @import { Selection, ViewModel } from "../../static/js/types/view.js" */

/** @param {State} state */
const model = (
  state,
) => /** @type {ViewModel} */ (/** @type {unknown} */ ({
  state,
  names: { S5: "Troll" },
  client: "c1",
  requestKey: "x",
}));

/** @param {ViewModel} vm */
const seatItems = (vm) => clusterMenu("seat", vm)?.groups.flat() ?? [];

/**
 * @param {State} state
 * @param {Selection} selection
 */
function items(state, selection) {
  const menu = menuFor(selection, model(state));
  assert.ok(menu);
  return new Map(menu.groups.flat().map((item) => [item.key, item]));
}

const { states } = electionStory();
const leading = states[states.length - 1];

Deno.test("a leader can be crashed but has no election timer", () => {
  const menu = items(leading, { kind: "server", id: "S5" });
  assert.equal(menu.get("C")?.script, "crash S5");
  assert.equal(menu.get("E")?.why, "S5 is the leader; it has no election timer");
  assert.equal(menu.get("⇧E")?.why, undefined);
  assert.equal(menu.get("I")?.script, "isolate S5");
});

Deno.test("a crashed server can be restarted or wiped, but not paused", () => {
  const state = structuredClone(leading);
  state.servers.S1.up = false;
  const menu = items(state, { kind: "server", id: "S1" });
  assert.equal(menu.get("R")?.script, "restart S1");
  assert.equal(menu.get("P")?.why, "S1 is down");
  assert.equal(menu.get("⇧C")?.script, "wipe S1");
});

Deno.test("a running server can be forced into a cluster of one, even without a leader", () => {
  const state = structuredClone(leading);
  state.servers.S5.up = false;
  assert.equal(items(state, { kind: "server", id: "S1" }).get("⇧J")?.script, "force S1");
  assert.equal(items(state, { kind: "server", id: "S1" }).get("⇧J")?.why, undefined);
  assert.equal(items(state, { kind: "server", id: "S5" }).get("⇧J")?.why, "S5 is down");
});

Deno.test("rejoining an isolated server heals only its own links", () => {
  const state = structuredClone(leading);
  state.links = state.links.map((link) => (link.from === "S4" || link.to === "S4" ? { ...link, up: false } : link));
  // S1 cannot send to S3 in this story.
  assert.equal(
    items(state, { kind: "server", id: "S4" }).get("I")?.script,
    "heal S1-S4; heal S2-S4; heal S3-S4; heal S4-S5",
  );
});

Deno.test("a link that is cut one way can be cut both ways or only the other way, and healed", () => {
  const menu = items(leading, { kind: "link", id: "S1-S3" });
  assert.equal(menu.get("X")?.script, "cut S1-S3");
  assert.equal(menu.get(">")?.why, "S1 to S3 is already cut");
  assert.equal(menu.get("<")?.script, "cut S3>S1; heal S1>S3");
  assert.equal(menu.get("H")?.script, "heal S1-S3");
});

Deno.test("a link that is cut both ways can be left cut one way, if the step allows cuts", () => {
  const state = structuredClone(leading);
  state.links = state.links.map((link) => (link.from === "S3" && link.to === "S1" ? { ...link, up: false } : link));
  const link = /** @type {const} */ ({ kind: "link", id: "S1-S3" });
  const item = items(state, link).get(">");
  assert.deepEqual([item?.says, item?.script, item?.why], ["Cut only S1 to S3", "heal S3>S1", undefined]);
  const limited = menuFor(link, { ...model(state), gestures: ["partitions"] });
  assert.deepEqual(limited?.groups.flat().map(({ says }) => says), ["Heal"]);
});

Deno.test("a server takes requests from a free client, wherever the client's card offers them", () => {
  const state = { ...leading, clients: /** @type {any} */ ({ c1: { last: "pending", recent: [] } }) };
  /** @param {object} changes */
  const requests = (changes) =>
    menuFor({ kind: "server", id: "S2" }, { ...model(state), ...changes })?.groups.flat()
      .flatMap(({ request, script }) => request ? [script] : []) ?? [];
  assert.deepEqual(requests({ requestKey: "a b" }), [
    'client c2 put "a b" 1 to=S2',
    'client c2 get "a b" to=S2',
    'client c2 get "a b" read=local to=S2',
  ]);
  const limits = [
    { gestures: ["servers"] },
    { verbs: ["client"] },
    { shown: new Set(["stage"]) },
    { layout: { folded: ["clients"] } },
    { recorded: {} },
  ];
  for (const limit of limits) assert.deepEqual(requests(limit), []);
});

Deno.test("healing a slow link restores the cluster's latency", () => {
  const state = structuredClone(leading);
  state.links = state.links.map((
    link,
  ) => (link.from === "S1" && link.to === "S2" ? { ...link, latency: [2_400_000, 2_400_000] } : link));
  const heal = items(state, { kind: "link", id: "S1-S2" }).get("H");
  assert.equal(heal?.script, "heal S1-S2");
});

Deno.test("an action names its message by ID, unless that is the oldest of its type on its link", () => {
  const asked = structuredClone(states[1]);
  const first = asked.messages[0];
  const menu = items(asked, { kind: "message", id: String(first.id) });
  assert.equal(menu.get("D")?.why, undefined);
  assert.equal(menu.get("X")?.script, "drop S5>S1 RequestVote");
  asked.settings = { ...asked.settings, network: "manual" };
  asked.messages = asked.messages.concat({ ...first, id: 99 });
  assert.equal(items(asked, { kind: "message", id: String(first.id) }).get("D")?.script, "deliver S5>S1 RequestVote");
  assert.equal(items(asked, { kind: "message", id: "99" }).get("X")?.script, "drop S5>S1 RequestVote id=99");
  assert.equal(
    items(asked, { kind: "message", id: "99" }).get("W")?.why,
    "Messages that you move by hand can wait as long as you like",
  );
});

Deno.test("a server's card shows the few actions that fit its state", () => {
  const state = structuredClone(leading);
  state.servers.S1.up = false;
  const quick = (/** @type {string} */ id) =>
    menuFor({ kind: "server", id }, model(state))?.quick?.map(({ says }) => says);
  state.servers.S2.last_applied = 0;
  assert.deepEqual(quick("S5"), [
    "Crash",
    "Send heartbeat",
    "Write here",
    "Read here",
    "Cut off",
    "Take a snapshot",
    "Remove this server",
    "Follow S5",
    "As S5 sees it",
  ]);
  assert.deepEqual(quick("S2"), [
    "Crash",
    "Time out now",
    "Write here",
    "Read here",
    "Cut off",
    "Remove this server",
    "Follow S2",
    "As S2 sees it",
  ]);
  assert.deepEqual(quick("S1"), [
    "Restart",
    "Lose disk",
    "Cut off",
    "Remove this server",
    "Follow S1",
    "As S1 sees it",
  ]);
});

Deno.test("a lesson step offers only its kinds of action", () => {
  /** @type {ViewModel} */
  const vm = { ...model(leading), gestures: ["partitions"] };
  assert.deepEqual(menuFor({ kind: "server", id: "S2" }, vm)?.groups.flat().flatMap(({ script }) => script ?? []), [
    "isolate S2",
  ]);
  assert.equal(menuFor({ kind: "link", id: "S1-S2" }, { ...vm, gestures: [] }), null);
});

Deno.test("a missing target has no menu", () => {
  assert.equal(menuFor({ kind: "message", id: "1234" }, model(leading)), null);
  assert.equal(menuFor(null, model(leading)), null);
});

Deno.test("durations are formatted in script syntax", () => {
  const written = [15_000, 200_000, 2_400_000, 10_000_000, 1_500, 600].map(scriptTime);
  assert.deepEqual(written, ["15ms", "200ms", "2.4s", "10s", "1500us", "600us"]);
});

Deno.test("the palette completes a verb first, then whole lines", () => {
  assert.ok(completions("", leading).every(({ line }) => !line.includes(" ") || line.startsWith("heal")));
  assert.deepEqual(completions("cra", leading).map(({ line }) => line).slice(0, 2), ["crash S1", "crash S2"]);
  assert.deepEqual(completions("cut S1", leading)[0], {
    line: "cut S1-S2",
    does: "no messages pass between S1 and S2",
    whole: true,
  });
  assert.ok(completions("des", leading).some(({ line, whole }) => line === "describe" && whole));
  assert.ok(completions("heartbeat ", leading).every(({ line }) => line === "heartbeat S5"));
});

Deno.test("the playhead can use the store as its track", () => {
  const store = new Store();
  const story = electionStory();
  store.addKeyframe("main", story.keyframe, 0);
  store.addSteps("main", story.steps, 3_500_000);
  const head = new Playhead(store);
  head.switchTo("main");
  assert.equal(head.position, story.steps.length);
  assert.equal(head.time_us, 3_500_000);
});

Deno.test("actions that need a running server or leader are disabled while it is paused", () => {
  const state = structuredClone(leading);
  state.servers.S1.paused = true;
  const menu = items(state, { kind: "server", id: "S1" });
  assert.equal(menu.get("E")?.why, "S1 is paused, so it can't do anything");
  assert.equal(menu.get("S")?.why, "S1 is paused, so it can't do anything");
  state.servers.S5.paused = true;
  const others = items(state, { kind: "server", id: "S2" });
  for (const key of ["T", "⇧V"]) assert.equal(others.get(key)?.why, "There is no leader to ask");
  assert.deepEqual(seatItems(model(state)).map(({ why }) => why), Array(3).fill("There is no leader to ask"));
  assert.equal(items(state, { kind: "server", id: "S5" }).get("⇧E")?.why, "S5 is paused, so it can't do anything");
});

Deno.test("joint consensus has a tick box for each server and for new ones, and needs a change", () => {
  const state = structuredClone(leading);
  state.servers.S5.configuration = { voters: ["S1", "S5"], outgoing_voters: [], learners: ["S2"] };
  const list = seatItems(model(state)).at(-1)?.prompt;
  assert.ok(list && "boxes" in list);
  const boxes = (/** @type {string[]} */ ticked) => list.boxes(ticked).map(({ id, note }) => `${id} ${note}`.trim());
  assert.deepEqual(list.ticked, ["S1", "S5"]);
  assert.deepEqual(boxes(list.ticked), ["S1", "S2 learner", "S3", "S4", "S5", "S6 new", "S7 new"]);
  assert.equal(boxes(["S7"]).at(-1), "S8 new");
  assert.equal(boxes(["S9"]).length, 9);
  assert.deepEqual(list.result(["S5", "S7", "S2"]), { script: "reconfigure S2 S5 S7", why: undefined });
  assert.equal(list.result(["S5", "S1"]).why, "These are already the voters");
  assert.equal(list.result([]).why, "A cluster needs at least one voter");
  assert.deepEqual(seatItems({ ...model(state), gestures: ["servers"] }), []);
});

Deno.test("the last voter cannot be removed", () => {
  const state = structuredClone(leading);
  state.servers.S5.configuration = { voters: ["S5"], outgoing_voters: [], learners: [] };
  assert.equal(items(state, { kind: "server", id: "S5" }).get("⇧V")?.why, "S5 is the last voter");
});

Deno.test("a lesson offers no request while its client waits for an answer", () => {
  /** @param {string} last */
  const after = (last) => model({ ...leading, clients: /** @type {any} */ ({ c1: { last, recent: [] } }) });
  for (const move of /** @type {const} */ (["write", "read=local"])) {
    assert.deepEqual([moveItems(move, after("timeout")).length, moveItems(move, after("pending")).length], [1, 0]);
  }
});

Deno.test("the menu of a move calls an empty AppendEntries a heartbeat", () => {
  const [message] = states.flatMap(({ messages }) => messages).filter(({ type }) => type === "AppendEntries");
  const [item] = moveItems("drop", model({ ...leading, messages: [{ ...message, entries: [] }] }));
  assert.match(item.says, /^S5 → S\d Heartbeat, term \d$/);
});

Deno.test("every way of removing a running server offers to shut it down, and does so by default", () => {
  const state = structuredClone(leading);
  state.servers.S1.up = false;
  state.status = { ...statusOf(state), working: ["S2", "S3", "S4", "S5"] };
  const free = (changes = {}, settings = {}) => /** @type {ViewModel} */ ({
    ...model({ ...state, settings: { ...state.settings, ...settings } }),
    role: "control",
    ...changes,
  });
  const scripts = (/** @type {string} */ id, vm = free(), shortcut = "⇧V") => {
    const { script, prompt } = menuFor({ kind: "server", id }, vm)?.groups.flat().find(({ key }) => key === shortcut) ??
      {};
    return prompt && "presets" in prompt ? prompt.presets.map((each) => each.script) : script;
  };
  for (const settings of [{}, { pre_vote: true }, { leader_stickiness: true }, { timers: "manual" }]) {
    assert.deepEqual(scripts("S2", free({}, settings)), ["remove S2 then=shutdown", "remove S2"]);
  }
  assert.deepEqual(scripts("S5"), ["remove S5 then=shutdown", "remove S5"]);
  assert.deepEqual(scripts("S2", free(), "⇧J"), ["force S2 then=shutdown", "force S2"]);
  assert.deepEqual([scripts("S1"), scripts("S2", free({ lesson: {} }))], ["remove S1", "remove S2"]);
  assert.equal(completions("remove S2", state)[0].line, "remove S2 then=shutdown");
  const list = seatItems(free()).at(-1)?.prompt;
  assert.ok(list && "boxes" in list);
  assert.equal(list.result(["S3", "S4", "S5"]).script, "reconfigure S3 S4 S5 then=shutdown");
  const { script, warning } = list.result(["S3", "S4", "S5"], false);
  assert.equal(script, "reconfigure S3 S4 S5");
  assert.match(warning ?? "", /^Nobody tells S2 .* keeps deposing the leader/);
});

Deno.test("without joint consensus, the menu does not name it, and the old voters keep running by default", () => {
  const settings = { ...leading.settings, variant: ["changes_many_at_once"] };
  const item = seatItems({ ...model({ ...leading, settings }), role: "control" }).at(-1);
  assert.ok(item?.prompt && "boxes" in item.prompt);
  assert.doesNotMatch(item.says + item.prompt.title + item.prompt.note, /joint/i);
  const { script, option } = item.prompt.result(["S4", "S5"]);
  assert.deepEqual([script, option?.isOn], ["reconfigure S4 S5", false]);
});
