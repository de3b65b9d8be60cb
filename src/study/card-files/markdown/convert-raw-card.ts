/** Makes a card from what a Markdown file has for it, and a remark for everything of that which it does not show. */
import { type CardText, emptyCardText, listPromptVariants, listCardVariants } from '#content/own-cards/own-card.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { FileCard, PartSchedule } from '../file-card.ts';
import { buildCollapsibleWarnings, readCollapsibleQuestion, moveCollapsedToAnswer } from '../collapsible-question.ts';
import { findLostWords, stripHtmlMarkup } from '../lost-words.ts';
import { createMediaWarning, type ImportWarning, buildEffectWarnings } from '../import-warning.ts';
import type { SourceRow } from '../source-rows.ts';
import { type FindImage, createFinalSide } from '../sides.ts';
import { type RawCard, isTagLine } from './block.ts';
import type { MarkdownFile } from './markdown-file.ts';
import { parseObsidianSchedules, parseLogseqSchedule } from './schedules.ts';
import { rewriteSideMarkdown, escapeLeadingBlockMarker } from './side-markdown.ts';
import { getFrontMatterTags } from './card-styles.ts';
import { BLOCK_REFERENCE_PATTERN, resolveBlockReferences } from './tagged-cards.ts';

export interface RawCardContext {
  readonly file: MarkdownFile;
  /** The words of the items that Logseq can refer to, by their ids. */
  readonly items: ReadonlyMap<string, string>;
  readonly findImage: FindImage;
  readonly now: Instant;
  /** Whether the marks of Obsidian and Logseq apply. */
  readonly isVault: boolean;
}

export interface RawCardResult {
  readonly card?: FileCard;
  readonly remarks: readonly ImportWarning[];
}

export async function convertRawCard(given: RawCard, row: SourceRow, reading: RawCardContext): Promise<RawCardResult> {
  const { findImage, isVault, items } = reading;
  const draft = withClosingTags(given, isVault);
  const lost: string[] = [];
  const undrawn: string[] = [];
  const sideOf = (side: string, below = ''): Promise<string> => {
    const typed = beginsWithinLine(side, draft) ? escapeLeadingBlockMarker(side) : side;
    return rewriteSideMarkdown(resolveBlockReferences(typed, items), { findImage, isVault, lost, undrawn }, below);
  };
  const markup = 'markdown';
  const whole = {
    markup,
    prompt: await sideOf(draft.question, draft.answer),
    answer: await sideOf(draft.answer),
  } as const;
  const folds = await readCollapsibleQuestion(draft.question, async (part) =>
    createFinalSide(await sideOf(part), markup),
  );
  const { prompt, answer } = moveCollapsedToAnswer(whole, folds);
  const isCloze = listPromptVariants(prompt)[0] !== 'front';
  const isUnanswered = answer === '' && !isCloze;
  if ((prompt === '' || isUnanswered) && lost.length > 0)
    return { remarks: [createMediaWarning(row, 'onlyMedia', lost)] };
  if (prompt === '') return { remarks: [{ row, kind: 'noQuestion' }] };
  const tags = [...new Set([...tagsIn(getFrontMatterTags(reading.file.frontMatter)), ...(draft.tags ?? [])])];
  const isReversed = draft.isReversed === true && !isCloze && !isUnanswered;
  const text: CardText = { ...emptyCardText, markup, prompt, answer, isReversed, tags };
  const identities = identitiesOf(draft);
  if (isUnanswered) return { remarks: [{ row, kind: 'noAnswer', card: { ...identities, text } }] };
  const { schedules, unread } = schedulesOf(draft, text, reading);
  const missing = missingWords(draft, { ...text, ...whole });
  const formerText = folds ? whole : await formerTextOf(draft, reading);
  return {
    card: { row, ...identities, text, ...(formerText && { formerText }), ...(schedules.length > 0 && { schedules }) },
    remarks: [
      ...(lost.length > 0 ? [createMediaWarning(row, 'media', lost)] : []),
      ...buildEffectWarnings(row, undrawn),
      ...buildCollapsibleWarnings(row, folds, draft.answer, whole, text),
      ...(draft.isJoined ? [{ row, kind: 'joined' } as const] : []),
      ...(missing.length > 0 ? [{ row, kind: 'missing', detail: missing.join(' ') } as const] : []),
      ...(`${prompt} ${answer}`.search(BLOCK_REFERENCE_PATTERN) >= 0 ? [{ row, kind: 'reference' } as const] : []),
      ...(unread.length > 0 ? [{ row, kind: 'aside', detail: unread.join(' ').slice(0, 300) } as const] : []),
    ],
  };
}

async function formerTextOf(
  { question, keyQuestion = question, formerQuestion = keyQuestion, formerAnswer }: RawCard,
  { findImage, isVault }: RawCardContext,
): Promise<FileCard['formerText']> {
  if (formerAnswer === undefined) return undefined;
  const sideOf = (side: string): Promise<string> =>
    rewriteSideMarkdown(side, { findImage, isVault, lost: [], undrawn: [] }, '');
  return { markup: 'markdown', prompt: await sideOf(formerQuestion), answer: await sideOf(formerAnswer) };
}

/** The words of a block lack the marks of its list, quotation or heading, so a sign that is among them is none of those. */
function beginsWithinLine(side: string, { blocks }: RawCard): boolean {
  const [start = ''] = side.slice(0, 40).split(/[|\n]/, 1);
  return blocks.some(({ words }) => words.includes(start));
}

function identitiesOf({
  topic = '',
  question: shown,
  keyQuestion: question = shown,
  formerQuestion,
}: RawCard): Pick<FileCard, 'identity' | 'formerIdentities'> {
  // Release 1.0.0d cut a question off at a comment that is not closed.
  const former = formerQuestion ?? question.split('<!--')[0]?.trimEnd() ?? '';
  return {
    identity: `${topic}\n${question}`,
    ...(former !== question && { formerIdentities: [`${topic}\n${former}`] }),
  };
}

/** Whether a comment has words, unlike the numbers by which plug-ins find their cards again. */
export const isMeaningfulComment = (comment: string): boolean =>
  /[\p{L}\p{N}]/u.test(comment) && !/^\s*ID: ?\d+\s*$/.test(comment);

/** `unread` are the comments and properties that gave no schedule. */
function schedulesOf(
  { blocks }: RawCard,
  text: CardText,
  { file, now }: RawCardContext,
): { readonly schedules: readonly PartSchedule[]; readonly unread: readonly string[] } {
  const parts = listCardVariants(text);
  const ofAll = parseLogseqSchedule(blocks, now);
  let memories = parts.map(() => ofAll ?? null);
  const unread = ofAll === undefined ? ['card-next-schedule'] : [];
  for (const comment of new Set(blocks.flatMap(({ number }) => file.comments.get(number) ?? []))) {
    const read = parseObsidianSchedules(comment, now);
    if (read) memories = [...read];
    else if (isMeaningfulComment(comment)) unread.push(comment.trim());
  }
  const schedules = parts.flatMap((part, at) => {
    const memory = memories[at];
    return memory ? { part, memory, isSuspended: false } : [];
  });
  return { schedules, unread };
}

/** What only points somewhere, numbers a card or keeps an app's records. */
const SIGNS = new RegExp(
  [
    /!\[[^[\]]*\]\((?:[^()]|\([^()]*\)){0,2000}\)(?:\{(?::|width=|height=)[^{}]*\})?|!\[\[[^[\]]*\]\]|\[\[[^[\]|]*\||\[\^\d+\]/,
    /<summary>[^\w<>]{0,9}(?:\w+ ){0,3}(?:answer|solution)[^\w<>]{0,9}<\/summary>|^START\n.*/,
    /^[ \t-]{0,40}(?:card-[a-z-]+|logseq\.[a-z.-]+|id|collapsed|heading)::.*/,
    /^[ \t>*_#+-]{0,40}(?:\d{1,4}[.)] +[*_]{0,2})?(?:Q|A|Question|Answer|Front|Back|Frage|Antwort|Ans) ?\d{0,4}(?![a-z])/,
    /^[ \t>*_]{0,40}\d{1,4}\\?[.)] /,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gim',
);

/** The words by which the styles mark a card. */
const MARKER = /^(?:A|Extra|Text|tags|END|card|reverse|cloze|flashcards?)$/i;

function missingWords({ blocks, labels = [] }: RawCard, { prompt, answer, tags }: CardText): readonly string[] {
  const source = blocks
    .map((block) => block.source)
    .join('\n')
    .replaceAll(BLOCK_REFERENCE_PATTERN, ' ');
  return findLostWords(
    stripHtmlMarkup(source.replaceAll(SIGNS, ' ')),
    [prompt, answer, ...tags, ...labels].join(' '),
  ).filter((word) => !MARKER.test(word));
}

/** Tags at the end of an answer. Beside its words, only `#flashcard` tells them from a colour or a `#define`. */
function withClosingTags(draft: RawCard, isVault: boolean): RawCard {
  const [closing = ''] = /(?:\s+#\p{L}[\p{L}\p{N}_/-]*)+$/u.exec(draft.answer.slice(-200)) ?? [];
  const isOwnLine = (isVault ? /^\s*\n/ : /^\s*\n\s*\n/).test(closing) && draft.blocks.some(isTagLine);
  if (!isOwnLine && !/#flashcards?\b/i.test(closing)) return draft;
  const tags = [...(draft.tags ?? []), ...tagsIn(closing)];
  return { ...draft, answer: draft.answer.slice(0, -closing.length), tags };
}

const tagsIn = (text: string): readonly string[] =>
  (text.match(/[^\s,"'#[\]]+/g) ?? [])
    .map((tag) => tag.replace(/^(?:-$|flashcards?(?:\/|$))/i, '').replaceAll('/', '::'))
    .filter(Boolean);
