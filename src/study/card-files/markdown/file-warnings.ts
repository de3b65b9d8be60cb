/** Names what a Markdown file has outside its cards. */
import type { ImportWarning } from '../import-warning.ts';
import type { SourceRow } from '../source-rows.ts';
import {
  type MarkdownBlock,
  type RawCard,
  hasBlankLineAbove,
  isHorizontalRule,
  isTagLine,
  splitBlocksAt,
} from './block.ts';
import { isMeaningfulComment } from './convert-raw-card.ts';
import type { MarkdownFile } from './markdown-file.ts';
import { isMarkdownQuestion } from './question-lines.ts';
import { isPropertyLine } from './tagged-cards.ts';

export function blocksToSourceRow(blocks: readonly MarkdownBlock[], file: string): SourceRow {
  const shown = blocks.filter((block) => !isHorizontalRule(block)).slice(0, 3);
  const number = shown[0]?.number ?? 1;
  return { number, line: number - 1, cells: shown.map(({ source }) => source.slice(0, 500)), file };
}

/** Names the marks that are not closed, the doubtful lines, the comments, and every passage that is on no card. */
export function* buildFileWarnings(
  name: string,
  file: MarkdownFile,
  drafts: readonly RawCard[],
): Generator<ImportWarning> {
  const { blocks, comments, openMarks } = file;
  const rowAt = (number: number, text: string): SourceRow => ({ number, line: number - 1, cells: [text], file: name });
  for (const { number, text, mark } of openMarks) {
    yield { row: rowAt(number, text), ...(mark === '```' ? { kind: 'openCode' } : { kind: 'openMark', detail: mark }) };
  }
  if (drafts.length === 0) return yield { row: rowAt(0, ''), kind: 'unknownFile' };
  for (const { blocks: own, doubtfulLines = [] } of drafts) {
    for (const line of doubtfulLines) {
      yield { row: blocksToSourceRow([line], name), kind: line === own[0] ? 'readAsQuestion' : 'readAsAnswer' };
    }
  }
  const used = new Set(drafts.flatMap((draft) => draft.blocks).map(({ number }) => number));
  const isLoose = (block: MarkdownBlock | undefined): boolean =>
    block !== undefined && !used.has(block.number) && isProse(block);
  const begins = (block: MarkdownBlock, at: number): boolean =>
    !isLoose(block) || !isLoose(blocks[at - 1]) || (hasBlankLineAbove(block) && blocks[at - 1]?.level === 0);
  for (const passage of splitBlocksAt(blocks, begins)) {
    if (isLoose(passage[0])) yield { row: blocksToSourceRow(passage, name), kind: 'noCard' };
  }
  for (const [number, texts] of comments) {
    const detail = used.has(number) ? '' : texts.filter(isMeaningfulComment).join(' ').trim().slice(0, 300);
    if (detail !== '') yield { row: rowAt(Math.max(1, number), ''), kind: 'aside', detail };
  }
}

/** The headings of sections, the heads of tables, tags and properties only give a file its order. */
function isProse(block: MarkdownBlock): boolean {
  if (block.kind === 'heading') return isMarkdownQuestion(block.words);
  if (block.kind === 'head' || isTagLine(block) || isPropertyLine(block)) return false;
  return /[\p{L}\p{N}]/u.test(block.source.replaceAll(/<\/?(?:details|summary|div|p|br|hr)\b[^<>]*>/g, ''));
}

/** A browser does not tell the folder of a chosen file, so two pictures with one name cannot be told apart. */
export function buildImageNameWarnings(pictures: readonly (readonly [SourceRow, string])[]): readonly ImportWarning[] {
  const folders = new Map<string, Set<string>>();
  const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
  for (const [, path] of pictures) {
    const folder = path.slice(0, path.lastIndexOf('/') + 1).replace(/^(?:\.{0,2}\/)+/, '');
    if (folder !== '') folders.set(nameOf(path), (folders.get(nameOf(path)) ?? new Set<string>()).add(folder));
  }
  return pictures.flatMap(([row, path]) =>
    (folders.get(nameOf(path))?.size ?? 0) > 1 ? { row, kind: 'sameName', detail: path } : [],
  );
}
