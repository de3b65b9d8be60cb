/**
 * Returns the 53-bit `cyrb53` hash of `text` as 11 lower-case letters and digits. It detects accidental corruption but
 * not tampering, because anyone can compute a new checksum.
 */
export function computeChecksum(text: string): string {
  // `| 0` makes the constants signed 32-bit integers, so that the loop doesn't need floating-point numbers.
  let lowBits = 0xdeadbeef | 0;
  let highBits = 0x41c6ce57;
  for (let index = 0, { length } = text; index < length; index++) {
    const charCode = text.charCodeAt(index);
    lowBits = Math.imul(lowBits ^ charCode, 2654435761 | 0);
    highBits = Math.imul(highBits ^ charCode, 1597334677);
  }
  lowBits = Math.imul(lowBits ^ (lowBits >>> 16), 2246822507) ^ Math.imul(highBits ^ (highBits >>> 13), 3266489909);
  highBits = Math.imul(highBits ^ (highBits >>> 16), 2246822507) ^ Math.imul(lowBits ^ (lowBits >>> 13), 3266489909);
  // 21 high bits and 32 low bits make 53, the most that a JavaScript number can hold exactly.
  return (2 ** 32 * (highBits & 0x1fffff) + (lowBits >>> 0)).toString(36).padStart(11, '0');
}
