/** Decides whether a table's cells are HTML, Markdown or plain text. */
import { looksLikeHtml } from '#optional/card-files/rules/html/html-text.ts';
import { type FileHeaders, getHeaderValue } from './file-headers.ts';
import { fractionWhere, type SourceRow } from './source-rows.ts';

export interface MarkupChoices {
  readonly isHtml?: boolean;
  /** Whether the cells of a sheet or JSON may have Markdown, such as bold words. */
  readonly hasMarkdownCells?: boolean;
}

export interface CellMarkup extends Required<MarkupChoices> {
  /** Whether this is a Markdown table, in which case all its cells are Markdown. */
  readonly isMarkdown: boolean;
  /** Whether the file looks like HTML without declaring it, regardless of the learner's choice. */
  readonly isHtmlGuessed: boolean;
  /** Whether the cells of a sheet or JSON look like Markdown, regardless of the learner's choice. */
  readonly isMarkdownGuessed: boolean;
  /** Whether the file or the learner says that there's no HTML. */
  readonly isPlainText: boolean;
}

interface MarkupEvidence extends Pick<CellMarkup, 'isMarkdown'> {
  readonly rows: readonly SourceRow[];
  readonly headers: FileHeaders;
  readonly mayBeAnkiExport: boolean;
}

const MAX_SAMPLE_ROWS = 1000;

export function chooseMarkup(
  { rows, headers, isMarkdown, mayBeAnkiExport }: MarkupEvidence,
  choices: MarkupChoices,
): CellMarkup {
  const sample = rows.slice(0, MAX_SAMPLE_ROWS);
  const htmlHeader = getHeaderValue(headers, 'html').toLowerCase();
  const isHtmlGuessed = htmlHeader !== 'true' && htmlHeader !== 'false' && isProbablyHtml(sample, mayBeAnkiExport);
  const isHtml = choices.isHtml ?? (htmlHeader === 'true' || isHtmlGuessed);
  // Anki shows asterisks as they are, and a note must give the same card as it does in a package.
  const isMarkdownGuessed = !isMarkdown && !isHtml && !headers.isAnki && isProbablyMarkdown(sample);
  return {
    isMarkdown: isMarkdown && choices.isHtml !== true,
    isHtml,
    hasMarkdownCells: !isHtml && (choices.hasMarkdownCells ?? isMarkdownGuessed),
    isHtmlGuessed: isHtmlGuessed && !isMarkdown,
    isMarkdownGuessed,
    isPlainText: !(choices.isHtml ?? htmlHeader !== 'false'),
  };
}

/**
 * Old Anki exports don't declare their HTML, so one row with a tag is enough for a possible export. In a spreadsheet,
 * an occasional tag is more likely to be literal text, so we require 30% of the rows, and at least three.
 */
function isProbablyHtml(sample: readonly SourceRow[], mayBeAnkiExport: boolean): boolean {
  const htmlFraction = fractionWhere(sample, ({ cells }) => cells.some(looksLikeHtml));
  return mayBeAnkiExport ? htmlFraction > 0 : htmlFraction >= 0.3 && htmlFraction * sample.length > 2;
}

/** Matches `**two words**`, but not `**`, `2**3**2` or `f(**a, **b)`. */
const BOLD_PATTERN = /(?:^|[^\p{LC}\d*/)])\*\*(?![\s*/.,)])[^*\n]{0,500}[^\s*(/]\*\*(?![\p{LC}\d*])/u;
const FENCE_PATTERN = /^```/m;
/** Matches code, italics or bold italics, which are too easily something else to count as evidence. */
const WEAKER_MARKUP_PATTERN = /`[^`\n]+`|(?:^|[\s(*])\*(?=\p{L})[^*\n]{0,500}[^\s*]\*(?![\p{L}\d])/u;

const hasClearMarkdown = (cell: string): boolean =>
  (cell.includes('**') && BOLD_PATTERN.test(cell)) || FENCE_PATTERN.test(cell);

/** Even in a file with Markdown, any other cell stays as it was typed. */
export const hasInlineMarkdown = (cell: string): boolean => hasClearMarkdown(cell) || WEAKER_MARKUP_PATTERN.test(cell);

const MIN_MARKDOWN_ROWS = 3;

/** One or two rows among many are more likely to be about Markdown. */
function isProbablyMarkdown(sample: readonly SourceRow[]): boolean {
  const { length } = sample.filter(({ cells }) => cells.some(hasClearMarkdown));
  return length >= MIN_MARKDOWN_ROWS || length > sample.length / 2;
}
