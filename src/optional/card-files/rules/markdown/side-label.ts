/**
 * Removes a label such as `Q:` from the start of a side, along with any Markdown or HTML that formats only the label.
 */
import { isLetteredList, parseSideLabel } from './labels.ts';

export interface LabelledSide {
  /** For example "Q1". Empty if the side has no label. */
  readonly label: string;
  readonly text: string;
}

/** Matches an opening HTML tag, emphasis delimiters, or a blockquote or heading marker. */
const OPENING_MARK_PATTERN =
  /<(?:b|strong|i|em|u|p|h[1-6]|span|div|blockquote)(?: [^<>]{0,200})?>|\*{1,3}|_{1,3}|> |#{1,6} /gi;
const OPTIONAL_EMOJI = /(?:\p{Extended_Pictographic}\uFE0F? ?)?/u.source;
/** Matches up to four opening marks and a short word that may be a label, as in `**Q1` or `<b>💡 Answer`. */
const LABEL_START_PATTERN = new RegExp(
  `^${OPTIONAL_EMOJI}(?<marks>(?:(?:${OPENING_MARK_PATTERN.source})\\s*){0,4})${OPTIONAL_EMOJI}(?<label>[a-z]{1,8}(?: ?\\d{1,4})?)(?![\\p{L}\\p{N}])`,
  'iu',
);

/**
 * Splits `**Q1:** Why?` into "Q1" and "Why?". Returns the text unchanged if it has no label, or nothing but a label.
 * `isOtherSideLabelled` only matters for an answer (see `isPartOfAnswer`).
 */
export function splitSideLabel(text: string, side: 'question' | 'answer', isOtherSideLabelled = false): LabelledSide {
  const unlabelled = { label: '', text };
  const match = LABEL_START_PATTERN.exec(text.trimStart());
  const { marks = '', label = '' } = match?.groups ?? {};
  const name = parseSideLabel({ words: `${label}:`, level: 0 }, side)?.name;
  if (!match || name === undefined) return unlabelled;
  const openMarks = marks.match(OPENING_MARK_PATTERN) ?? [];
  // The label's formatting can close before its punctuation (`**Q**:`) or after it (`**Q:**`).
  const afterName = consumeClosingMarks(text.trimStart().slice(match[0].length), openMarks);
  const [punctuation = ''] = /^(?: ?[:：](?!:)|[.)])/.exec(afterName.rest) ?? [];
  const { rest, stillOpen } = consumeClosingMarks(afterName.rest.slice(punctuation.length), afterName.stillOpen);
  const isFormatted = stillOpen.length < openMarks.length;
  // Neither `a:hover` nor `A:\` begins with a label.
  const isSetApart = isFormatted || punctuation === '：' || /^(?:\s|<br)/.test(rest);
  const isOnOwnLine = openMarks.length > 0 && name.length > 1 && /^ *(?:\n|<br)/.test(rest);
  // Without punctuation, only a formatted word on its own line is a label, as in `**Answer**` or `## Answer`.
  const isLabel = punctuation === '' ? isOnOwnLine : isSetApart;
  const isLiteralText = side === 'answer' && isPartOfAnswer(name, punctuation, text, isOtherSideLabelled);
  const content = rest.replace(/^(?: |<br ?\/?>)*\n*/, '');
  if (!isLabel || isLiteralText) return unlabelled;
  if (!/\S/.test(content.replaceAll(/<\/\w+>|[*_]/g, ''))) return unlabelled;
  // Heading and blockquote markers (which end in a space) only apply to the label's line.
  const marksToKeep = rest.startsWith('\n') ? stillOpen.filter((mark) => !mark.endsWith(' ')) : stillOpen;
  return { label, text: marksToKeep.join('') + content };
}

/**
 * Whether an apparent label is really answer text. A lettered list's "A" always is. `A.` and `Back:` can also begin an
 * ordinary answer, so they only count as labels if the question has one too.
 */
function isPartOfAnswer(name: string, punctuation: string, answer: string, isOtherSideLabelled: boolean): boolean {
  if (name === 'a' && isLetteredList(answer)) return true;
  return !isOtherSideLabelled && (/[.)]/.test(punctuation) || name === 'back');
}

/** Strips the closing marks that match `openMarks` from the start of `text`, innermost first. */
function consumeClosingMarks(
  text: string,
  openMarks: readonly string[],
): { readonly rest: string; readonly stillOpen: readonly string[] } {
  const closingMark = openMarks.at(-1)?.replace(/^<(\w+).*/, '</$1>');
  // Only a tag can close after a space, because ` **` would open new emphasis.
  const rest = closingMark?.startsWith('<') ? text.trimStart() : text;
  if (closingMark === undefined || !rest.startsWith(closingMark)) return { rest: text, stillOpen: openMarks };
  return consumeClosingMarks(rest.slice(closingMark.length), openMarks.slice(0, -1));
}
