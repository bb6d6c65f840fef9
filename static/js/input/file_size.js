// Checks a file's size before it is sent. The server sees only the request, which has a limit of its own.

import { t } from "../words/translate.js";
import { lossyTextOf } from "./text_of_file.js";

export const [KIB, MIB, MB] = [1024, 1024 * 1024, 1_000_000];

/**
 * Format a limit in the unit in which the manual gives it.
 * @param {number} bytes
 */
export const formatSize = (bytes) =>
  bytes % MIB === 0 ? `${bytes / MIB} MiB` : bytes % KIB === 0 ? `${bytes / KIB} KiB` : `${bytes / MB} MB`;

/** @param {number} limit */
export const largerThan = (limit) => t("The file is larger than {size}.", { size: formatSize(limit) });

/**
 * Return whether a file exceeds a limit even as UTF-8. In UTF-16, it has a mark and two bytes for each character.
 * @param {Blob} file
 * @param {number} limit
 */
export async function textExceeds(file, limit) {
  return file.size > limit && (file.size > 2 * limit + 2 || (await lossyTextOf(file)).length > limit);
}
