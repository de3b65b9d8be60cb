/** Converts one line of formatted text runs to a card's Markdown. */
import { escapeMarkdown } from '#content/own-cards/markdown-escapes.ts';
import { getClozeBreak } from './cloze-escapes.ts';

/** In nesting order, outermost first. Apart from `link`, these are HTML tag names. */
const MARKS = ['link', 'mark', 's', 'u', 'b', 'i', 'sup', 'sub'] as const;
export type InlineMark = (typeof MARKS)[number];

/**
 * The marks that apply to a run. A mark is off if it's absent or ''. `link` holds the URL, and other marks their name.
 */
export type InlineMarks = Readonly<Partial<Record<InlineMark, string>>>;

/** A piece of a line that has the same formatting throughout. */
export interface LineRun {
  /** A `markdown` run is output as it is. `typewriter` is monospace text, which people paste as code. */
  readonly kind: 'text' | 'code' | 'typewriter' | 'markdown';
  readonly text: string;
  readonly marks: InlineMarks;
}

const DELIMITERS_BY_MARK: Partial<Record<InlineMark, string>> = { b: '**', i: '*', s: '~~' };

export const NO_BREAK_SPACE = '\u00a0';

/**
 * Converts a line's runs to Markdown. Indentation is escaped, because Markdown would drop leading spaces and tabs, or
 * treat them as a code block.
 */
export function runsToMarkdown(runs: readonly LineRun[]): string {
  const firstIndex = runs.findIndex(({ text }) => text.trim() !== '');
  const firstRun = runs[firstIndex];
  if (firstRun === undefined) return '';
  const trimmedText = firstRun.text.trimStart();
  const indent = joinRuns(runs.slice(0, firstIndex)) + firstRun.text.slice(0, -trimmedText.length);
  const line = renderRuns([{ ...firstRun, text: trimmedText }, ...runs.slice(firstIndex + 1)], 0, '', '').trimEnd();
  if (indent !== '') return indent.replaceAll(' ', NO_BREAK_SPACE).replaceAll('\t', '&#9;') + line;
  // A leading cloze is shown as plain text on the other clozes' cards, so escape a space at the start of it too.
  return line.replace(
    /^((?:\{\{c[\d,]+::)+)(\s)/,
    (_, clozeOpenings: string, space: string) => clozeOpenings + spaceToEntity(space),
  );
}

/** Replaces a leading space with an entity, because even a no-break space is trimmed at the start of a paragraph. */
export const escapeLeadingSpace = (line: string): string => line.replace(/^\s/, spaceToEntity);

const spaceToEntity = (space: string): string => (/[ \u00a0]/.test(space) ? '&nbsp;' : `&#${space.charCodeAt(0)};`);

/** Joins the runs' text, with cloze breaks where necessary (see `cloze-escapes.ts`). No-break spaces become spaces. */
export function joinRuns(runs: readonly Pick<LineRun, 'text'>[]): string {
  let tail = '';
  const chunks = runs.map(({ text }) => {
    const chunk = getClozeBreak(tail, text) + text;
    tail = (tail + chunk).slice(-2);
    return chunk;
  });
  return chunks.join('').replaceAll('\u00a0', ' ');
}

/**
 * Renders the runs with the marks from `MARKS[minDepth]` inwards. `before` and `after` are the adjacent characters ('' at
 * the ends of the line), which determine whether Markdown delimiters such as asterisks will work.
 */
function renderRuns(runs: readonly LineRun[], minDepth: number, before: string, after: string): string {
  // Skip the marks that none of the runs has. If that's all of them, `depth` is -1.
  const depth = MARKS.findIndex((name, index) => index >= minDepth && runs.some(({ marks }) => name in marks));
  const mark = MARKS[depth];
  // Group by this depth's mark or, once there are no marks left, by the kind of run.
  const groups = groupAdjacentRuns(runs, (run) =>
    mark === undefined ? run.kind.replace('typewriter', 'code') : run.marks[mark],
  );
  let previousCharacter = before;
  const chunks = groups.map((group, index) => {
    const markValue = mark && group[0]?.marks[mark];
    const nextCharacter = getFirstCharacter(groups[index + 1]?.[0]) ?? after;
    let text: string;
    if (mark === undefined) text = renderUnmarkedRuns(group, previousCharacter === '');
    else if (!markValue) text = renderRuns(group, depth + 1, previousCharacter, nextCharacter);
    else text = wrapInMark(renderRuns(group, depth + 1, '*', '*'), mark, markValue, [previousCharacter, nextCharacter]);
    // A preceding `!` would turn a link into an image, and a following digit would stop a formula from ending. An
    // invisible word joiner (U+2060) prevents both.
    const needsSeparator =
      (previousCharacter === '!' && text.startsWith('[')) || (previousCharacter === '$' && /^[\d$]/.test(text));
    const chunk = index > 0 && needsSeparator ? `\u2060${text}` : text;
    previousCharacter = chunk.slice(-1) || previousCharacter;
    return { text: chunk };
  });
  return joinRuns(chunks);
}

/** Returns the character that the run's output is expected to start with. For a formatted run, we assume it's `*`. */
function getFirstCharacter(run: LineRun | undefined): string | undefined {
  if (run === undefined) return undefined;
  return Object.values(run.marks).some(Boolean) ? '*' : run.text.charAt(0);
}

/** Groups consecutive runs that have the same key. Runs whose key is 'markdown' are never grouped. */
function groupAdjacentRuns(
  runs: readonly LineRun[],
  keyOf: (run: LineRun) => string | undefined,
): readonly (readonly LineRun[])[] {
  const groups: LineRun[][] = [];
  for (const run of runs) {
    const groupStart = groups.at(-1)?.[0];
    if (groupStart && keyOf(groupStart) === keyOf(run) && keyOf(run) !== 'markdown') groups.at(-1)?.push(run);
    else groups.push([run]);
  }
  return groups;
}

function renderUnmarkedRuns(runs: readonly LineRun[], startsLine: boolean): string {
  const kind = runs[0]?.kind;
  const text = joinRuns(runs);
  if (kind === 'markdown') return text;
  if (kind !== 'text') return transformTrimmed(text, toInlineCode);
  // In mid-line, a temporary "." stops the first character being escaped as if it started a line.
  return transformTrimmed(text, (trimmedText) =>
    startsLine ? escapeMarkdown(trimmedText) : escapeMarkdown(`.${trimmedText}`).slice(1),
  );
}

function toInlineCode(code: string): string {
  const backticks = '`'.repeat(measureLongestBacktickRun(code) + 1);
  return backticks.length > 1 ? `${backticks} ${code} ${backticks}` : `\`${code}\``;
}

export const measureLongestBacktickRun = (code: string): number =>
  (code.match(/`+/g) ?? []).reduce((max, { length }) => Math.max(max, length), 0);

/** Uses Markdown delimiters if they'll be recognised in this context, and an HTML tag otherwise. */
function wrapInMark(
  innerText: string,
  mark: InlineMark,
  value: string,
  [before, after]: readonly [string, string],
): string {
  return transformTrimmed(innerText, (trimmedText) => {
    if (mark === 'link') return `[${trimmedText}](${escapeLinkUrl(value)})`;
    const delimiter = DELIMITERS_BY_MARK[mark];
    // A delimiter must never touch another one. Unless it has a space or the end of the line on the outside, it also
    // needs a letter or digit on the inside.
    const isSafeBoundary = (outside: string, inside: string): boolean =>
      /^\s?$/.test(outside) ? !/[*~]/.test(inside) : /[\p{L}\p{N}]/u.test(inside) && !/[*~\\]/.test(outside);
    const canUseDelimiter =
      isSafeBoundary(innerText.startsWith(' ') ? '' : before, trimmedText[0] ?? '') &&
      isSafeBoundary(innerText.endsWith(' ') ? '' : after, trimmedText.slice(-1));
    return delimiter !== undefined && canUseDelimiter
      ? delimiter + trimmedText + delimiter
      : `<${mark}>${trimmedText}</${mark}>`;
  });
}

/** Escapes any character that would end the URL, or be mistaken for cloze or table syntax. */
export const escapeLinkUrl = (url: string): string =>
  url.replaceAll(/[\s()<>{}|\\`$]|:(?=:)/g, (character) =>
    character > '~'
      ? encodeURIComponent(character)
      : `%${character.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
  );

/**
 * Keeps leading and trailing spaces outside the transformed text, because Markdown needs them outside its delimiters.
 */
function transformTrimmed(text: string, transform: (trimmedText: string) => string): string {
  const trimmedText = text.trim();
  if (trimmedText === '') return text;
  const start = text.length - text.trimStart().length;
  return text.slice(0, start) + transform(trimmedText) + text.slice(start + trimmedText.length);
}
