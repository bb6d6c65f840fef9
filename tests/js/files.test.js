// Detecting and decoding files that are dropped on the lab.

import assert from "node:assert/strict";
import { readText } from "../../static/js/api/client.js";
import { kindOf, openFile, openFiles } from "../../static/js/input/files.js";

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
  assert.match(said[0], /^logs cannot be read/);
});

Deno.test("a script in an unsupported encoding is rejected with a notice", async () => {
  /** @type {import("../../static/js/types/view.js").Action[]} */
  const sent = [];
  const latin = Uint8Array.from("cluster S1\n# Zoë\n", (letter) => letter.charCodeAt(0));
  await openFile(new File([latin], "a.raft"), (action) => void sent.push(action));
  assert.deepEqual(sent, [{
    type: "toast",
    says: "a.raft: The file is not UTF-8. Save it as UTF-8 and open it again.",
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
  await assert.rejects(readText(new Blob([latin])), /This file is not UTF-8/);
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
  assert.match((await upload([new File([bytes.slice(0, -20)], "cut.gz")])).said[0], /^cut.gz cannot be read/);
});

Deno.test("the static site says that it opens neither logs nor metrics", async () => {
  const [scrapes, log] = [new File(["etcd_server_has_leader 1\n"], "m1.prom"), new File(["S1 leads\n"], "a.log")];
  Object.assign(globalThis, { orbitalRaftSite: {} });
  try {
    for (const files of [[scrapes], [scrapes, scrapes], [log]]) {
      const { text, said } = await upload(files);
      assert.equal(text, undefined);
      assert.match(said.join(), /^This site .* For logs and etcd’s metrics, install/);
    }
  } finally {
    Object.assign(globalThis, { orbitalRaftSite: undefined });
  }
});
