/**
 * Carries the gaps of a side through the Markdown parser, as two rare signs. They are punctuation, so that emphasis
 * works on either side of them. The words of a hidden gap never reach the parser, so nothing can give them away.
 */
import type { TextRun } from './own-card-sides.ts';

const OPEN = '\u2e20';
const CLOSE = '\u2e21';

export interface MarkedClozes {
  readonly source: string;
  /** Splits a text that the parser has found. A gap may go on in the next text, so pass them in their order. */
  readonly splitIntoRuns: (text: string) => readonly TextRun[];
  /** Whether a gap begins or ends in this encoded address. */
  readonly hasClozeMarker: (address: string) => boolean;
}

export function markClozes(runs: readonly TextRun[], isShown: boolean): MarkedClozes {
  const hints: string[] = [];
  let isAtLineStart = true;
  const pieceOf = (run: TextRun): string => {
    const text = run.text.replaceAll(OPEN, '⊢').replaceAll(CLOSE, '⊣');
    if (!run.isCloze) return text;
    return isShown ? marked(text, isAtLineStart) : `${OPEN}${hints.push(text) - 1}${CLOSE}`;
  };
  const pieces = runs.map((run) => {
    const piece = pieceOf(run);
    if (piece !== '') isAtLineStart = piece.endsWith('\n');
    return piece;
  });
  let isCloze = false;
  return {
    source: pieces.join(''),
    splitIntoRuns: (found) =>
      found.split(/([\u2e20\u2e21])/).flatMap((text) => {
        if (text === OPEN || text === CLOSE) isCloze = text === OPEN;
        else if (text !== '') return { text: isCloze && !isShown ? (hints[Number(text)] ?? text) : text, isCloze };
        return [];
      }),
    hasClozeMarker: (address) => /%E2%B8%A[01]/i.test(address),
  };
}

/** What begins a list, a quotation, a heading, a row or a block of code or formula only does so at the start of a line. */
const LINE_START = /^(?:\s+|(?:[-+*]|\d{1,9}[.)]|#{1,6})[ \t]|[>|]|(?:```|~~~)[^`\n]*\n|\$\$\n)*/;
const CLOSING_LINE = /^\s*(?:`{3,}|~{3,}|\$\$)$/;

/** Puts the signs around the words of a gap, and inside the blocks that these begin or end. */
function marked(text: string, isAtLineStart: boolean): string {
  const markers = isAtLineStart || text.startsWith('\n') ? (LINE_START.exec(text)?.[0] ?? '') : '';
  // If nothing follows the markers, as in "86400. " or ">", they're the words of the gap.
  const from = markers === text ? 0 : markers.length;
  let words = text.trimEnd();
  const lastLineAt = words.lastIndexOf('\n');
  if (lastLineAt >= 0 && CLOSING_LINE.test(words.slice(lastLineAt + 1))) words = words.slice(0, lastLineAt);
  else if (lastLineAt >= 0 && /[^\\]\|$/.test(words)) words = words.slice(0, -1).trimEnd();
  const to = Math.max(from, words.length);
  return text.slice(0, from) + OPEN + text.slice(from, to) + CLOSE + text.slice(to);
}
