/** Writes one line of formatted words as the Markdown of a card. */
import { escapeMarkdown } from '#content/own-cards/markdown-escapes.ts';
import { getClozeBreak } from './cloze-escapes.ts';

/** From the outermost to the innermost. */
const MARKS = ['link', 'mark', 's', 'u', 'b', 'i', 'sup', 'sub'] as const;
export type InlineMark = (typeof MARKS)[number];

/** The value of `link` is its address. */
export type InlineMarks = Readonly<Partial<Record<InlineMark, string>>>;

export interface LineRun {
  /** `markdown` is written as it is. `typewriter` is text in a font of fixed width, which people paste as code. */
  readonly kind: 'text' | 'code' | 'typewriter' | 'markdown';
  readonly text: string;
  readonly marks: InlineMarks;
}

const SIGNS: Partial<Record<InlineMark, string>> = { b: '**', i: '*', s: '~~' };

export const NO_BREAK_SPACE = '\u00a0';

/** Markdown would drop an indent of ordinary spaces or tabs, or start a block of code with it. */
export function runsToMarkdown(runs: readonly LineRun[]): string {
  const first = runs.findIndex(({ text }) => text.trim() !== '');
  const run = runs[first];
  if (run === undefined) return '';
  const words = run.text.trimStart();
  const indent = joinRuns(runs.slice(0, first)) + run.text.slice(0, -words.length);
  const line = marked([{ ...run, text: words }, ...runs.slice(first + 1)], 0, '', '').trimEnd();
  if (indent !== '') return indent.replaceAll(' ', NO_BREAK_SPACE).replaceAll('\t', '&#9;') + line;
  // On the cards of the other gaps, this is where the line starts.
  return line.replace(/^((?:\{\{c[\d,]+::)+)(\s)/, (_, gaps: string, space: string) => gaps + entityOf(space));
}

/** At the start of a paragraph, even a no-break space would be trimmed. */
export const escapeLeadingSpace = (line: string): string => line.replace(/^\s/, entityOf);

const entityOf = (space: string): string => (/[ \u00a0]/.test(space) ? '&nbsp;' : `&#${space.charCodeAt(0)};`);

/** The text of runs as it was typed. */
export function joinRuns(runs: readonly Pick<LineRun, 'text'>[]): string {
  let end = '';
  const pieces = runs.map(({ text }) => {
    const piece = getClozeBreak(end, text) + text;
    end = (end + piece).slice(-2);
    return piece;
  });
  return pieces.join('').replaceAll('\u00a0', ' ');
}

/** `before` and `after` are the characters around these runs, which decide whether asterisks can mark them. */
function marked(runs: readonly LineRun[], depth: number, before: string, after: string): string {
  const mark = MARKS[depth];
  const groups = groupsOf(runs, (run) =>
    mark === undefined ? run.kind.replace('typewriter', 'code') : run.marks[mark],
  );
  let last = before;
  const pieces = groups.map((group, index) => {
    const value = mark && group[0]?.marks[mark];
    const following = firstSignOf(groups[index + 1]?.[0]) ?? after;
    let text: string;
    if (mark === undefined) text = written(group, last === '');
    else if (!value) text = marked(group, depth + 1, last, following);
    else text = enclosed(marked(group, depth + 1, '*', '*'), mark, value, [last, following]);
    // An exclamation mark would turn a link into a picture, and a digit would keep a formula from ending.
    const isMisread = (last === '!' && text.startsWith('[')) || (last === '$' && /^[\d$]/.test(text));
    const piece = index > 0 && isMisread ? `\u2060${text}` : text;
    last = piece.slice(-1) || last;
    return { text: piece };
  });
  return joinRuns(pieces);
}

function firstSignOf(run: LineRun | undefined): string | undefined {
  if (run === undefined) return undefined;
  return Object.values(run.marks).some(Boolean) ? '*' : run.text.charAt(0);
}

function groupsOf(
  runs: readonly LineRun[],
  keyOf: (run: LineRun) => string | undefined,
): readonly (readonly LineRun[])[] {
  const groups: LineRun[][] = [];
  for (const run of runs) {
    const first = groups.at(-1)?.[0];
    if (first && keyOf(first) === keyOf(run) && keyOf(run) !== 'markdown') groups.at(-1)?.push(run);
    else groups.push([run]);
  }
  return groups;
}

function written(runs: readonly LineRun[], startsLine: boolean): string {
  const kind = runs[0]?.kind;
  const text = joinRuns(runs);
  if (kind === 'markdown') return text;
  if (kind !== 'text') return withinSpaces(text, codeOf);
  return withinSpaces(text, (words) => (startsLine ? escapeMarkdown(words) : escapeMarkdown(`.${words}`).slice(1)));
}

function codeOf(code: string): string {
  const ticks = '`'.repeat(measureLongestBacktickRun(code) + 1);
  return ticks.length > 1 ? `${ticks} ${code} ${ticks}` : `\`${code}\``;
}

export const measureLongestBacktickRun = (code: string): number =>
  (code.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 0);

function enclosed(inner: string, mark: InlineMark, value: string, [before, after]: readonly [string, string]): string {
  return withinSpaces(inner, (words) => {
    if (mark === 'link') return `[${words}](${escapeLinkUrl(value)})`;
    const sign = SIGNS[mark];
    const isClear = (outside: string, inside: string): boolean =>
      /^\s?$/.test(outside) ? !/[*~]/.test(inside) : /[\p{L}\p{N}]/u.test(inside) && !/[*~\\]/.test(outside);
    const fits =
      isClear(inner.startsWith(' ') ? '' : before, words[0] ?? '') &&
      isClear(inner.endsWith(' ') ? '' : after, words.slice(-1));
    return sign !== undefined && fits ? sign + words + sign : `<${mark}>${words}</${mark}>`;
  });
}

/** Escapes whatever would end the address, or be taken for a part of a gap or a table. */
export const escapeLinkUrl = (address: string): string =>
  address.replaceAll(/[\s()<>{}|\\`$]|:(?=:)/g, (sign) =>
    sign > '~' ? encodeURIComponent(sign) : `%${sign.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
  );

/** Markdown wants the spaces around marked words outside the marks. */
function withinSpaces(text: string, write: (words: string) => string): string {
  const words = text.trim();
  if (words === '') return text;
  const start = text.length - text.trimStart().length;
  return text.slice(0, start) + write(words) + text.slice(start + words.length);
}
