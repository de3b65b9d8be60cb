/** Returns 128 random bits, encoded as lower-case letters and digits. */
export const newToken = (): string =>
  Array.from(crypto.getRandomValues(new Uint32Array(4)), (word) => word.toString(36)).join('');
