/** Removes a label such as `Q:` from the start of a side, together with the Markdown or HTML that formats only the label. */
import { isLetteredList, parseSideLabel } from './labels.ts';

export interface LabelledSide {
  /** Such as "Q1", or empty if the side has no label. */
  readonly label: string;
  readonly text: string;
}

const OPENING_MARK = /<(?:b|strong|i|em|u|p|h[1-6]|span|div|blockquote)(?: [^<>]{0,200})?>|\*{1,3}|_{1,3}|> |#{1,6} /gi;
const EMOJI = /(?:\p{Extended_Pictographic}\uFE0F? ?)?/u.source;
const START = new RegExp(
  `^${EMOJI}(?<marks>(?:(?:${OPENING_MARK.source})\\s*){0,4})${EMOJI}(?<label>[a-z]{1,8}(?: ?\\d{1,4})?)(?![\\p{L}\\p{N}])`,
  'iu',
);

/** `isExpected` says that the other side has a label. */
export function splitSideLabel(text: string, side: 'question' | 'answer', isExpected = false): LabelledSide {
  const unlabelled = { label: '', text };
  const start = START.exec(text.trimStart());
  const { marks = '', label = '' } = start?.groups ?? {};
  const name = parseSideLabel({ words: `${label}:`, level: 0 }, side)?.name;
  if (!start || name === undefined) return unlabelled;
  const open = marks.match(OPENING_MARK) ?? [];
  const afterName = withoutClosingMarks(text.trimStart().slice(start[0].length), open);
  const [punctuation = ''] = /^(?: ?[:：](?!:)|[.)])/.exec(afterName.rest) ?? [];
  const { rest, stillOpen } = withoutClosingMarks(afterName.rest.slice(punctuation.length), afterName.stillOpen);
  const isFormatted = stillOpen.length < open.length;
  // Neither `a:hover` nor `A:\` begins with a label.
  const isSetApart = isFormatted || punctuation === '：' || /^(?:\s|<br)/.test(rest);
  const isOwnLine = open.length > 0 && name.length > 1 && /^ *(?:\n|<br)/.test(rest);
  const isLabel = punctuation === '' ? isOwnLine : isSetApart;
  const isText = side === 'answer' && isPartOfAnswer(name, punctuation, text, isExpected);
  const words = rest.replace(/^(?: |<br ?\/?>)*\n*/, '');
  if (!isLabel || isText) return unlabelled;
  if (!/\S/.test(words.replaceAll(/<\/\w+>|[*_]/g, ''))) return unlabelled;
  const kept = rest.startsWith('\n') ? stillOpen.filter((mark) => !mark.endsWith(' ')) : stillOpen;
  return { label, text: kept.join('') + words };
}

/** `A.` and `Back:` can also begin an ordinary answer, so they only count as labels if the question has one too. */
function isPartOfAnswer(name: string, punctuation: string, answer: string, isExpected: boolean): boolean {
  if (name === 'a' && isLetteredList(answer)) return true;
  return !isExpected && (/[.)]/.test(punctuation) || name === 'back');
}

function withoutClosingMarks(
  text: string,
  open: readonly string[],
): { readonly rest: string; readonly stillOpen: readonly string[] } {
  const closing = open.at(-1)?.replace(/^<(\w+).*/, '</$1>');
  // Only a tag can close after a space, because ` **` opens more emphasis.
  const rest = closing?.startsWith('<') ? text.trimStart() : text;
  if (closing === undefined || !rest.startsWith(closing)) return { rest: text, stillOpen: open };
  return withoutClosingMarks(rest.slice(closing.length), open.slice(0, -1));
}
