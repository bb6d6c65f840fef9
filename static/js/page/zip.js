// Writes ZIP archives without compression.

const CRC_TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
  for (let bit = 0; bit < 8; bit++) byte = byte & 1 ? 0xedb88320 ^ (byte >>> 1) : byte >>> 1;
  return byte;
});
/** The format's version 2.0, the flag for names in UTF-8, no compression, and 1980-01-01 at 0:00. */
const FIXED_FIELDS = [20, 0x800, 0, 0, 33];

/** @param {Uint8Array} bytes */
const crc32 = (bytes) => ~bytes.reduce((crc, byte) => CRC_TABLE[(crc ^ byte) & 255] ^ (crc >>> 8), -1);

/** @param {number[]} numbers */
const twoBytes = (...numbers) => numbers.flatMap((number) => [number & 255, (number >>> 8) & 255]);
/** @param {number[]} numbers */
const fourBytes = (...numbers) => numbers.flatMap((number) => twoBytes(number, number >>> 16));

/** @param {File[]} files */
export async function zip(files) {
  const [parts, directory] = /** @type {[BlobPart[], number[]]} */ ([[], []]);
  let offset = 0;
  for (const file of files) {
    const [name, bytes] = [new TextEncoder().encode(file.name), new Uint8Array(await file.arrayBuffer())];
    const fields = [
      ...twoBytes(...FIXED_FIELDS),
      ...fourBytes(crc32(bytes), file.size, file.size),
      ...twoBytes(name.length, 0),
    ];
    const header = Uint8Array.of(...fourBytes(0x04034b50), ...fields, ...name);
    directory.push(
      ...fourBytes(0x02014b50),
      ...twoBytes(20),
      ...fields,
      ...twoBytes(0, 0, 0),
      ...fourBytes(0, offset),
      ...name,
    );
    parts.push(header, bytes);
    offset += header.length + file.size;
  }
  const counts = twoBytes(0, 0, files.length, files.length);
  const end = [...fourBytes(0x06054b50), ...counts, ...fourBytes(directory.length, offset), ...twoBytes(0)];
  return new Blob([...parts, Uint8Array.from([...directory, ...end])], { type: "application/zip" });
}
