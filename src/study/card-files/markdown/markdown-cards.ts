/** Reads Markdown files in the style that the learner has chosen, or else in the one that fits each of them. */
import { groupBy } from '#base/group-by.ts';
import { failed, ok, type Result } from '#base/result.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import { findCommonDeckName } from '../declared-name.ts';
import type { FileCard, FileCards } from '../file-card.ts';
import { MAX_IMPORT_CARDS, type YieldWithProgress } from '../limits.ts';
import type { ImportWarning } from '../import-warning.ts';
import type { SourceRow } from '../source-rows.ts';
import type { FindImage } from '../sides.ts';
import type { MarkdownBlock, RawCard } from './block.ts';
import { convertRawCard } from './convert-raw-card.ts';
import { buildFileWarnings, blocksToSourceRow, buildImageNameWarnings } from './file-warnings.ts';
import { findFileTitle } from './file-title.ts';
import type { TextFile } from './is-markdown.ts';
import { type MarkdownFile, openMarkdownFile } from './markdown-file.ts';
import { type AmbiguousLinesChoice, isPlainQuiz, addUnmarkedCards } from './plain-cards.ts';
import { isMarkdownQuestion } from './question-lines.ts';
import {
  countResultingCards,
  type RawCardsByStyle,
  guessMarkdownStyle,
  isFromVault,
  type MarkdownStyle,
  markdownStyles,
  cardFindersByStyle,
} from './card-styles.ts';
import { collectReferenceTargets } from './tagged-cards.ts';
import { mapAncestorHeadings, headingPathToTag, stripCardNumbers } from './topics.ts';

export interface MarkdownReadOptions {
  readonly style?: MarkdownStyle | undefined;
  readonly doubtfulLines?: AmbiguousLinesChoice | undefined;
  readonly findImage: FindImage;
  readonly now: Instant;
  readonly pause: YieldWithProgress;
}

export interface StyleGuess {
  /** The styles that we would take for the files. It is empty if they all read like documents. */
  readonly guessed: readonly MarkdownStyle[];
  /** How many cards each style gives, without the styles that give none. */
  readonly counts: ReadonlyMap<MarkdownStyle, number>;
}

export interface MarkdownCards extends FileCards {
  readonly styles: StyleGuess;
}

interface ScannedFile {
  readonly name: string;
  readonly file: MarkdownFile;
  readonly drafts: readonly RawCard[];
  readonly isVault: boolean;
}

export async function readMarkdownCards(
  files: readonly TextFile[],
  reading: MarkdownReadOptions,
): Promise<Result<MarkdownCards, 'tooMany' | 'unknownMarkdown'>> {
  const guessed = new Set<MarkdownStyle>();
  const counts = new Map<MarkdownStyle, number>();
  const scanned: ScannedFile[] = [];
  let room = MAX_IMPORT_CARDS;
  for (const [index, { name, text }] of files.entries()) {
    const pause: YieldWithProgress = (fraction) => reading.pause((index + fraction) / files.length / 2);
    const file = openMarkdownFile(text);
    if (!(await readsWithin(room, name, file, { ...reading, pause }))) return failed('tooMany');
    const marked = await draftsByStyle(name, file, () => pause(1));
    // Questions without a question mark are weak evidence, so they only decide the style if nothing else does.
    const guess = guessMarkdownStyle(name, file, marked) ?? (isPlainQuiz(marked.lines, file.blocks) ? 'lines' : null);
    const style = reading.style ?? guess;
    const mayBeLines = guess === null || guess === 'lines' || style === 'lines';
    const lines = mayBeLines ? addUnmarkedCards(marked.lines, file.blocks, reading.doubtfulLines) : marked.lines;
    const byStyle = { ...marked, lines };
    const drafts = style === null ? [] : byStyle[style];
    room -= countResultingCards(drafts);
    if (room < 0) return failed('tooMany');
    if (guess !== null) guessed.add(guess);
    for (const each of markdownStyles) counts.set(each, (counts.get(each) ?? 0) + countResultingCards(byStyle[each]));
    scanned.push({ name, file, drafts: withTopics(drafts, file.blocks), isVault: isFromVault(file, style) });
  }
  // Any text has paragraphs, so they are only offered if nothing else fits.
  if (guessed.size > 0 && reading.style !== 'paragraphs') counts.delete('paragraphs');
  const styles = { guessed: [...guessed], counts: new Map([...counts].filter(([, count]) => count > 0)) };
  return styles.counts.size === 0 ? failed('unknownMarkdown') : ok({ ...(await cardsOf(scanned, reading)), styles });
}

const FIRST_COUNT_BLOCKS = 5000;

/** Reads all blocks of a file, but counts its cards on the way, and gives up as soon as they are more than `room`. */
async function readsWithin(
  room: number,
  name: string,
  file: MarkdownFile,
  { style, pause }: MarkdownReadOptions,
): Promise<boolean> {
  let likely = style;
  for (let done = file.parseNextChunk(), next = FIRST_COUNT_BLOCKS; done < 1; done = file.parseNextChunk()) {
    await pause(done);
    if (file.blocks.length < next) continue;
    next = 2 * file.blocks.length;
    likely ??= guessMarkdownStyle(name, file, await draftsByStyle(name, file, () => pause(done))) ?? undefined;
    if (likely && countResultingCards(cardFindersByStyle[likely](file.blocks, name)) > room) return false;
  }
  return true;
}

async function draftsByStyle(
  name: string,
  { blocks }: MarkdownFile,
  pause: () => Promise<void>,
): Promise<RawCardsByStyle> {
  const entries: (readonly [MarkdownStyle, readonly RawCard[]])[] = [];
  for (const style of markdownStyles) {
    await pause();
    entries.push([style, cardFindersByStyle[style](blocks, name)]);
  }
  return Object.fromEntries(entries) as RawCardsByStyle;
}

async function cardsOf(
  files: readonly ScannedFile[],
  { findImage, now, pause }: MarkdownReadOptions,
): Promise<FileCards> {
  const cards: FileCard[] = [];
  const remarks: ImportWarning[] = [];
  const pictures: (readonly [SourceRow, string])[] = [];
  const items = new Map(files.flatMap(({ file }) => collectReferenceTargets(file.blocks)));
  for (const [index, { name, file, drafts, isVault }] of files.entries()) {
    for (const [at, draft] of drafts.entries()) {
      await pause((1 + (index + at / drafts.length) / files.length) / 2);
      const row = blocksToSourceRow(draft.blocks, name);
      const find: FindImage = async (path) => {
        const id = await findImage(path);
        if (id !== undefined && !path.startsWith('data:')) pictures.push([row, path]);
        return id;
      };
      const read = await convertRawCard(draft, row, { file, now, findImage: find, items, isVault });
      if (read.card) cards.push(read.card);
      remarks.push(...read.remarks);
    }
    for (const remark of buildFileWarnings(name, file, drafts)) remarks.push(remark);
  }
  const titles = files.flatMap(({ file, drafts }) => (drafts.length > 0 ? findFileTitle(file, drafts) : []));
  return {
    cards,
    remarks: [...remarks, ...buildImageNameWarnings(pictures)],
    declaredName: findCommonDeckName(titles),
  };
}

/** Gives each card the headings above it as a tag. */
function withTopics(drafts: readonly RawCard[], blocks: readonly MarkdownBlock[]): readonly RawCard[] {
  const inCards = new Set(drafts.flatMap((draft) => draft.blocks));
  const above = mapAncestorHeadings(blocks, (heading) => !inCards.has(heading) && !isMarkdownQuestion(heading.words));
  const topicOf = (draft: RawCard): string =>
    draft.topic ?? headingPathToTag(above.get(draft.blocks[0] as MarkdownBlock));
  const byTopic = groupBy(drafts, topicOf);
  return drafts.map((draft) => {
    const topic = topicOf(draft);
    const tag = stripCardNumbers(topic, byTopic.get(topic)?.length !== 1);
    return tag === '' ? draft : { ...draft, tags: [tag, ...(draft.tags ?? [])] };
  });
}
