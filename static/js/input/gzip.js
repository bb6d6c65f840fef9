// Decompresses the logs and metrics that are opened as gzip files.

/** @param {Blob} blob */
export async function isGzip(blob) {
  // A folder cannot be read, which the caller reports.
  const [first, second] = new Uint8Array(await blob.slice(0, 2).arrayBuffer().catch(() => new ArrayBuffer(0)));
  return first === 0x1f && second === 0x8b;
}

/**
 * Return the content of a gzip file, or another file as it is. Throw if it is damaged.
 * @param {Blob} blob
 * @param {number} limit the size after which to stop. A larger result is incomplete.
 */
export async function decompress(blob, limit) {
  if (!await isGzip(blob)) return blob;
  const reader = blob.stream().pipeThrough(new DecompressionStream("gzip")).getReader();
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
