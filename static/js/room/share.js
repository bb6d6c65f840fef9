// Share links. The URL fragment contains a format version, the run's compressed script and the position to show.

/** @typedef {{script: string, edition: number, at: number|null}} Shared */

import { t } from "../words/translate.js";

export const LINK_ERRORS = {
  damaged: t("This link is broken or wasn't copied completely. Ask for the link again."),
  newer: t("This link needs a newer version of Orbital Raft."),
};

const VERSION = 1;
/** Maximum length of a link. Some chat and mail programs truncate longer ones. */
export const MAX_LINK_LENGTH = 8_000;
/** Maximum size of a decompressed script. The server rejects larger ones. */
const MAX_SCRIPT_BYTES = 1_048_576;

/** A link that cannot be opened. `why` is the key of the error message. */
export class BadLink extends Error {
  /** @param {"damaged"|"newer"} why */
  constructor(why) {
    super(why);
    this.why = why;
  }
}

/**
 * Compute the FNV-1a checksum that detects truncated links.
 * @param {string} text
 */
function checksum(text) {
  let sum = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) sum = Math.imul(sum ^ byte, 0x01000193);
  return (sum >>> 0).toString(36);
}

/**
 * @param {Uint8Array<ArrayBuffer>} bytes
 * @param {CompressionStream|DecompressionStream} through
 * @param {number} maxBytes
 */
async function transform(bytes, through, maxBytes) {
  /** @type {Uint8Array[]} */
  const parts = [];
  let length = 0;
  const reader = /** @type {ReadableStream<Uint8Array>} */ (new Blob([bytes]).stream().pipeThrough(through))
    .getReader();
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    length += part.value.length;
    if (length > maxBytes) throw new RangeError("too long");
    parts.push(part.value);
  }
  const whole = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

/**
 * Encode a script as a URL fragment, such as "#edition=2&open=1.1b3k2a.c3RlcA&at=412".
 * @param {string} script
 * @param {number} edition the edition of the run's rules; links without one use edition 1
 * @param {number|null} at the position to be shown, null for the end
 */
export async function fragmentOf(script, edition, at) {
  const small = await transform(new TextEncoder().encode(script), new CompressionStream("deflate-raw"), Infinity);
  const text = btoa(Array.from(small, (byte) => String.fromCharCode(byte)).join("")).replaceAll("+", "-").replaceAll(
    "/",
    "_",
  ).replace(/=+$/, "");
  return `#edition=${edition}&open=${VERSION}.${checksum(script)}.${text}${at === null ? "" : `&at=${at}`}`;
}

/**
 * Decode the run in a URL fragment. Returns null if the fragment is not a share link.
 * @param {string} fragment
 * @returns {Promise<Shared|null>}
 * @throws {BadLink}
 */
export async function decodeShareLink(fragment) {
  const fields = new URLSearchParams(fragment.replace(/^#/, ""));
  const open = fields.get("open");
  if (open === null) return null;
  // Ignore line breaks added by mail programs, and trailing punctuation. The checksum detects truncation.
  const [, version, rest] = /^(\d+)\.(.*)$/.exec(open.replace(/[^\w.-]/g, "")) ?? [];
  if (version === undefined) throw new BadLink("damaged");
  if (Number(version) > VERSION) throw new BadLink("newer");
  const [sum, text = ""] = rest.split(".");
  const script = await decompress(text);
  if (checksum(script) !== sum) throw new BadLink("damaged");
  const at = fields.get("at") ?? "";
  return { script, edition: Number(fields.get("edition") ?? 1), at: /^\d{1,9}$/.test(at) ? Number(at) : null };
}

/**
 * @param {string} text
 * @throws {BadLink}
 */
async function decompress(text) {
  try {
    const small = Uint8Array.from(
      atob(text.replaceAll("-", "+").replaceAll("_", "/")),
      (letter) => letter.charCodeAt(0),
    );
    return new TextDecoder("utf-8", { fatal: true }).decode(
      await transform(small, new DecompressionStream("deflate-raw"), MAX_SCRIPT_BYTES),
    );
  } catch {
    throw new BadLink("damaged");
  }
}
