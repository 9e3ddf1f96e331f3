/** Reads the key in an `authfile` as boothd does: the first 64 bytes, trimmed only if all are ASCII. A key needs at least 8. */
export function readBoothKey(file: Uint8Array): Uint8Array | undefined {
  let key = file.subarray(0, 64)
  if (key.every(byte => byte < 0x80)) key = key.subarray(key.findIndex(isText), key.findLastIndex(isText) + 1)
  return key.length < 8 ? undefined : key
}

function isText(byte: number): boolean {
  return byte !== 0x20 && (byte < 0x09 || byte > 0x0d)
}
