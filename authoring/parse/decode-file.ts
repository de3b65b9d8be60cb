import type { ContentFile } from './parse-json.ts';

/** Reads a file as editors save it: in UTF-8 or UTF-16, with or without a byte order mark. */
export function decodeContentFile(path: string, bytes: Uint8Array): ContentFile {
  const encoding = encodingOf(bytes);
  try {
    return { path, text: new TextDecoder(encoding, { fatal: true }).decode(bytes) };
  } catch {
    // Guessing at a code page could put wrong letters into a lesson without anybody noticing.
    const text = new TextDecoder(encoding).decode(bytes);
    const line = text.slice(0, text.indexOf('\uFFFD')).split('\n').length;
    return { path, text, error: `line ${line}: this is not ${encoding.toUpperCase()}; save the file as UTF-8` };
  }
}

/** JSON begins with an ASCII character, so without a byte order mark, a zero byte gives UTF-16 away. */
function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || second === 0) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || first === 0) return 'utf-16be';
  return 'utf-8';
}
