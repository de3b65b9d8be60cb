/** Tells JSON from the rows of a table, whose first question may itself be a piece of JSON. */
import type { TextFile } from '#study/card-files/markdown/is-markdown.ts';
import { findFencedCards } from '../fenced-cards.ts';

const SAMPLE_CHARACTERS = 5000;
const COMMENTS = /^(?:\s|\/\/.*\n|\/\*[^]*?\*\/)*/;
const START = /^(?:\{\s*"|\[\s*(?:\{(?!\{)|\[\s*(?:"|-?\d+\s*,)|"|\/\/))/;
const CELL_BEFORE_TAB = /^[^\t\r\n]{0,80}[^\s:,[{]\t+ *[^\s\]}]/;

export function isJson({ name, text }: TextFile): boolean {
  const start = stripCodeFence((findFencedCards(text)?.text ?? text).slice(0, SAMPLE_CHARACTERS)).replace(COMMENTS, '');
  if (/\.(?:json[cl]?|ndjson)$/i.test(name) && /^(?:\[|\{(?!\{))/.test(start)) return true;
  return START.test(start) && !CELL_BEFORE_TAB.test(start) && !hasTextAfterValue(start);
}

/** JSON that was copied from a chat still has its code fence. The line breaks stay, so errors name the right line. */
export function stripCodeFence(text: string): string {
  const unfenced = text.replace(/^(\s*)```\w*(?=\r?\n)/, '$1');
  return unfenced.length === text.length ? text : unfenced.trimEnd().replace(/```$/, '');
}

/** Whether a value ends in the first line and ordinary text follows, as in `{"a": 1},An object`. */
function hasTextAfterValue(start: string): boolean {
  const [line = ''] = start.split(/[\r\n]/, 1);
  let depth = 0;
  for (const { 0: token, index } of line.matchAll(/"(?:[^"\\]|\\.)*"?|[[\]{}]/g)) {
    if (token === '[' || token === '{') depth++;
    else if (token.length === 1 && --depth === 0) return !/^[\s,]*(?:[[\]{}]|\/\/|$)/.test(start.slice(index + 1));
  }
  return false;
}
