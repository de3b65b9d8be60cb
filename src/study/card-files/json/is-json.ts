/** Distinguishes JSON from a table whose first question may itself be a JSON snippet. */
import type { TextFile } from '#study/card-files/markdown/is-markdown.ts';
import { findFencedCards } from '../fenced-cards.ts';

const SAMPLE_CHARACTERS = 5000;
const LEADING_COMMENTS_PATTERN = /^(?:\s|\/\/.*\n|\/\*[^]*?\*\/)*/;
/** Matches the start of a typical JSON file: `{"`, `[{`, `[["`, `[[1,`, `["` or `[//`. */
const JSON_START_PATTERN = /^(?:\{\s*"|\[\s*(?:\{(?!\{)|\[\s*(?:"|-?\d+\s*,)|"|\/\/))/;
/** Matches a first line that looks like tab-separated cells rather than JSON indented with tabs. */
const TAB_SEPARATED_ROW_PATTERN = /^[^\t\r\n]{0,80}[^\s:,[{]\t+ *[^\s\]}]/;

export function isJson({ name, text }: TextFile): boolean {
  const sample = stripCodeFence((findFencedCards(text)?.text ?? text).slice(0, SAMPLE_CHARACTERS)).replace(
    LEADING_COMMENTS_PATTERN,
    '',
  );
  if (/\.(?:json[cl]?|ndjson)$/i.test(name) && /^(?:\[|\{(?!\{))/.test(sample)) return true;
  return JSON_START_PATTERN.test(sample) && !TAB_SEPARATED_ROW_PATTERN.test(sample) && !hasTextAfterValue(sample);
}

/**
 * Removes the code fence that JSON copied from a chat may still have. Leading line breaks are kept, so that errors
 * report the right line.
 */
export function stripCodeFence(text: string): string {
  const textAfterFence = text.replace(/^(\s*)```\w*(?=\r?\n)/, '$1');
  return textAfterFence.length === text.length ? text : textAfterFence.trimEnd().replace(/```$/, '');
}

/** Whether a JSON value ends on the first line and is followed by ordinary text, as in `{"a": 1},An object`. */
function hasTextAfterValue(sample: string): boolean {
  const [line = ''] = sample.split(/[\r\n]/, 1);
  let depth = 0;
  for (const { 0: token, index } of line.matchAll(/"(?:[^"\\]|\\.)*"?|[[\]{}]/g)) {
    if (token === '[' || token === '{') depth++;
    else if (token.length === 1 && --depth === 0) return !/^[\s,]*(?:[[\]{}]|\/\/|$)/.test(sample.slice(index + 1));
  }
  return false;
}
