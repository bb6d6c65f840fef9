// Typed and pasted logs. The rule: they give the logs that were meant or a message, and never other logs.

import assert from "node:assert/strict";
import {
  createRow,
  differingCommands,
  figure7,
  formatLogs,
  parseLogs,
  withoutLast,
} from "../../static/js/views/start_logs/draft.js";

const LOGS = [[1, 1, 2], [1, 1], [1]];

/**
 * Return the reading of a text that must be readable.
 * @param {string} text
 */
function read(text) {
  const reading = parseLogs(text);
  if (reading.error) assert.fail(`${JSON.stringify(reading.error)} for\n${text}`);
  return reading;
}

/** Layouts of `LOGS`. */
const LAYOUTS = [
  "1 1 2\r\n\n1 1\n1",
  "\ufeff1\u00a01\u00a02\r1\u200b 1\r１",
  "• S1: 1 1 2\n• S2: 1 1\n• S3: 1",
  "- 1 1 2\n- 1 1\n- 1",
  "1. S1: 1 1 2\n2. S2: 1 1\n3. S3: 1",
  "1) 1 1 2\n2) 1 1\n3) 1",
  "index 1 2 3 4\nS1: 1 1 2\nS2: 1 1\nS3: 1",
  "    1 2 3\nS1  1 1 2\nS2  1 1\nS3  1",
  "1 2 3 log index\n(a) 1 1 2\n(b) 1 1\n(c) 1",
  "1 2 3 log index\nleader for\nterm 8 1 1 2\n(a) 1 1\n(b) 1\npossible\nfollowers",
  "S1 - leader: 1 1 2 ✓\nS2 - follower 1 1 (2 entries)\nS3.log = [1]",
  "| Server | Role | 1 | 2 | 3 |\n|-|-|-|-|-|\n| S1 | Leader | 1 | 1 | 2 |\n| S2 | | 1 | 1 | |\n| S3 | down | 1 | | |",
  "S3: 1\nS1: 1 1 2\nS2: 1 1",
  "c) 1\nb) 1 1\na) 1 1 2",
  "S0 = [1, 1, 2]\nS1 = [1, 1]\nS2 = [1]",
  "Follower 2: 1\nFollower 1: 1 1\nLeader: 1 1 2",
  "leader 1 1 2\nfollower 1 1\nfollower 1",
  "Server 1 1 1 2\nServer 2 1 1\nServer 3 1",
  "Node A - 1, 1, 2\nNode B - 1, 1\nNode C - 1",
  "S₁: t1 t1 t2\nS₂: T1 T1\nS₃: t=1",
  "S1: term 1, term 1, term 2\nS2: term 1, term 1\nS3: term 1",
  "S1: (1,1) (2,1) (3,2)\nS2: (1,1) (2,1)\nS3: (1,1)",
  "S1: [(1,1), (1,2), (2,3)]\nS2: [(1,1), (1,2)]\nS3: [(1,1)]",
  "S1: 1.1 1.2 2.3\nS2: 1.1 1.2\nS3: 1.1",
  "S1: (1, 1, 2)\nS2: (1, 1)\nS3: (1)",
  "S1: [1][1][2]\nS2: [1][1][ ]\nS3: [1][ ][ ]",
  "S1: 1 -> 1 -> 2\nS2: 1 → 1\nS3: 1",
  "S1: 1:x=3 1:y=1 2:x←4\nS2: 1(x=3) 1(y=1)\nS3: (1, put x 3)",
  "S1 1 1 2\nx←3 y←1 x←4\nS2 1 1\nx=3 y=1\nS3 1\nx←3",
  "S1: 1 1 2; S2: 1 1; S3: 1",
  "S1 1 1 2 S2 1 1 S3 1",
  "[[1,1,2],[1,1],[1]]",
  '{"S1": [1, 1, 2], "S2": [1, 1], "S3": [1]}',
  "S1\n1 1 2\nS2\n1 1\nS3\n1",
  "S1\n1\n1\n2\nS2\n1\n1\nS3\n1",
  "S1:\n index 1 2 3\n term 1 1 2\nS2:\n index 1 2\n term 1 1\nS3:\n index 1\n term 1",
  "The log of S1: 1 1 2.\nS2's log: 1 1\nS3 has the log [1]",
  "| Server | 1 | 2 | 3 |\n|---|:-:|---|---|\n| **S1** | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | 1 | – | – |",
  "| | Index 1 | Index 2 | Index 3 |\n|--|--|--|--|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 |\n| S3 | 1 |",
  "┌──┬─┐\n│S1│1│1│2│\n│S2│1│1│ │\n│S3│1│ │ │\n└──┴─┘",
  "S1 & 1 & 1 & 2 \\\\ \\hline\n$S_2$ & 1 & 1 & \\\\\n$S_{3}$ & 1 & & \\\\",
  "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1\t\nS3\t1\t\t",
  "server,1,2,3\n1,1.0,1.0,2.0\n2,1,1,\n3,1,,",
  'Server,Log\nS1,"1,1,2"\nS2,"1,1"\nS3,1',
  "Server | currentTerm | votedFor | Log\nS1 | 2 | S1 | 1 1 2\nS2 | 2 | S1 | 1, 1\nS3 | 1 | - | [1]",
  "Server Term Log\nS1 2 1 1 2\nS2 2 1 1\nS3 1 1",
  "index\tS1\tS2\tS3\n1\t1\t1\t1\n2\t1\t1\t\n3\t2\t\t",
  "Question 3 (10 points)\n6.824 Spring 2020\nConsider these 3 logs:\nS1: 1 1 2\nS2: 1 1\nS3: 1\n(a) Who can win?\nPage 2 of 9",
  "Homework 3\n3 servers, all running\n```text\n1 1 2\n1 1\n1\n```",
  "Logs:\nAlice: 1 1 2\nBob: 1 1\nCarol: 1",
  "索引 1 2 3\n服务器1：1，1，2\n服务器2：1、1\n服务器3：1",
  "S1: 1 1 2   3 entries\nS2: 1 1   2 entries\nS3: 1   1 entry",
  "Leader: 1 1 2\nFollowers:\nF1: 1 1\nF2: 1",
  "甲：1，1，2\n乙：1，1\n丙：1",
];

Deno.test("the layouts of exams, slides, Markdown and spreadsheets are read", () => {
  const wrong = LAYOUTS.filter((text) => JSON.stringify(parseLogs(text).logs) !== JSON.stringify(LOGS));
  assert.deepEqual(
    wrong.map((text) => `${text} => ${JSON.stringify(parseLogs(text).logs ?? parseLogs(text).error)}`),
    [],
  );
});

Deno.test("a row of indices is the header, and no server", () => {
  const { logs, headers } = read("index 1 2 3 4\nS1: 1 1 2\nS2: 1 1 2 2\nS3: 1 1");
  assert.deepEqual([logs, headers], [[[1, 1, 2], [1, 1, 2, 2], [1, 1]], [1]]);
});

Deno.test("headings, points and sums around the logs are skipped", () => {
  const lines = ["Leader", "Followers:", "Leader term: 3", "N = 5", "4. [10 points]", "(d) 2 marks", "Copies 3 2 1"];
  for (const logs of ["S1: 1 1 2\nS2: 1 1\nS3: 1", "A: 1 1 2\nB: 1 1\nC: 1"]) {
    for (const line of lines) {
      for (const text of [`${line}\n${logs}`, `${logs}\n${line}`]) {
        assert.deepEqual([read(text).logs, read(text).skipped.map((each) => each.text)], [LOGS, [line]], text);
      }
    }
  }
});

Deno.test("servers that are listed together have the same log", () => {
  for (const names of ["S1, S2, S4:", "• S1, S2 and S4 =", "S1/S2/S4"]) {
    assert.deepEqual(read(`${names} 1 2\nS3: 1`).logs, [[1, 2], [1, 2], [1], [1, 2]], names);
  }
});

Deno.test("a name or a dash alone is an empty log", () => {
  assert.deepEqual(read("S1: 1\nS2\nS3: -\nS4: []\nS5: (empty)").logs, [[1], [], [], [], []]);
  assert.deepEqual(read("1\n-\n1").logs, [[1], [], [1]]);
});

/** Texts that are wrong or ambiguous, with the kind, line, server and index of their message. */
const REFUSED = {
  "S1 | 1 | 1 | 2 | 2\nS2 | 1 |   | 2 | 2\nS3 | 1 | - | 2": "hole 2 S2 2",
  "S1 | 1 | 1 | 2\nS3 | 1 | - | 2": "hole 2 S3 2",
  "S1\t1\t1\nS2\t\t1": "hole 2 S2 1",
  "S1: [1, , 2]": "hole 1 S1 2",
  "S1: - 1 2": "hole 1 S1 1",
  "S1: 1 1 2 2\nS2: 1   2 2": "hole 2 S2 2",
  "index 1 2 3\nS1    1   2": "hole 2 S1 2",
  "index,1,2\nS1,,1\nS2,,1": "hole 2 S1 1",
  "S1: 1 ... 4": "hole 1 S1 2",
  "S1 | 1 | empty | 2": "word 1 S1 2",
  "S1: 1 (x3) 2": "word 1 S1 2",
  "S1: 1 . 2": "word 1 S1 2",
  "S1: (snapshot up to 5) 3 4": "word 1 S1 1",
  "S1: 1 1\nvotes: 4 3": "unnamed 2  0",
  ["1 ".repeat(600)]: "size 1  0",
  "n/a,1,2\n1,1,3": "unnamed 1  0",
  "S1,1,#REF!,2": "word 1 S1 2",
  "S1: 1 1 ?": "word 1 S1 3",
  "S1: 1 l 2": "word 1 S1 2",
  "S1: 1 2²": "word 1 S1 2",
  "S1: 1-3": "word 1 S1 1",
  "S1: 1\nS2: unknown": "word 2 S2 1",
  "1\n\n1 0": "word 3  2",
  "1 x\n1": "word 1  2",
  "1 1.5": "pair 1  2",
  "S1: 1.1 1.2 2.1": "pair 1 S1 1",
  "S1: 112\nS2: 11": "digits 1 S1 1",
  "S1 | 3 | 1 1 2": "several 1 S1 2",
  "1 1 2; 1 1; 1": "several 1  1",
  "1 2 3 4\n1 1 2\n1 1": "indices 1  0",
  "1 1 1 2\n2 1 1\n3 1": "numbering 1  0",
  "S1: 1 1\n2 2\nS2: 1": "unnamed 2  0",
  "S1: 1\nAnother one holds 1 1 2": "unnamed 2  0",
  "1,1\n,\n1,": "blank 2  0",
  "S1: 1\nServer 1: 2": "twice 2 Server 1 0",
  "index 10 11 12\nS1: 3 3 4": "excerpt 1  0",
  "index 1 2\nS1: 1 1 2": "beyond 2 S1 3",
  "Server | Last index | Last term\nS1 | 2 | 3": "columns 1  0",
  "index S1 S2\n1 1 1\n2 1": "columns 3  0",
  "S1: 1 (up, down)": "conflict 1 S1 0",
  "S1: 1 (voted for S4)": "vote 1 S1 0",
  "A: 1 1\nB: 1\nStored: 2 1": "unnamed 3  0",
  "S1: 1 1\nS2: 1\n(a) 1 2": "unnamed 3  0",
  "S1: 1 1\nS2: 1\nLeader: 1": "unnamed 3  0",
  "1 1 2\n1 1\n\n7": "unnamed 4  0",
  "S1\nS2\n1\n1\n2": "columns 2 S2 0",
  "   10 11 12\nS1: 3 3 4": "excerpt 1  0",
  "5 6 7\n1 1 2\n1 1": "indices 1  0",
  "S1: 1 1 2, T=3": "pair 1 S1 3",
  "S1: 1 2 → 1 3": "pair 1 S1 2",
  "S1: 1*3 2*2": "pair 1 S1 1",
  "S1: {1: 1, 2: 1}": "pair 1 S1 1",
  "index 1 2 4\nS1: 3 3 4": "header 1  0",
  "S1:\nindex 5 6\nterm 1 1\nS2:\nindex 6 7\nterm 1 1": "header 5  0",
  "S1: 2 3 3    2 2 2    2\nS2: 2 5 5 or 2 5 5 or 2 5 5": "cases 1  0",
  "S1: 1 2 or 1 3\nS2: 1": "cases 1  0",
  "S1: [1, 2] vs. [1, 3]": "cases 1  0",
  "S1: 1 2   S1: 1 3\nS2: 1   S2: 1": "cases 1 S1 0",
  "Case 1  Case 2\nS1: 1 1  1 2": "cases 1  0",
  "index 1 2 1 2\nS1: 1 1 1 2": "cases 1  0",
  "S1 [1] 3": "brackets 1 S1 0",
  "S1 3 [1]\nS2 3 [1]": "brackets 1 S1 0",
  "(1,2)": "lone 1  0",
  "S1: (1,2)\nS2: <1, 1>\nS3: -": "lone 1 S1 0",
  "Who can be elected?": "none 1  0",
  ["1 ".repeat(41)]: "long 1  0",
  ["1\n".repeat(10)]: "many 10  0",
};

Deno.test("a hole or an ambiguity gets a message that names the cell", () => {
  const found = Object.keys(REFUSED).map((text) => {
    const { error, logs } = parseLogs(text);
    return [text, error ? `${error.kind} ${error.line} ${error.name} ${error.index}` : JSON.stringify(logs)];
  });
  assert.deepEqual(Object.fromEntries(found), REFUSED);
});

Deno.test("logs that begin above index 1 are renumbered only on request", () => {
  const excerpts = [
    "        20 21 22 23  <- entry no.\n    S1:  2\n    S2:  2  2  5\n    S3:  2  2  6",
    "index,S1,S2,S3\n20,2,2,2\n21,,2,2\n22,,5,6",
    "Server|Role|20|21|22\nS1||2||\nS2||2|2|5\nS3||2|2|6",
    "S1: (20,2)\nS2: (20,2) (21,2) (22,5)\nS3: (20,2) (21,2) (22,6)",
  ];
  for (const text of excerpts) {
    const { kind, word } = parseLogs(text).error ?? {};
    assert.deepEqual([kind, word, parseLogs(text, 0, true).logs], ["excerpt", "20", [[2], [2, 2, 5], [2, 2, 6]]], text);
  }
  const reading = parseLogs("index 2000 2001\nS1: 2 2 (commit 2001)\nS2: 2 (commit 7)", 0, true);
  assert.deepEqual(reading.error ?? reading.rows.map((row) => row.commit), [2, 0]);
});

Deno.test("a question with “or” is not a second case", () => {
  assert.deepEqual(read("S1: 1 1 2\nS2: 1 1\nS3: 1\nIs entry 2 or 3 committed?").logs, LOGS);
});

Deno.test("known remarks take effect", () => {
  for (const first of ["S1 (down): 1 1 2", "S1: 1 1 2 crashed", "S1 | 1 | 1 | 2 | down", "S1: 1 1 2\nS1 is down."]) {
    assert.deepEqual(read(`${first}\nS2: 1 1\nS3: 1`).rows.map((row) => row.up), [false, true, true], first);
  }
  for (const first of ["S1: 1 1 2 (leader)", "Leader (S1): 1 1 2", "S1: 1 1 2 <- leader", "Leader: S1\nS1: 1 1 2"]) {
    assert.deepEqual(read(`${first}\nS2: 1 1\nS3: 1`).rows[0], createRow([1, 1, 2], { leads: true }), first);
  }
  assert.deepEqual(
    read("(a) 1 4\nleader for term 8 1 4 6").rows[0],
    createRow([1, 4, 6], { term: 8, leads: true }),
  );
  const expected = createRow([1, 2], { term: 3, commit: 1, voted_for: "S2" });
  assert.deepEqual(read("A: term=3 votedFor=B commitIndex=1 log=[1,2]\nB: 1").rows[0], expected);
  assert.deepEqual(read("Node\tLog\tTerm\tVote\tCommit\nA\t1 2\t3\tB\t1\nB\t1").rows[0], expected);
});

Deno.test("everything else is listed as skipped", () => {
  const { rows, skipped } = read("Figure 2\nS1: 1 (not down)\nS2: 1 2* old leader\nS3: 1:x=3 # down earlier");
  assert.deepEqual(rows, [createRow([1]), createRow([1, 2]), createRow([1], { commands: ["x=3"] })]);
  const texts = skipped.map(({ line, text }) => `${line} ${text}`);
  assert.deepEqual(texts, ["1 Figure 2", "2 not down", "3 *", "3 old leader", "4 down earlier"]);
});

Deno.test("commands at the same index and term are compared", () => {
  const forms = [
    "S1: (1,A) (1,B) (1,C)\nS2: (1,A) (1,?) (1,C)",
    "S1: <1,1,A> <1,2,B> <1,3,C>\nS2: <1,1,A> <1,2,?> <1,3,C>",
    "S1: 1:A 2:B 3:C\nS2: 1:A 2:? 3:C",
    "S1: 1/A 1/B\nS2: 1 1/?",
    "S1: 1(A) 1(B)\nS2: 1 (A) 1 (?) (down)",
    "S1: (1, put x A) (1, put x B)\nS2: (1, put x A) (1, put x ?)",
    "S1: 1 x←A 1 y←B\nS2: 1:x=A 1:y=?",
    "S1 1 1\nx←A y←B\nS2 1 1\nx = A  y = ?",
    "x←A y←B\nS1 1 1\nx←A y←?\nS2 1 1",
    "S1: 1 1\ncommands: A B\nS2: 1 1\ncommands: A ?",
    "| S1 | 1:A | 1:B |\n| S2 | 1:A | 1:? |",
  ];
  for (const form of forms) {
    const [same, other] = ["B", "X"].map((command) => read(form.replace("?", command)));
    assert.deepEqual([differingCommands(same.rows), same.skipped], [null, []], form);
    assert.deepEqual(differingCommands(other.rows)?.map(({ id, index }) => `${id}:${index}`), ["S1:2", "S2:2"], form);
  }
  const possible = [
    "S1: 1:A 1:B\nS2: 1:A 2:X",
    "S1: 1 1 (slow)\nS2: 1 1 (fast)",
    "S1: 1 1(slow)\nS2: 1 1(fast)",
    "S1: 1(down)\nS2: 1(up)",
    "S1: 1 1 2 lastApplied=3\nS2: 1 1 2 lastApplied=2",
    "S1: 1, 1, x=2\nS2: 1, 1, x=1",
    "S1: 1 1\nnextIndex=3 matchIndex=2\nS2: 1 1\nnextIndex=2 matchIndex=1",
  ];
  for (const text of possible) {
    assert.equal(differingCommands(read(text).rows), null, text);
  }
});

/**
 * Write random logs in a random layout. Some have a hole.
 * @param {(count: number) => number} below draws a number
 */
function generate(below) {
  const pick = /** @type {<T>(options: T[]) => T} */ ((options) => options[below(options.length)]);
  const logs = Array.from({ length: 2 + below(6) }, () => {
    let term = 1;
    return Array.from({ length: below(7) }, () => term += pick([0, 0, 0, 1, 1, 4]));
  });
  const width = Math.max(...logs.map((log) => log.length));
  const name = pick(["S#", "S#:", "s# =", "Server #:", "Node #", "**S#**", "(@)", "@:", ""]);
  // With one entry at most, "(1,5)" is also how a log of two is written, and "term 5" a server's own term.
  const entry = pick(["T", "T", "T", "tT", "T:x=I", ...width > 1 ? ["term T", "(I,T)", "T.I"] : []]);
  const between = pick([" ", "  ", ", ", ",", ";", "\t", " | "]);
  const isGrid = between.trim() !== "" || between === "\t";
  const [bullet, filler] = [between === " | " ? "| " : pick(["", "", "• ", "- ", "  "]), pick(["", "-"])];
  const [down, holed] = [below(2 * logs.length), below(5 * logs.length)];
  const hasHole = logs[holed]?.length > 2;
  const lines = logs.map((log, place) => {
    const cells = log.map((term, at) => entry.replace("T", `${term}`).replace("I", `${at + 1}`));
    if (hasHole && place === holed) cells[1] = isGrid ? filler : "-";
    while (cells.length < (isGrid ? width : 1)) cells.push(cells.length === 0 ? "-" : filler);
    const label = name.replace("#", `${place + 1}`).replace("@", "abcdefg"[place]);
    return bullet + [...label ? [label] : [], ...cells, ...place === down ? ["(down)"] : []].join(between);
  });
  if (name) lines.push(...lines.splice(0, below(lines.length)));
  const indices = Array.from({ length: width }, (_, at) => at + 1);
  if (width > 0 && below(2)) {
    lines.unshift([pick(["index", "Log index:", ...name ? [""] : []]), ...indices].join(between));
  }
  const [title, end] = [pick(["", "Question 4", "Figure 7: logs in term 8", "## Raft"]), pick(["", "Who can win?"])];
  return { text: [title, ...lines, end].join(pick(["\n", "\r\n", "\n\n"])), logs, down, hasHole };
}

Deno.test("generated layouts give the same logs or a message, and a hole always gives a message", () => {
  let seed = 1;
  const below = (/** @type {number} */ count) => (seed = seed * 48271 % 2147483647) % count;
  const whole = [];
  for (let round = 0; round < 2000; round++) {
    const { text, logs, down, hasHole } = generate(below);
    const reading = parseLogs(text);
    if (hasHole) assert.ok(reading.error, text);
    else whole.push(reading);
    if (reading.error) continue;
    const commandsOf = (/** @type {number[]} */ log) =>
      log.length > 0 && text.includes(":x=") && { commands: log.map((_, at) => `x=${at + 1}`) };
    const rows = logs.map((log, place) => createRow(log, { up: place !== down, ...commandsOf(log) }));
    assert.deepEqual(reading.rows, rows, text);
  }
  const share = whole.filter(({ error }) => !error).length / whole.length;
  assert.ok(share > 0.95, `only ${share} of the layouts were read`);
});

Deno.test("formatted rows are read back", () => {
  const stated = createRow([12], { term: 13, voted_for: "S2", commit: 1, up: false });
  for (
    const rows of [[...figure7(), createRow([])], [stated, createRow([], { term: 0 }), createRow([1], { leads: true })]]
  ) {
    assert.deepEqual(read(formatLogs(rows)).rows, rows);
  }
});

Deno.test("a removed server loses its votes", () => {
  assert.equal(withoutLast([createRow([], { voted_for: "S2" }), createRow([])])[0].voted_for, null);
});
