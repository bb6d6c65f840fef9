// Detecting and decoding files that are dropped on the lab.

import assert from "node:assert/strict";
import { readText } from "../../static/js/api/client.js";
import { KIB, MB, MIB } from "../../static/js/input/file_size.js";
import { kindOf, openFile, openFiles } from "../../static/js/input/files.js";
import { decompress } from "../../static/js/input/gzip.js";
import { readTable, readTableFile } from "../../static/js/teaching/shared/table_files.js";

Deno.test("scripts, traces and logs are detected by their first line", () => {
  assert.equal(kindOf("cluster S1 S2 S3\nrun 1s\n"), "script");
  assert.equal(kindOf("# a remark\n\ncluster S1\n"), "script");
  assert.equal(kindOf(""), "script");
  assert.equal(kindOf("clutser S1", "mistyped.raft"), "script");
  assert.equal(kindOf('{"created":1,"format":"orbital-raft-trace","type":"header"}\n'), "trace");
  assert.equal(kindOf('{"type":"diary"}\n'), "trace");
  assert.equal(kindOf('{"cluster":["n1","n2"]}\n{"node":"n1"}\n'), "log");
  assert.equal(kindOf('# my log\n{"node":"n1","send":{"type":"RequestVote","to":"n2"}}\n'), "log");
  assert.equal(kindOf("Test (3A): initial election ...\n"), "log");
  assert.equal(kindOf('{"level":"debug","event":{"name":"InitState","nid":"1"}}\n'), "log");
});

Deno.test("a truncated first line is still detected", () => {
  assert.equal(kindOf('{"format":"orbital-raft-trace","script":"clus'), "trace");
  assert.equal(kindOf('{"node":"n1","log":{"from":1,"entr'), "log");
});

Deno.test("an unreadable file, such as a folder, shows a notice", async () => {
  /** @type {string[]} */
  const said = [];
  const arrayBuffer = () => Promise.reject(new DOMException("no", "NotFoundError"));
  const folder = /** @type {File} */ (/** @type {unknown} */ ({
    name: "logs",
    size: 4096,
    slice: () => ({ arrayBuffer }),
    arrayBuffer,
  }));
  await openFile(folder, (action) => void (action.type === "toast" && said.push(action.says)));
  assert.equal(said.length, 1);
  assert.match(said[0], /^logs can't be read/);
});

Deno.test("a script in an unsupported encoding is rejected with a notice", async () => {
  /** @type {import("../../static/js/types/view.js").Action[]} */
  const sent = [];
  const latin = Uint8Array.from("cluster S1\n# Zoë\n", (letter) => letter.charCodeAt(0));
  await openFile(new File([latin], "a.raft"), (action) => void sent.push(action));
  assert.deepEqual(sent, [{
    type: "toast",
    says: "a.raft: The file isn't UTF-8. Save it as UTF-8 and open it again.",
  }]);
});

Deno.test("a UTF-16 script is decoded, and a log is uploaded unchanged", async () => {
  /** @type {import("../../static/js/types/view.js").Action[]} */
  const sent = [];
  /** @param {string} text */
  const utf16 = (text) => new Uint8Array([0xff, 0xfe, ...[...text].flatMap((letter) => [letter.charCodeAt(0), 0])]);
  await openFile(new File([utf16("cluster S1 S2 S3\n")], "a.txt"), (action) => void sent.push(action));
  const log = new File([utf16('{"node":"n1"}\n')], "b.jsonl");
  await openFile(log, (action) => void sent.push(action));
  const opened = sent.filter(({ type }) => type !== "toast");
  assert.deepEqual(opened.map((action) => action.type === "open" && action.wanted), [
    { script: "cluster S1 S2 S3\n" },
    false,
  ]);
  assert.equal(opened[1].type === "open_log" && opened[1].file, log);
});

Deno.test("gradebooks in UTF-8 or UTF-16 are read, and other encodings are rejected", async () => {
  const text = "Student;ID\nZoë;7\n";
  const utf16 = new Uint8Array([0xff, 0xfe, ...[...text].flatMap((letter) => [letter.charCodeAt(0), 0])]);
  assert.equal(await readText(new Blob([utf16])), text);
  assert.equal(await readText(new Blob([text])), text);
  const latin = Uint8Array.from(text, (letter) => letter.charCodeAt(0));
  await assert.rejects(readText(new Blob([latin])), /This file isn't UTF-8/);
});

/**
 * Open files, and return the notices and the text that is uploaded.
 * @param {File[]} files
 */
async function upload(files) {
  /** @type {import("../../static/js/types/view.js").Action[]} */
  const sent = [];
  await openFiles(files, (action) => void sent.push(action));
  const text = await sent.find((action) => action.type === "open_log")?.file.text();
  return { text, said: sent.flatMap((action) => action.type === "toast" ? [action.says] : []) };
}

Deno.test("of several logs, one with an invalid byte is refused by name", async () => {
  const files = [new File(["one\n"], "a.log"), new File([new Uint8Array([0x5a, 0x6f, 0xeb, 0x0a])], "b.log")];
  const said = ["b.log: The file isn't UTF-8. Save it as UTF-8 and open it again."];
  assert.deepEqual(await upload(files), { text: undefined, said });
});

Deno.test("gzipped scrapes are uploaded with their dates and needed metrics, and without the rest", async () => {
  const kept = [
    "Wed Dec 30 10:05:32 UTC 2026",
    "up 0",
    "etcd_mvcc_db_total_size_in_bytes 20480",
    "etcd_server_has_leader 0",
    'grpc_server_handled_total{grpc_code="ResourceExhausted",grpc_method="Put"} 7',
    'grpc_server_handling_seconds_sum{grpc_method="Txn"} 0.25',
  ];
  const unread = [
    "# TYPE go_threads gauge",
    "go_threads 9",
    'etcd_disk_wal_fsync_duration_seconds_bucket{le="1"} 3',
    'grpc_server_handled_total{grpc_code="Aborted",grpc_method="Put"} 0',
    'grpc_server_handled_total{grpc_code="OK",grpc_method="Range"} 5',
  ];
  const packed = new Blob([[...kept, ...unread].join("\n")]).stream().pipeThrough(new CompressionStream("gzip"));
  const bytes = await new Response(packed).arrayBuffer();
  const { text } = await upload([new File([bytes], "m1.prom.gz")]);
  assert.deepEqual(text?.split("\n").filter(Boolean), ["==> m1.prom.gz <==", ...kept]);
  assert.match(
    (await upload([new File([bytes.slice(0, -20)], "cut.gz")])).said[0],
    /^cut.gz is a truncated or damaged gzip file/,
  );
});

Deno.test("the static site says that it opens neither logs nor metrics", async () => {
  const [scrapes, log] = [new File(["etcd_server_has_leader 1\n"], "m1.prom"), new File(["S1 leads\n"], "a.log")];
  Object.assign(globalThis, { orbitalRaftSite: {} });
  try {
    for (const files of [[scrapes], [scrapes, scrapes], [log]]) {
      const { text, said } = await upload(files);
      assert.equal(text, undefined);
      assert.match(said.join(), /^This site .* For logs and etcd's metrics, install/);
    }
  } finally {
    Object.assign(globalThis, { orbitalRaftSite: undefined });
  }
});

/** @param {BlobPart} content */
async function gzip(content) {
  const packed = new Blob([content]).stream().pipeThrough(new CompressionStream("gzip"));
  return new Uint8Array(await new Response(packed).arrayBuffer());
}

/**
 * Return a text of exactly `size` characters, with comments after its first line.
 * @param {string} first
 * @param {number} size
 */
const padded = (first, size) => `${first}\n`.padEnd(size, `${"#".repeat(99)}\n`);

Deno.test("each kind of file opens at its limit, and one more byte is refused with that limit", async () => {
  /** @type {[string, number, string][]} */
  const kinds = [
    ["cluster S1", MIB, "A script can be at most 1 MiB."],
    ['{"type":"header"}', 3 * MIB, "a trace is 3 MiB in the lab and 100 MiB with orbital-raft verify."],
    [
      '{"node":"n1"}',
      8 * MIB,
      "up to 8 MiB of uncompressed logs or required metrics, and orbital-raft import handles up to 64 MiB per file.",
    ],
  ];
  for (const [first, limit, says] of kinds) {
    assert.deepEqual((await upload([new File([padded(first, limit)], "a")])).said, ["Opening a"]);
    for (const size of [limit + 1, 3 * limit + 1]) {
      const [said] = (await upload([new File([padded(first, size)], "a")])).said;
      assert.ok(said.startsWith("a is too large.") && said.endsWith(says), said);
    }
  }
});

Deno.test("a script in UTF-16 may have as many characters as one in UTF-8", async () => {
  const units = Uint16Array.from(`\ufeff${padded("cluster S1", MIB)}`, (letter) => letter.charCodeAt(0));
  assert.deepEqual((await upload([new File([units], "a")])).said, ["Opening a"]);
});

Deno.test("a gzip file is refused with the limit that its content exceeds", async () => {
  const member = await gzip(padded("etcd_server_has_leader 1", 3 * MIB));
  const unpacked = (/** @type {number} */ count) => upload([new File(Array(count).fill(member), "a.gz")]);
  assert.match((await unpacked(3)).said[0], /up to 8 MiB of uncompressed/);
  assert.deepEqual((await unpacked(86)).said, [
    "a.gz is too large. The lab reads at most 256 MiB of uncompressed text.",
  ]);
});

Deno.test("all members of a gzip file are read, also one that contains the bytes of a header", async () => {
  // Random bytes cannot be compressed, so they are stored as they are.
  const noise = crypto.getRandomValues(new Uint8Array(4 * KIB));
  noise.set([0x1f, 0x8b, 8, 0], 2 * KIB);
  const parts = ["first\n", "", noise, "last\n"];
  const file = new Blob(await Promise.all(parts.map(gzip)));
  assert.deepEqual(await (await decompress(file, MIB)).bytes(), await new Blob(parts).bytes());
});

Deno.test("a gzip file that is cut off or damaged anywhere is named as such among several files", async () => {
  const [member, log] = [await gzip("S1 leads\n".repeat(9)), new File(["S2 follows\n"], "b.log")];
  const damaged = member.with(-5, member[member.length - 5] ^ 1);
  const cut = Array.from({ length: member.length - 2 }, (_, at) => member.slice(0, at + 2));
  const contents = [...cut.flatMap((each) => [[each], [member, each]]), [damaged, ...Array(20).fill(member)]];
  for (const parts of contents) {
    assert.deepEqual((await upload([log, new File(parts, "a.gz")])).said, [
      "a.gz is a truncated or damaged gzip file. Copy or compress it again.",
    ]);
  }
});

Deno.test("a file for a form is refused with its own limit before it is sent", async () => {
  const text = (/** @type {number} */ size) => new Blob([padded("Name", size)]);
  await assert.rejects(readText(text(32 * MIB + 1)), /The file is larger than 32 MiB/);
  await assert.rejects(readText(text(512 * KIB + 1), 512 * KIB), /larger than 512 KiB/);
  await assert.rejects(readTableFile(text(3 * MB + 1)), /larger than 3 MB/);
  assert.equal((await readTable(text(3 * MB + 1))).length, 3 * MB + 1);
  await assert.rejects(readTable(text(4 * MIB + 1)), /larger than 4 MiB/);
  await assert.rejects(readTable(new Blob([new Uint8Array(3 * MB + 1)])), /larger than 3 MB/);
});
