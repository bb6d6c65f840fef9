// Reads the file of a roster or gradebook. The server converts workbooks, HTML, and text in a chosen encoding.

import { ApiError, ask } from "../../api/client.js";
import { base64Of } from "../../input/base64.js";
import { largerThan, MB, MIB, textExceeds } from "../../input/file_size.js";
import { textOf } from "../../input/text_of_file.js";

/**
 * @typedef {object} TableFile
 * @property {string} text
 * @property {string} [encoding] the one that was chosen, if the file is not Unicode
 * @property {Record<string, string>} [readings] some names in each possible encoding
 * @property {Record<string, boolean>} [sheets] whether each sheet was read, if there are several
 * @property {string[]} [sheet_notes]
 */

/** The largest request that the server accepts for a table. */
const MAX_REQUEST_BYTES = 4 * MIB;
/** The limit of a roster, and of any file that is converted, which fits into that request in base64. */
const MAX_BYTES = 3 * MB;
export const TABLE_TYPES = ".csv,.tsv,.txt,.xlsx,.xls,text/csv";

/**
 * @param {Blob} file
 * @param {{encoding?: string, sheets?: string[]}} [options]
 * @param {number} [maxText] the limit for a file that is text already
 * @returns {Promise<TableFile>}
 * @throws {ApiError} with `readings` in its details, if the file needs an encoding
 */
export async function readTableFile(file, options, maxText = MAX_BYTES) {
  const text = await textOf(file).catch(() => null);
  if (text !== null && !text.trimStart().startsWith("<")) {
    if (await textExceeds(file, maxText)) throw new ApiError("too_large", largerThan(maxText));
    return { text };
  }
  if (file.size > MAX_BYTES) throw new ApiError("too_large", largerThan(MAX_BYTES));
  return await ask("POST", "/tables", { content: await base64Of(file), ...options });
}

/**
 * @param {Blob} file
 * @throws {ApiError}
 */
export const readTable = async (file) => (await readTableFile(file, undefined, MAX_REQUEST_BYTES)).text;
