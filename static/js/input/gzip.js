// Decompresses the logs and metrics that are opened as gzip files.

/** Compressed data looks like a header about once in 128 MiB, so more failures in a row mean that it is damaged. */
const MAX_FALSE_HEADERS = 8;

export class DamagedGzip extends Error {}

/** @param {Blob} blob */
export async function isGzip(blob) {
  // A folder cannot be read, which the caller reports.
  const [first, second] = new Uint8Array(await blob.slice(0, 2).arrayBuffer().catch(() => new ArrayBuffer(0)));
  return first === 0x1f && second === 0x8b;
}

/**
 * Return the content of a gzip file, or another file as it is.
 * @param {Blob} blob
 * @param {number} limit the size after which to stop. A larger result is incomplete.
 * @throws {DamagedGzip}
 */
export async function decompress(blob, limit) {
  if (blob.size > limit || !await isGzip(blob)) return blob;
  // `gzip >> FILE` appends a member. DecompressionStream reads only one, and does not say where that has ended.
  const bytes = new Uint8Array(await blob.arrayBuffer());
  const members = [];
  let [start, size, failures] = [0, 0, 0];
  for (const end of possibleEnds(bytes)) {
    const member = await decompressMember(bytes.subarray(start, end), limit - size).catch(() => null);
    if (member) {
      members.push(member);
      [start, size, failures] = [end, size + member.size, 0];
    } else failures += 1;
    if (size > limit || failures > MAX_FALSE_HEADERS) break;
  }
  if (failures > 0) throw new DamagedGzip();
  return new Blob(members);
}

/**
 * Yield each offset after the first at which the bytes look like a member's header, and then the end of the file.
 * @param {Uint8Array} bytes
 */
function* possibleEnds(bytes) {
  for (let at = bytes.indexOf(0x1f, 1); at > 0; at = bytes.indexOf(0x1f, at + 1)) {
    // The method is always 8, and the three highest flags are reserved (RFC 1952, 2.3.1).
    if (bytes[at + 1] === 0x8b && bytes[at + 2] === 8 && bytes[at + 3] < 0x20) yield at;
  }
  yield bytes.length;
}

/**
 * Return the content of exactly one member, or its beginning if that is larger than `limit`.
 * @param {Uint8Array<ArrayBuffer>} bytes
 * @param {number} limit
 */
async function decompressMember(bytes, limit) {
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip")).getReader();
  const chunks = [];
  for (let size = 0; size <= limit;) {
    const { value } = await reader.read();
    if (!value) break;
    chunks.push(value);
    size += value.length;
  }
  await reader.cancel();
  return new Blob(chunks);
}
