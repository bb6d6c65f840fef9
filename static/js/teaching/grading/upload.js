// Collects the files that the user drops or chooses, and sends them to the server in parts.

/** @import { UploadStatus } from "../../generated/uploads.js" */

import { ApiError, ask } from "../../api/client.js";
import { at } from "../../page/base.js";
import { t } from "../../words/translate.js";

/** @typedef {{path: string, file: File}} ChosenFile */

const PARALLEL_REQUESTS = 4;

/**
 * Return the files of a file input. Those of a folder have their paths.
 * @param {Iterable<File>} files
 * @returns {ChosenFile[]}
 */
export const chosenFiles = (files) => [...files].map((file) => ({ path: file.webkitRelativePath || file.name, file }));

/**
 * Return the dropped files, including those in folders. Call it during the event, because the items expire after it.
 * @param {DataTransfer} transfer
 */
export async function droppedFiles(transfer) {
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  return entries.length > 0 ? (await Promise.all(entries.map(filesIn))).flat() : chosenFiles(transfer.files);
}

/**
 * @param {FileSystemEntry} entry
 * @returns {Promise<ChosenFile[]>}
 */
async function filesIn(entry) {
  if (entry.isFile) {
    const file = await new Promise((resolve, reject) =>
      /** @type {FileSystemFileEntry} */ (entry).file(resolve, () => reject(unreadable(entry.name)))
    );
    return [{ path: entry.fullPath.slice(1), file }];
  }
  const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
  const found = [];
  // Chromium returns at most 100 entries for each call.
  for (;;) {
    /** @type {FileSystemEntry[]} */
    const entries = await new Promise((resolve, reject) =>
      reader.readEntries(resolve, () => reject(unreadable(entry.name)))
    );
    if (entries.length === 0) return found;
    found.push(...(await Promise.all(entries.map(filesIn))).flat());
  }
}

/** @param {string} name */
const unreadable = (name) => new ApiError("unreadable", t("{name} can't be read. Choose it again.", { name }));

/**
 * Tell the server which files will follow. Hidden files, such as those of Git, are left out.
 * @param {ChosenFile[]} chosen
 * @param {number} maxFiles
 * @returns {Promise<{status: UploadStatus, files: File[]}>}
 * @throws {ApiError}
 */
export async function announce(chosen, maxFiles) {
  const visible = chosen.filter(({ path }) => !/(^|\/)\./.test(path));
  if (visible.length === 0) throw new ApiError("empty", t("Your selection doesn't contain any files."));
  if (visible.length > maxFiles) {
    throw new ApiError("too_many", t("Choose at most {count:file|files}.", { count: maxFiles }));
  }
  const status = await ask("POST", "/uploads", { files: visible.map(({ path, file }) => ({ path, size: file.size })) });
  return { status, files: visible.map(({ file }) => file) };
}

/**
 * Send the files that the server has accepted.
 * @param {UploadStatus} status
 * @param {File[]} files
 * @param {number} partBytes
 * @param {(share: number) => void} onProgress
 * @throws {ApiError}
 */
export async function sendFiles({ id, accepted }, files, partBytes, onProgress) {
  const waiting = [...accepted];
  const total = accepted.reduce((sum, number) => sum + files[number].size, 0);
  let sent = 0;
  async function sendWaiting() {
    for (let number; (number = waiting.shift()) !== undefined;) {
      const file = files[number];
      for (let offset = 0; offset < file.size; offset += partBytes) {
        const part = await file.slice(offset, offset + partBytes).arrayBuffer().catch(() => {
          throw unreadable(file.name);
        });
        await sendPart(at(`/api/uploads/${id}/files/${number}?offset=${offset}`), part);
        onProgress((sent += part.byteLength) / total);
      }
    }
  }
  await Promise.all(Array.from({ length: PARALLEL_REQUESTS }, sendWaiting)).finally(() => waiting.length = 0);
}

/**
 * @param {string} address
 * @param {ArrayBuffer} body
 */
async function sendPart(address, body) {
  const headers = { "content-type": "application/octet-stream" };
  const response = await fetch(address, { method: "PUT", body, headers }).catch(() => {
    throw new ApiError("unreachable", t("The server can't be reached. Try again in a moment."));
  });
  if (response.ok) return;
  const { code = "", says } = await response.json().catch(() => ({}));
  throw new ApiError(code, says ?? t("The server answered {status}.", { status: response.status }));
}
