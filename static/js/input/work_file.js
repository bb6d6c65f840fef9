// The file with a student's work, which app/lab/offline/saved_work.py writes. An offline page embeds its traces alike.

import { t } from "../words/translate.js";
import { MIB } from "./file_size.js";
import { decompress } from "./gzip.js";
import { lossyTextOf } from "./text_of_file.js";

const RECORDING = /<script type="text\/plain" id="recording">([A-Za-z0-9+/=\s]+)<\/script>/;
const MAX_PAGE_BYTES = 32 * MIB;
const MAX_UNPACKED_BYTES = 128 * MIB;

/** @typedef {{trace: string, hasLesson: boolean}} PageRun the branch that an offline page shows */
/** @typedef {{name: string, traces: string[], attempts?: unknown, notes?: string, run?: PageRun}} WorkFile */

/** @param {string} head the beginning of a file */
export const isPage = (head) => /^\s*<!doctype html/i.test(head);

/**
 * Return the name and the work on a page. A page that is damaged, or not from the lab, has no traces.
 * @param {string} page
 * @returns {Promise<WorkFile>}
 */
export async function readWorkFile(page) {
  const author = new DOMParser().parseFromString(/<meta name="author"[^>]*>/.exec(page)?.[0] ?? "", "text/html");
  const name = author.querySelector("meta")?.content ?? "";
  try {
    const packed = Uint8Array.from(atob(RECORDING.exec(page)?.[1] ?? ""), (letter) => letter.charCodeAt(0));
    const lines = (await (await decompress(new Blob([packed]), MAX_UNPACKED_BYTES)).text()).split("\n");
    const files = lines.filter((line) => line.startsWith('{"type":"file"')).map((line) => JSON.parse(line));
    const traces = files.flatMap(({ format, text }) => format === "trace" ? String(text) : []);
    const welcome = JSON.parse(lines.find((line) => line.startsWith('{"type":"welcome"')) ?? "{}");
    // Saved work has no welcome. If its only trace belongs to no lesson, it is the run of a puzzle.
    const isPuzzle = traces.length === 1 && !JSON.parse(traces[0].split("\n", 1)[0]).lesson;
    const shown = files.find(({ format, branch }) => format === "trace" && (isPuzzle || branch === welcome.branch));
    return {
      name,
      traces,
      ...shown && { run: { trace: String(shown.text), hasLesson: Boolean(welcome.lesson) } },
      attempts: JSON.parse(files.find(({ format }) => format === "attempts")?.text ?? "{}").attempts,
      notes: files.find(({ format }) => format === "notes")?.text,
    };
  } catch {
    return { name, traces: [] };
  }
}

/**
 * Return the work in a file, or else say why it has none.
 * @param {File} file
 * @param {(says: string) => void} failed
 */
export async function openWorkFile(file, failed) {
  // The work itself is in Base64, so it survives an editor's change of encoding. The name may not.
  const work = await readWorkFile(file.size > MAX_PAGE_BYTES ? "" : await lossyTextOf(file).catch(() => ""));
  if (work.traces.length > 0) return work.name.includes("\ufffd") ? { ...work, name: "" } : work;
  failed(t("This file has no saved work, or the saved work is corrupted."));
}

/**
 * Return a file name that says whose work it is and of what, without the characters that Windows forbids.
 * @param {string} name
 * @param {string} lesson the lesson's title
 * @param {{title: string}[]} scenarios
 */
export function workFileName(name, lesson, scenarios) {
  const parts = [name, scenarios.length === 1 ? scenarios[0].title : lesson];
  // Graders ignore a file whose name begins with a dot.
  const cleaned = parts.map((part) => part.replaceAll(/[\\/:*?"<>|\s]+/g, " ").replace(/^[ .]+/, "").trim());
  return `${cleaned.filter(Boolean).join(" - ")}.html`;
}
