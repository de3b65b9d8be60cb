/** Previews what importing a source's cards would do, given the learner's choices. Nothing is saved. */
import { failed, ok, type Result } from '#base/result.ts';
import type { FileCard, FileOrigin } from '#optional/card-files/rules/file-card.ts';
import { MAX_IMPORT_CARDS, type ReportProgress } from '#optional/card-files/rules/limits.ts';
import type { ImportWarning } from '#optional/card-files/rules/import-warning.ts';
import type { SourceRow } from '#optional/card-files/rules/table/source-rows.ts';
import { EDITED_TAG } from '#optional/card-files/rules/export/anki-text-export.ts';
import type { LogReader } from '#device/storage/log/log-reader.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { PackageCards } from '#optional/card-files/worker/package/read-package.ts';
import { type ImportPlan, type ImportContext, planImport } from './plan-import.ts';
import type { TextCards } from './text-cards.ts';

export interface PlanChoices extends Pick<ImportContext, 'continues' | 'updates'> {
  /** Whether to import cards that are already part of the course. */
  readonly includesCourseCards?: boolean;
  /** Whether to import rows that have no answer, as suspended cards. */
  readonly includesUnanswered?: boolean;
}

export interface PlanOptions extends Pick<ImportContext, 'name' | 'now' | 'version'> {
  readonly choices: PlanChoices;
  /** The IDs of the course's cards. */
  readonly courseCards: readonly string[];
}

/** Only an Anki package has `decks` and `isTooMany`. */
type SourceCards = TextCards & Partial<Pick<PackageCards, 'decks' | 'isTooMany'>>;

export interface CardsPreview extends Omit<SourceCards, 'cards' | keyof FileOrigin> {
  /** The first few cards that the import adds or restores. */
  readonly firstCards: readonly FileCard[];
  /** Whether there are more such cards than `firstCards` shows. */
  readonly hasMoreCards: boolean;
  /** Whether the source has unedited course cards, as exported by Quorum. */
  readonly hasCourseCards: boolean;
  /** The number of rows without an answer, whether or not they're imported. */
  readonly unanswered: number;
  readonly plan: ImportPlan;
}

export type PreviewResult<ReadError> = Result<CardsPreview, ReadError | StorageError | 'tooMany'>;

const SAMPLE_CARD_COUNT = 3;

/** The fraction of the progress bar that reading the source takes up. Planning takes the rest. */
const READING_TIME_SHARE = 0.7;

/** Reads the source, plans its import, and collects the warnings that apply, in file order. */
export async function previewCards<ReadError>(
  readSource: (onProgress: ReportProgress) => Promise<Result<SourceCards, ReadError>>,
  options: PlanOptions,
  log: LogReader,
  onProgress: ReportProgress,
): Promise<PreviewResult<ReadError>> {
  const source = await readSource((fraction) => onProgress(READING_TIME_SHARE * fraction));
  if (!source.ok) return source;
  const { cards: answeredCards, remarks: sourceWarnings, ...sourceDetails } = source.value;
  const { includesCourseCards, includesUnanswered, continues, updates } = options.choices;
  // The warning about a row without an answer carries the card that the row would produce.
  const unansweredCards = sourceWarnings.flatMap(({ row, card }) =>
    card ? { ...card, row, text: { ...card.text, isReversed: false }, schedules: [] } : [],
  );
  // Unanswered cards go last, so that an answered card with the same question keeps its key.
  const cards = includesUnanswered ? [...answeredCards, ...unansweredCards] : answeredCards;
  if (cards.length > MAX_IMPORT_CARDS) return failed('tooMany');

  const courseCardGuids = new Set(options.courseCards.map((id) => `quorum-${id}`));
  const courseDuplicates = cards.filter(
    (card) => courseCardGuids.has(card.identity) && !card.text.tags.includes(EDITED_TAG),
  );
  const skipReasonsByRow = new Map<SourceRow, ImportWarning['kind']>(
    includesCourseCards ? [] : courseDuplicates.map(({ row }) => [row, 'ofCourse']),
  );
  const rowsMissingMedia = new Set(sourceWarnings.filter(({ kind }) => kind === 'media').map(({ row }) => row));
  const incoming = cards
    .filter(({ row }) => !skipReasonsByRow.has(row))
    .map((card) => (rowsMissingMedia.has(card.row) ? { ...card, lacksPictures: true } : card));
  const plan = await planImport(log, incoming, { ...sourceDetails, ...options, continues, updates }, (fraction) =>
    onProgress(READING_TIME_SHARE + (1 - READING_TIME_SHARE) * fraction),
  );
  if (!plan.ok) return plan;
  for (const kind of ['repeated', 'tooLong', 'known'] as const) {
    for (const { row } of plan.value[kind].flatMap((index) => incoming[index] ?? [])) skipReasonsByRow.set(row, kind);
  }

  // A note can produce several card texts. Its warnings apply as long as at least one of them is imported.
  const plannedTextsByRow = new Map(plan.value.texts.map((text) => [incoming[text.index]?.row, text]));
  // Drop a warning about missing media if the stored card keeps at least as many images as the warning lists.
  const isMediaAlreadyStored = ({ row, kind, media = [] }: ImportWarning): boolean =>
    kind === 'media' && (plannedTextsByRow.get(row)?.keptImageCount ?? 0) >= media.length;
  const shouldKeepWarning = (warning: ImportWarning): boolean =>
    !(includesUnanswered && warning.card) &&
    (plannedTextsByRow.has(warning.row) || !skipReasonsByRow.has(warning.row)) &&
    !isMediaAlreadyStored(warning);
  const warnings = [
    ...[...sourceWarnings, ...buildWebImageWarnings(answeredCards)].filter(shouldKeepWarning),
    ...Array.from(skipReasonsByRow, ([row, kind]) => ({ row, kind })),
  ].sort(({ row: a }, { row: b }) => {
    if (a.file === b.file) return a.number - b.number;
    return (a.file ?? '') < (b.file ?? '') ? -1 : 1;
  });
  const addedTexts = plan.value.texts.filter(
    ({ outcome, pair }) => (outcome.kind === 'added' || outcome.kind === 'restored') && !pair?.rewording,
  );
  return ok({
    ...sourceDetails,
    firstCards: addedTexts.slice(0, SAMPLE_CARD_COUNT).flatMap(({ index }) => incoming[index] ?? []),
    hasMoreCards: addedTexts.length > SAMPLE_CARD_COUNT,
    remarks: warnings,
    hasCourseCards: courseDuplicates.length > 0,
    unanswered: unansweredCards.length,
    // A package with too many cards wasn't read, so none of its deck's cards count as missing.
    plan: sourceDetails.isTooMany ? { ...plan.value, unmatched: [] } : plan.value,
  });
}

/** Warns about each Markdown card that gives an image as a web URL, because we never fetch those images. */
const buildWebImageWarnings = (cards: readonly FileCard[]): readonly ImportWarning[] =>
  cards
    .filter(({ text }) => text.markup !== '' && /!\[[^[\]]*\]\(<?https?:/i.test(`${text.prompt} ${text.answer}`))
    .map(({ row }) => ({ row, kind: 'webPicture' }));
