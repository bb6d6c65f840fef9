// Opens local scripts, traces, saved work, other implementations' logs and etcd's metrics, by drag and drop or a picker.

/** @import { Send } from "../types/view.js" */

import { enumeration } from "../words/punctuation.js";
import { t } from "../words/translate.js";
import { staticSite } from "../page/base.js";
import { acceptDrops, chooseFiles } from "./file_choice.js";
import { formatSize, MIB, textExceeds } from "./file_size.js";
import { DamagedGzip, decompress, isGzip } from "./gzip.js";
import { lossyTextOf, textOf } from "./text_of_file.js";
import { isPage, openWorkFile } from "./work_file.js";

/** Maximum file sizes that the server accepts. */
const MAX_BYTES = { script: MIB, trace: 3 * MIB, log: 8 * MIB };
/** The limits of the commands that take larger files. */
const MAX_COMMAND_BYTES = { trace: 100 * MIB, log: 64 * MIB };
/** The number of bytes read to detect a file's type. */
const HEAD = 64 * 1024;
const ETCD_METRIC = /^etcd_\w+[ {]|^up 0 \d{13}$/m;
/** The lines of a scrape that the dashboard does not read, which are nearly all. */
const UNREAD_METRIC =
  /^(# (HELP|TYPE) |\w+_bucket|grpc.*\} 0\b(?!\.)|(?!etcd_(server|disk_wal|network|snap|mvcc_db)_|process_start|grpc_server_handl.*"(Put|Txn)")\w+_).*/gm;
/** The maximum size of scrapes before those lines are removed. */
const MAX_SCRAPED_BYTES = 256 * MIB;

/**
 * Detect a file's type. A trace's lines have a `type` field, a script starts with `cluster` or `title`, and
 * anything else is a log.
 * @param {string} head the beginning of a file
 * @param {string} [name]
 * @returns {"script"|"trace"|"log"}
 */
export function kindOf(head, name = "") {
  const first = head.split("\n").map((line) => line.trim()).find((line) => line && !line.startsWith("#")) ?? "";
  if (!first || name.endsWith(".raft") || /^(cluster\b|title\s+")/i.test(first)) return "script";
  if (!first.startsWith("{")) return "log";
  try {
    return "type" in JSON.parse(first) ? "trace" : "log";
  } catch {
    return first.includes('"orbital-raft-trace"') ? "trace" : "log";
  }
}

/**
 * Return why a file is refused, and which command takes a larger one.
 * @param {string} name
 * @param {keyof MAX_BYTES} kind
 */
function tooLarge(name, kind) {
  const size = formatSize(MAX_BYTES[kind]);
  if (kind === "script") return t("{name} is too large. A script can be at most {size}.", { name, size });
  const values = { name, size, most: formatSize(MAX_COMMAND_BYTES[kind]) };
  return kind === "trace"
    ? t("{name} is too large. The limit for a trace is {size} in the lab and {most} with orbital-raft verify.", values)
    : t(
      "{name} is too large. The lab opens up to {size} of uncompressed logs or required metrics, and orbital-raft import handles up to {most} per file.",
      values,
    );
}

/**
 * @param {File} file
 * @param {Send} send
 */
export async function openFile(file, send) {
  if (await isGzip(file)) return openTogether([file], send);
  const head = await lossyTextOf(file.slice(0, HEAD)).catch(() => null);
  if (head === null) {
    return send({
      type: "toast",
      says: t("{name} can't be read. If it's a folder, drop one of its files instead.", { name: file.name }),
    });
  }
  if (isPage(head)) return openPage(file, send);
  if (ETCD_METRIC.test(head)) return openTogether([file], send);
  const kind = kindOf(head, file.name);
  if (kind === "log" && staticSite()) return refuseOnStaticSite(send);
  // A log is uploaded as it is, and the others as UTF-8.
  if (kind === "log" ? file.size > MAX_BYTES.log : await textExceeds(file, MAX_BYTES[kind])) {
    return send({ type: "toast", says: tooLarge(file.name, kind) });
  }
  const failed = (/** @type {string} */ says) => send({ type: "toast", says: `${file.name}: ${says}` });
  if (kind === "log") {
    send({ type: "toast", says: t("Opening {name}", { name: file.name }) });
    return send({ type: "open_log", file, failed });
  }
  const text = await textOf(file).catch(() => null);
  if (text === null) return failed(t("The file isn't UTF-8. Save it as UTF-8 and open it again."));
  send({ type: "toast", says: t("Opening {name}", { name: file.name }) });
  send({ type: "open", wanted: { [kind]: text }, failed });
}

/**
 * Open a student's saved work, or the run in an offline page.
 * @param {File} file
 * @param {Send} send
 */
async function openPage(file, send) {
  const failed = (/** @type {string} */ says) => send({ type: "toast", says: `${file.name}: ${says}` });
  const work = await openWorkFile(file, failed);
  if (!work) return;
  const { run } = work;
  const openRun = run && (() => send({ type: "open", wanted: { trace: run.trace }, failed }));
  // A lesson's page may have work to restore. If this lab doesn't have the lesson, the run still opens.
  if (openRun && !run.hasLesson) openRun();
  else send({ type: "open_work", file: work, failed: openRun ?? failed });
}

/**
 * Open one file of any type, or several as the logs or metrics of one cluster.
 * @param {File[]} files
 * @param {Send} send
 */
export async function openFiles(files, send) {
  return await (files.length < 2 ? files[0] && openFile(files[0], send) : openTogether(files, send));
}

/** @param {Send} send */
function refuseOnStaticSite(send) {
  const says = t("This site opens one script or trace at a time. For logs and etcd's metrics, install Orbital Raft.");
  send({ type: "toast", says });
}

/**
 * Return a file's text. In scrapes, empty the lines that are not needed, which keeps the numbers of the others.
 * @param {Blob} file
 */
async function neededText(file) {
  const text = await textOf(file);
  return ETCD_METRIC.test(text.slice(0, HEAD)) ? text.replace(UNREAD_METRIC, "") : text;
}

/**
 * @param {File[]} files
 * @param {Send} send
 */
async function openTogether(files, send) {
  if (staticSite()) return refuseOnStaticSite(send);
  const name = enumeration(files.map((file) => file.name));
  const refuse = (/** @type {string} */ says) => send({ type: "toast", says });
  const texts = [];
  let room = MAX_SCRAPED_BYTES;
  for (const file of files) {
    try {
      const content = await decompress(file, room);
      room -= content.size;
      if (room < 0) {
        const size = formatSize(MAX_SCRAPED_BYTES);
        return refuse(t("{name} is too large. The lab reads at most {size} of uncompressed text.", { name, size }));
      }
      // The server tells the files apart by these headers, which `tail` also prints.
      texts.push(`==> ${file.name} <==\n${await neededText(content)}\n`);
    } catch (error) {
      return refuse(
        error instanceof DamagedGzip
          ? t("{name} is a truncated or damaged gzip file. Copy or compress it again.", { name: file.name })
          : error instanceof TypeError
          ? `${file.name}: ${t("The file isn't UTF-8. Save it as UTF-8 and open it again.")}`
          : t("{name} can't be read. If it's a folder, drop one of its files instead.", { name: file.name }),
      );
    }
  }
  const file = new File(texts, name);
  if (file.size > MAX_BYTES.log) return refuse(tooLarge(name, "log"));
  send({ type: "toast", says: t("Opening {name}", { name }) });
  send({ type: "open_log", file, failed: refuse });
}

/** @param {Send} send */
export const pickFile = (send) =>
  chooseFiles(".raft,.html,.jsonl,.ndjson,.json,.log,.txt,.prom,.csv,.gz", (files) => openFiles(files, send));

/**
 * Open files that are dropped anywhere on the lab.
 * @param {Send} send
 */
export function listenToDrops(send) {
  const says = staticSite()
    ? t("Drop a Raft script or a trace to open it")
    : t("Drop a Raft script, a trace, logs or etcd's metrics to open them");
  acceptDrops(says, (files) => openFiles(files, send));
}
