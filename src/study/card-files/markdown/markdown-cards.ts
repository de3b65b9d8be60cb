/** Reads Markdown files in the style that the learner chose or, by default, in the style that best fits each file. */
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
  /** Whether to treat ambiguous lines as questions or as part of an answer, if the learner has chosen. */
  readonly doubtfulLines?: AmbiguousLinesChoice | undefined;
  readonly findImage: FindImage;
  readonly now: Instant;
  /** Yields to the event loop and reports progress. */
  readonly pause: YieldWithProgress;
}

export interface StyleGuess {
  /** The styles that we guessed for the files. Empty if no style fits any of them. */
  readonly guessed: readonly MarkdownStyle[];
  /** The number of cards that each style would produce. Styles that produce none are omitted. */
  readonly counts: ReadonlyMap<MarkdownStyle, number>;
}

export interface MarkdownCards extends FileCards {
  readonly styles: StyleGuess;
}

interface ScannedFile {
  readonly name: string;
  readonly file: MarkdownFile;
  readonly rawCards: readonly RawCard[];
  /** Whether the file seems to come from Obsidian or Logseq. */
  readonly isVault: boolean;
}

/**
 * Fails with `tooMany` if the files exceed `MAX_IMPORT_CARDS`, and with `unknownMarkdown` if no style finds any cards.
 */
export async function readMarkdownCards(
  files: readonly TextFile[],
  options: MarkdownReadOptions,
): Promise<Result<MarkdownCards, 'tooMany' | 'unknownMarkdown'>> {
  const guessed = new Set<MarkdownStyle>();
  const counts = new Map<MarkdownStyle, number>();
  const scannedFiles: ScannedFile[] = [];
  let remainingCards = MAX_IMPORT_CARDS;
  for (const [index, { name, text }] of files.entries()) {
    // Scanning is the first half of the progress bar, and converting the cards is the second.
    const pause: YieldWithProgress = (fraction) => options.pause((index + fraction) / files.length / 2);
    const file = openMarkdownFile(text);
    if (!(await parseWithinCardLimit(remainingCards, name, file, { ...options, pause }))) return failed('tooMany');
    const markedCardsByStyle = await findCardsInEachStyle(name, file, () => pause(1));
    // "Marked" cards leave out plain lines that have no question mark. Such lines are weak evidence, so they only
    // decide the style if nothing else does.
    const guessedStyle =
      guessMarkdownStyle(name, file, markedCardsByStyle) ??
      (isPlainQuiz(markedCardsByStyle.lines, file.blocks) ? 'lines' : null);
    const style = options.style ?? guessedStyle;
    const mayBeLines = guessedStyle === null || guessedStyle === 'lines' || style === 'lines';
    const lineCards = mayBeLines
      ? addUnmarkedCards(markedCardsByStyle.lines, file.blocks, options.doubtfulLines)
      : markedCardsByStyle.lines;
    const cardsByStyle = { ...markedCardsByStyle, lines: lineCards };
    const rawCards = style === null ? [] : cardsByStyle[style];
    remainingCards -= countResultingCards(rawCards);
    if (remainingCards < 0) return failed('tooMany');
    if (guessedStyle !== null) guessed.add(guessedStyle);
    for (const candidate of markdownStyles) {
      counts.set(candidate, (counts.get(candidate) ?? 0) + countResultingCards(cardsByStyle[candidate]));
    }
    scannedFiles.push({ name, file, rawCards: addTopicTags(rawCards, file.blocks), isVault: isFromVault(file, style) });
  }
  // Any text has paragraphs, so that style is only offered if nothing else fits or the learner has already chosen it.
  if (guessed.size > 0 && options.style !== 'paragraphs') counts.delete('paragraphs');
  const styles = { guessed: [...guessed], counts: new Map([...counts].filter(([, count]) => count > 0)) };
  return styles.counts.size === 0
    ? failed('unknownMarkdown')
    : ok({ ...(await convertFiles(scannedFiles, options)), styles });
}

const BLOCKS_BEFORE_FIRST_COUNT = 5000;

/**
 * Parses the whole file, recounting its cards each time the number of blocks doubles. Stops early and returns false if
 * a count exceeds `remainingCards`.
 */
async function parseWithinCardLimit(
  remainingCards: number,
  name: string,
  file: MarkdownFile,
  { style, pause }: MarkdownReadOptions,
): Promise<boolean> {
  let likelyStyle = style;
  for (
    let progress = file.parseNextChunk(), nextCountAt = BLOCKS_BEFORE_FIRST_COUNT;
    progress < 1;
    progress = file.parseNextChunk()
  ) {
    await pause(progress);
    if (file.blocks.length < nextCountAt) continue;
    nextCountAt = 2 * file.blocks.length;
    likelyStyle ??=
      guessMarkdownStyle(name, file, await findCardsInEachStyle(name, file, () => pause(progress))) ?? undefined;
    if (likelyStyle && countResultingCards(cardFindersByStyle[likelyStyle](file.blocks, name)) > remainingCards) {
      return false;
    }
  }
  return true;
}

async function findCardsInEachStyle(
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

async function convertFiles(
  files: readonly ScannedFile[],
  { findImage, now, pause }: MarkdownReadOptions,
): Promise<FileCards> {
  const cards: FileCard[] = [];
  const warnings: ImportWarning[] = [];
  const images: (readonly [SourceRow, string])[] = [];
  const referenceTargets = new Map(files.flatMap(({ file }) => collectReferenceTargets(file.blocks)));
  for (const [fileIndex, { name, file, rawCards, isVault }] of files.entries()) {
    for (const [cardIndex, rawCard] of rawCards.entries()) {
      await pause((1 + (fileIndex + cardIndex / rawCards.length) / files.length) / 2);
      const row = blocksToSourceRow(rawCard.blocks, name);
      const findAndRecordImage: FindImage = async (path) => {
        const id = await findImage(path);
        if (id !== undefined && !path.startsWith('data:')) images.push([row, path]);
        return id;
      };
      const result = await convertRawCard(rawCard, row, {
        file,
        now,
        findImage: findAndRecordImage,
        referenceTargets,
        isVault,
      });
      if (result.card) cards.push(result.card);
      warnings.push(...result.remarks);
    }
    for (const warning of buildFileWarnings(name, file, rawCards)) warnings.push(warning);
  }
  const titles = files.flatMap(({ file, rawCards }) => (rawCards.length > 0 ? findFileTitle(file, rawCards) : []));
  return {
    cards,
    remarks: [...warnings, ...buildImageNameWarnings(images)],
    declaredName: findCommonDeckName(titles),
  };
}

/** Tags each card with the headings above it, apart from those that are questions or part of a card. */
function addTopicTags(rawCards: readonly RawCard[], blocks: readonly MarkdownBlock[]): readonly RawCard[] {
  const cardBlocks = new Set(rawCards.flatMap((rawCard) => rawCard.blocks));
  const ancestors = mapAncestorHeadings(
    blocks,
    (heading) => !cardBlocks.has(heading) && !isMarkdownQuestion(heading.words),
  );
  const getTopic = (rawCard: RawCard): string =>
    rawCard.topic ?? headingPathToTag(ancestors.get(rawCard.blocks[0] as MarkdownBlock));
  const cardsByTopic = groupBy(rawCards, getTopic);
  return rawCards.map((rawCard) => {
    const topic = getTopic(rawCard);
    const tag = stripCardNumbers(topic, cardsByTopic.get(topic)?.length !== 1);
    return tag === '' ? rawCard : { ...rawCard, tags: [tag, ...(rawCard.tags ?? [])] };
  });
}
