import type { ContentFile } from './parse-json.ts';

/**
 * Decodes a file as UTF-8 or UTF-16, with or without a byte order mark. Invalid bytes set `error` instead of throwing.
 */
export function decodeContentFile(path: string, bytes: Uint8Array): ContentFile {
  const encoding = detectEncoding(bytes);
  try {
    return { path, text: new TextDecoder(encoding, { fatal: true }).decode(bytes) };
  } catch {
    // Don't guess a code page, because a wrong guess would silently corrupt characters in a lesson.
    const text = new TextDecoder(encoding).decode(bytes);
    const line = text.slice(0, text.indexOf('\uFFFD')).split('\n').length;
    return { path, text, error: `line ${line}: this is not ${encoding.toUpperCase()}; save the file as UTF-8` };
  }
}

/** JSON starts with an ASCII character, so even without a byte order mark, a zero byte means UTF-16. */
function detectEncoding([firstByte, secondByte]: Uint8Array): string {
  if ((firstByte === 0xff && secondByte === 0xfe) || secondByte === 0) return 'utf-16le';
  if ((firstByte === 0xfe && secondByte === 0xff) || firstByte === 0) return 'utf-16be';
  return 'utf-8';
}
