/**
 * People write `$USER/$HOST`, `count(*)` and `\d+\.\d+` without marking them as code, and Markdown would take some of their
 * signs for formatting. This escapes such signs and no others, so any other side stays exactly as it was typed.
 */
import { canEndExpression, isWordCharacter, isOnlyLetters } from './word-boundaries.ts';

/** Stands for each character whose meaning is settled. No file contains it, because the reader removes it. */
export const maskText = ({ length }: string): string => '\0'.repeat(length);

/** `open` is `text` with blanks in the places that must stay as they are. */
export function escapeLiteralSymbols(text: string, open: string): string {
  const { bare, dollars } = withoutCodeAndFormulas(open);
  const paths = backslashesIn(bare);
  const rest = bare.replaceAll(/\\[!-~]/g, (pair, at: number) => (paths.has(at) ? pair : maskText(pair)));
  const places = new Set([...dollars, ...paths, ...emphasisIn(rest), ...linksIn(rest)]);
  return places.size === 0
    ? text
    : text.replaceAll(/[!-~]/g, (sign, at: number) => (places.has(at) ? `\\${sign}` : sign));
}

const SETTLED =
  /(?<fence>```+|~~~+)[^\n`]*\n[^]*?(?:\k<fence>|$)|(?<ticks>`{1,3})[^`][^]{0,2000}?\k<ticks>|https?:\/\/[^\s*)<|]+/;
const FORMULA = /\$\$(?<display>[^$]+)\$\$|\$(?<tex>(?!\s)(?:\\[^]|[^\\$]){1,5000})\$(?!\d)/;
const OTHERS = /(?<escape>\\[\\$`])|(?<gap>\{\{c[\d,]+::)|\$/;
const FIRST_SIGNS = new RegExp([SETTLED, FORMULA, OTHERS].map(({ source }) => source).join('|'), 'g');

/** If one dollar sign would begin a formula by mistake, `dollars` has the places of all that are text, or others would pair up. */
function withoutCodeAndFormulas(text: string): { readonly bare: string; readonly dollars: readonly number[] } {
  const pieces: string[] = [];
  const dollars: number[] = [];
  const signs = new RegExp(FIRST_SIGNS);
  let done = 0;
  let hasMistake = false;
  for (let found = signs.exec(text); found; found = signs.exec(text)) {
    const { 0: whole, groups: { display, tex, escape, gap } = {}, index } = found;
    if (escape !== undefined) continue;
    if (display !== undefined && isProse(display)) {
      dollars.push(index, index + 1, signs.lastIndex - 2, signs.lastIndex - 1);
      hasMistake = true;
      continue;
    }
    const isEnded = tex !== undefined && !/\s$|\n\s*\n/.test(tex);
    const isMistaken = isEnded && !isFormula(tex, text[index - 1], text.slice(signs.lastIndex, signs.lastIndex + 3));
    hasMistake ||= isMistaken;
    if (whole === '$' || isMistaken || (tex !== undefined && !isEnded)) {
      dollars.push(index);
      signs.lastIndex = index + 1;
      continue;
    }
    pieces.push(text.slice(done, index), gap === undefined ? maskText(whole) : ' '.repeat(gap.length));
    done = signs.lastIndex;
  }
  return { bare: pieces.join('') + text.slice(done), dollars: hasMistake ? dollars : [] };
}

/** A shell and PostgreSQL have `$$` too. */
const isProse = (text: string): boolean => /[a-z]{3} [a-z]{3}/i.test(text) && !/[\\^_{=+<>]/.test(text);

/** A formula touches a word only if it has signs of TeX, as in `H$_2$O`, or an ending, as in `$n$th`. */
function isFormula(tex: string, before: string | undefined, after: string): boolean {
  if (/\\[a-z{}]|^[_^].{0,20}$/i.test(tex) && !/^[A-Z_]{3,}\\/.test(tex)) return true;
  if (isWordCharacter(before) && !/^\(.*\)$|^\w(?:[_^]\w)?$/.test(tex)) return false;
  if (/[\w)}]\^/.test(tex)) return true;
  if (/.["/]$|^[#?@]./.test(tex)) return false;
  const hasEnding = /^(?:th|st|nd|rd|s)\b/.test(after) && /[\w)}]$/.test(tex);
  const beginsName =
    isWordCharacter(after[0]) || /^(?:\{|_\w)/.test(after) || (after[0] === '(' && /^\(|[:=+,;-]$/.test(tex));
  return hasEnding || !beginsName;
}

/** Whoever writes `\d` or `C:\logs` does not escape, so the other backslashes of that word are meant to be seen too. */
function backslashesIn(bare: string): ReadonlySet<number> {
  const places = new Set<number>();
  for (const { 0: word, index } of bare.matchAll(/\S+/g)) {
    if (!/\\[a-z\d]/i.test(word.replaceAll(/\\[^a-z\d]/gi, ''))) continue;
    // A bar keeps its backslash, because it may stand in a table.
    for (const { 0: signs, index: at } of word.matchAll(/\\+[!-/:-@[\]-`{}~]?/g)) {
      if (signs.length > 1) for (let offset = 0; offset < signs.length; offset++) places.add(index + at + offset);
    }
  }
  return places;
}

interface Run {
  readonly signs: string;
  readonly index: number;
}

/** Pairs the runs of stars, underscores and tildes much as the parser will, and gives the places of those that are text. */
function emphasisIn(bare: string): readonly number[] {
  const literal: Run[] = [];
  let open = new Map<string, Run>();
  for (const { 0: signs, index } of bare.matchAll(/\*+|_+|~~|\n[ \t]*(?=\n|[-*+] )/g)) {
    const run = { signs, index };
    const opener = open.get(signs.charAt(0));
    const before = bare[index - 1] ?? ' ';
    const after = bare[index + signs.length] ?? ' ';
    if (signs.startsWith('\n')) open = new Map();
    else if (opener && isFlanking(signs, before, after)) {
      const isText = !isEmphasis(bare, opener, run);
      if (isText) literal.push(run);
      // An opener that stands before a word may still be closed later, as in `*a product a*b*`.
      if (isText && (signs.length > 1 || /\S/.test(bare[opener.index - 1] ?? ''))) literal.push(opener);
      if (!isText || literal.at(-1) === opener) open.delete(signs.charAt(0));
    } else if (isFlanking(signs, after, before)) open.set(signs.charAt(0), run);
  }
  return literal.flatMap(({ signs, index }) => Array.from(signs, (_, offset) => index + offset));
}

const isPunctuation = (sign: string): boolean => /[\p{P}\p{S}\0]/u.test(sign);

/** CommonMark's rule for a run that can begin or end emphasis. `inner` is its neighbour on the side of the emphasis. */
function isFlanking(signs: string, inner: string, outer: string): boolean {
  const isFree = /\s/.test(outer) || isPunctuation(outer);
  return /\S/.test(inner) && (isFree || (!isPunctuation(inner) && !signs.startsWith('_')));
}

/** The usual names that Python, C and JavaScript write between double underscores. */
const RESERVED_NAME =
  /^(?:init|main|name|new|del|str|repr|eq|lt|hash|len|iter|next|call|enter|exit|dict|slots|class|doc|file|all|future|proto|pycache|FILE|LINE|func|[gs]et(?:item|attr))$/;

function isEmphasis(bare: string, opener: Run, closer: Run): boolean {
  const inside = bare.slice(opener.index + opener.signs.length, closer.index);
  const end = closer.index + closer.signs.length;
  const before = bare.slice(Math.max(0, opener.index - 2), opener.index);
  const after = bare.slice(end, end + 2);
  const opensInWord = canEndExpression(before.at(-1));
  const closesInWord = isWordCharacter(after[0]);
  if (opener.signs === '__' && /^\w+$/.test(inside)) {
    return !RESERVED_NAME.test(inside) && !/\w\.$/.test(before) && !/^(?:\(|\.\w)/.test(after);
  }
  // Word lists set a part of a word in bold type.
  if (isOnlyLetters(inside) && opener.signs === '**' && closer.signs === '**') return true;
  if (opener.signs.length > 1 && closer.signs.length > 1) {
    return !(opensInWord && (closesInWord || after[0] === '(')) && !(before.endsWith('/') && inside.startsWith('/'));
  }
  if (opensInWord) return isOnlyLetters(inside) && !closesInWord;
  if (closesInWord) return isOnlyLetters(inside) && !/\S$/.test(before);
  return !isPattern(before, inside, after);
}

/** Whether two single stars are wildcards, as in `*.*`, `count(*)`, `"*"` or `a.*b.*c`. */
function isPattern(before: string, inside: string, after: string): boolean {
  if (/^[!-/:-@]+$/.test(inside) || (/^["']/.test(inside) && before.endsWith(inside.charAt(0)))) return true;
  if (/^[.,/)\];]/.test(inside) && (/[^\s"“]$/.test(before) || /[(/.[]$/.test(inside))) return true;
  return /\/$|\w[.(]$/.test(before) && /^[./)]?[\w/]/.test(after);
}

/** In `handlers[i](event)`, a link would show only the `i`. */
function linksIn(bare: string): readonly number[] {
  return Array.from(bare.matchAll(/\[[^[\]]*\]\(([^\s()]*)\)/g)).flatMap(({ 0: whole, 1: target = '', index }) => {
    const before = bare[index - 1];
    const isLink =
      target.startsWith('\0') || before === '!' || (!canEndExpression(before) && /[/#:]|\.\w/.test(target));
    return isLink ? [] : index + whole.lastIndexOf('(');
  });
}
