/** Reads Markdown files in the style that the learner has chosen, or else in the one that fits each of them. */
import { groupedBy } from '#base/group-by.ts';
import { failed, ok, type Result } from '#base/result.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import { commonDeckName } from '../declared-name.ts';
import type { FileCard, FileCards } from '../file-card.ts';
import { MOST_CARDS, type Pause } from '../limits.ts';
import type { Remark } from '../import-warning.ts';
import type { Row } from '../source-rows.ts';
import type { FindImage } from '../sides.ts';
import type { Block, Draft } from './block.ts';
import { cardOfDraft } from './convert-raw-card.ts';
import { remarksOnFile, rowOf, sameNames } from './file-warnings.ts';
import { titleOfFile } from './file-title.ts';
import type { TextFile } from './is-markdown.ts';
import { type OpenFile, openFile } from './markdown-file.ts';
import { type DoubtfulLines, isPlainQuiz, withUnmarkedCards } from './plain-cards.ts';
import { isQuestion } from './question-lines.ts';
import {
  countOf,
  type DraftsByStyle,
  guessStyle,
  isFromVault,
  type MarkdownStyle,
  markdownStyles,
  readers,
} from './card-styles.ts';
import { referredItems } from './tagged-cards.ts';
import { headingsAbove, tagOfHeadings, withoutCardNumbers } from './topics.ts';

export interface MarkdownReading {
  readonly style?: MarkdownStyle | undefined;
  readonly doubtfulLines?: DoubtfulLines | undefined;
  readonly findImage: FindImage;
  readonly now: Instant;
  readonly pause: Pause;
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
  readonly file: OpenFile;
  readonly drafts: readonly Draft[];
  readonly isVault: boolean;
}

export async function readMarkdown(
  files: readonly TextFile[],
  reading: MarkdownReading,
): Promise<Result<MarkdownCards, 'tooMany' | 'unknownMarkdown'>> {
  const guessed = new Set<MarkdownStyle>();
  const counts = new Map<MarkdownStyle, number>();
  const scanned: ScannedFile[] = [];
  let room = MOST_CARDS;
  for (const [index, { name, text }] of files.entries()) {
    const pause: Pause = (fraction) => reading.pause((index + fraction) / files.length / 2);
    const file = openFile(text);
    if (!(await readsWithin(room, name, file, { ...reading, pause }))) return failed('tooMany');
    const marked = await draftsByStyle(name, file, () => pause(1));
    // Questions without a question mark are weak evidence, so they only decide the style if nothing else does.
    const guess = guessStyle(name, file, marked) ?? (isPlainQuiz(marked.lines, file.blocks) ? 'lines' : null);
    const style = reading.style ?? guess;
    const mayBeLines = guess === null || guess === 'lines' || style === 'lines';
    const lines = mayBeLines ? withUnmarkedCards(marked.lines, file.blocks, reading.doubtfulLines) : marked.lines;
    const byStyle = { ...marked, lines };
    const drafts = style === null ? [] : byStyle[style];
    room -= countOf(drafts);
    if (room < 0) return failed('tooMany');
    if (guess !== null) guessed.add(guess);
    for (const each of markdownStyles) counts.set(each, (counts.get(each) ?? 0) + countOf(byStyle[each]));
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
  file: OpenFile,
  { style, pause }: MarkdownReading,
): Promise<boolean> {
  let likely = style;
  for (let done = file.readOn(), next = FIRST_COUNT_BLOCKS; done < 1; done = file.readOn()) {
    await pause(done);
    if (file.blocks.length < next) continue;
    next = 2 * file.blocks.length;
    likely ??= guessStyle(name, file, await draftsByStyle(name, file, () => pause(done))) ?? undefined;
    if (likely && countOf(readers[likely](file.blocks, name)) > room) return false;
  }
  return true;
}

async function draftsByStyle(name: string, { blocks }: OpenFile, pause: () => Promise<void>): Promise<DraftsByStyle> {
  const entries: (readonly [MarkdownStyle, readonly Draft[]])[] = [];
  for (const style of markdownStyles) {
    await pause();
    entries.push([style, readers[style](blocks, name)]);
  }
  return Object.fromEntries(entries) as DraftsByStyle;
}

async function cardsOf(files: readonly ScannedFile[], { findImage, now, pause }: MarkdownReading): Promise<FileCards> {
  const cards: FileCard[] = [];
  const remarks: Remark[] = [];
  const pictures: (readonly [Row, string])[] = [];
  const items = new Map(files.flatMap(({ file }) => referredItems(file.blocks)));
  for (const [index, { name, file, drafts, isVault }] of files.entries()) {
    for (const [at, draft] of drafts.entries()) {
      await pause((1 + (index + at / drafts.length) / files.length) / 2);
      const row = rowOf(draft.blocks, name);
      const find: FindImage = async (path) => {
        const id = await findImage(path);
        if (id !== undefined && !path.startsWith('data:')) pictures.push([row, path]);
        return id;
      };
      const read = await cardOfDraft(draft, row, { file, now, findImage: find, items, isVault });
      if (read.card) cards.push(read.card);
      remarks.push(...read.remarks);
    }
    for (const remark of remarksOnFile(name, file, drafts)) remarks.push(remark);
  }
  const titles = files.flatMap(({ file, drafts }) => (drafts.length > 0 ? titleOfFile(file, drafts) : []));
  return { cards, remarks: [...remarks, ...sameNames(pictures)], declaredName: commonDeckName(titles) };
}

/** Gives each card the headings above it as a tag. */
function withTopics(drafts: readonly Draft[], blocks: readonly Block[]): readonly Draft[] {
  const inCards = new Set(drafts.flatMap((draft) => draft.blocks));
  const above = headingsAbove(blocks, (heading) => !inCards.has(heading) && !isQuestion(heading.words));
  const topicOf = (draft: Draft): string => draft.topic ?? tagOfHeadings(above.get(draft.blocks[0] as Block));
  const byTopic = groupedBy(drafts, topicOf);
  return drafts.map((draft) => {
    const topic = topicOf(draft);
    const tag = withoutCardNumbers(topic, byTopic.get(topic)?.length !== 1);
    return tag === '' ? draft : { ...draft, tags: [tag, ...(draft.tags ?? [])] };
  });
}
