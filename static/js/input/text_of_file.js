// Decodes text files saved by editors and spreadsheets: UTF-8, or UTF-16 with a byte order mark, as PowerShell writes it.

/** @type {Record<string, string>} */
const MARKS = { "255,254": "utf-16le", "254,255": "utf-16be" };

/**
 * @param {Blob} blob
 * @param {boolean} fatal
 */
async function decode(blob, fatal) {
  const bytes = new Uint8Array(await blob.arrayBuffer());
  return new TextDecoder(MARKS[bytes.subarray(0, 2).join()], { fatal }).decode(bytes);
}

/**
 * Return a file's text.
 * @param {Blob} blob
 * @throws {TypeError} if it has an invalid byte or a zero byte
 */
export async function textOf(blob) {
  const text = await decode(blob, true);
  if (text.includes("\0")) throw new TypeError("not text");
  return text;
}

/**
 * Return a file's text with invalid bytes replaced, to find out what the file is. It must not be stored or sent.
 * @param {Blob} blob
 */
export const lossyTextOf = (blob) => decode(blob, false);
