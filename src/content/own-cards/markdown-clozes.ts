/**
 * Gets a card's clozes through the Markdown parser by wrapping them in two rarely used marker characters. The markers
 * are punctuation, so emphasis still works on either side of them. A hidden cloze's text never reaches the parser, so
 * it can't leak into the output.
 */
import type { TextRun } from './own-card-sides.ts';

const OPEN_MARKER = '\u2e20';
const CLOSE_MARKER = '\u2e21';

export interface MarkedClozes {
  /** The Markdown to parse, including the cloze markers. */
  readonly source: string;
  /**
   * Splits a string from the parser's output at the markers. A cloze can span several strings, so pass them in order.
   */
  readonly splitIntoRuns: (text: string) => readonly TextRun[];
  /** Whether a cloze starts or ends inside this percent-encoded URL. */
  readonly hasClozeMarker: (url: string) => boolean;
}

/**
 * Joins the runs into Markdown with markers around each cloze. If the clozes are revealed, the markers wrap their text.
 * Otherwise they wrap an index into a list of hints, which `splitIntoRuns` turns back into the hint.
 */
export function markClozes(runs: readonly TextRun[], isRevealed: boolean): MarkedClozes {
  const hints: string[] = [];
  let isAtLineStart = true;
  const encodeRun = (run: TextRun): string => {
    // Replace any markers that the learner typed with similar-looking characters.
    const text = run.text.replaceAll(OPEN_MARKER, '⊢').replaceAll(CLOSE_MARKER, '⊣');
    if (!run.isCloze) return text;
    // `push` returns the new length, so `- 1` gives the hint's index.
    return isRevealed ? wrapInMarkers(text, isAtLineStart) : `${OPEN_MARKER}${hints.push(text) - 1}${CLOSE_MARKER}`;
  };
  const chunks = runs.map((run) => {
    const chunk = encodeRun(run);
    if (chunk !== '') isAtLineStart = chunk.endsWith('\n');
    return chunk;
  });
  // Whether the last marker that `splitIntoRuns` saw was an opening one. This carries over between calls.
  let isCloze = false;
  return {
    source: chunks.join(''),
    splitIntoRuns: (parsedText) =>
      parsedText.split(/([\u2e20\u2e21])/).flatMap((text) => {
        if (text === OPEN_MARKER || text === CLOSE_MARKER) isCloze = text === OPEN_MARKER;
        else if (text !== '') return { text: isCloze && !isRevealed ? (hints[Number(text)] ?? text) : text, isCloze };
        return [];
      }),
    // These are the two markers, percent-encoded.
    hasClozeMarker: (url) => /%E2%B8%A[01]/i.test(url),
  };
}

/**
 * Matches the leading whitespace and any syntax that opens a list, quote, heading, table row, code block or formula
 * block. Markdown only recognises that syntax at the start of a line.
 */
const BLOCK_PREFIX = /^(?:\s+|(?:[-+*]|\d{1,9}[.)]|#{1,6})[ \t]|[>|]|(?:```|~~~)[^`\n]*\n|\$\$\n)*/;
const CLOSING_FENCE = /^\s*(?:`{3,}|~{3,}|\$\$)$/;

/** Wraps a cloze's text in markers. They go inside any block syntax at either end, so that it still parses. */
function wrapInMarkers(text: string, isAtLineStart: boolean): string {
  const blockPrefix = isAtLineStart || text.startsWith('\n') ? (BLOCK_PREFIX.exec(text)?.[0] ?? '') : '';
  // If nothing follows the prefix, as in "86400. " or ">", the prefix itself is the cloze's text.
  const start = blockPrefix === text ? 0 : blockPrefix.length;
  let content = text.trimEnd();
  const lastNewlineIndex = content.lastIndexOf('\n');
  // Leave a closing fence, or the last pipe of a table, outside the markers.
  if (lastNewlineIndex >= 0 && CLOSING_FENCE.test(content.slice(lastNewlineIndex + 1))) {
    content = content.slice(0, lastNewlineIndex);
  } else if (lastNewlineIndex >= 0 && /[^\\]\|$/.test(content)) content = content.slice(0, -1).trimEnd();
  const end = Math.max(start, content.length);
  return text.slice(0, start) + OPEN_MARKER + text.slice(start, end) + CLOSE_MARKER + text.slice(end);
}
