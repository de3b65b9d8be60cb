/** Works out what importing the cards of a source would do, with the learner's choices. It writes nothing. */
import { failed, ok, type Result } from '#base/result.ts';
import type { FileCard } from '#study/card-files/file-card.ts';
import { MAX_IMPORT_CARDS, type YieldWithProgress } from '#study/card-files/limits.ts';
import type { ImportWarning } from '#study/card-files/import-warning.ts';
import type { SourceRow } from '#study/card-files/source-rows.ts';
import { EDITED_TAG } from '#study/card-files/anki-text-export.ts';
import type { LogReader } from '#device/storage/log-reader.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { PackageDeck } from '#device/workers/package/read-package.ts';
import { type ImportPlan, type ImportContext, planImport } from './plan-import.ts';
import { changesSides } from './planned-changes.ts';
import type { TextCards } from './text-cards.ts';

export interface PlanChoices {
  /** Whether to import the cards that the course has too. */
  readonly includesCourseCards?: boolean;
  /** Whether rows without an answer come along, put away. */
  readonly includesUnanswered?: boolean;
  readonly continues?: ImportContext['continues'];
  readonly updates?: ImportContext['updates'];
}

export interface PlanOptions extends Omit<ImportContext, 'declaredName' | 'continues' | 'updates'> {
  readonly choices: PlanChoices;
  /** The ids of the course's cards. */
  readonly courseCards: readonly string[];
}

interface SourceCards extends TextCards {
  readonly decks?: readonly PackageDeck[];
  /** Whether the chosen decks have too many cards, so that none was read. */
  readonly isTooMany?: boolean;
}

export interface CardsPreview extends Omit<SourceCards, 'cards' | 'declaredName'> {
  /** The first of the cards that the import adds or changes without a question, and whether there are more. */
  readonly firstCards: readonly FileCard[];
  readonly hasMoreCards: boolean;
  readonly hasCourseCards: boolean;
  /** How many rows have no answer, whether they come along or not. */
  readonly unanswered: number;
  readonly plan: ImportPlan;
}

export type PreviewResult<ReadingError> = Result<CardsPreview, ReadingError | StorageError | 'tooMany'>;

const FIRST_CARDS = 3;

/** The part of the time that reading takes, as opposed to planning. */
const READING = 0.7;

export async function previewCards<ReadingError>(
  readSource: (pause: YieldWithProgress) => Promise<Result<SourceCards, ReadingError>>,
  planning: PlanOptions,
  log: LogReader,
  pause: YieldWithProgress,
): Promise<PreviewResult<ReadingError>> {
  const found = await readSource((fraction) => pause(READING * fraction));
  if (!found.ok) return found;
  const { cards: answered, remarks: allRemarks, declaredName, ...about } = found.value;
  const { includesCourseCards, includesUnanswered, continues, updates } = planning.choices;
  const unanswered = allRemarks.flatMap(({ row, card }) =>
    card ? { ...card, row, text: { ...card.text, isReversed: false }, schedules: [] } : [],
  );
  // They come last, so that a card with the same question keeps its key.
  const cards = includesUnanswered ? [...answered, ...unanswered] : answered;
  if (cards.length > MAX_IMPORT_CARDS) return failed('tooMany');

  const courseGuids = new Set(planning.courseCards.map((id) => `quorum-${id}`));
  const ofCourse = cards.filter((card) => courseGuids.has(card.identity) && !card.text.tags.includes(EDITED_TAG));
  const leftOut = new Map<SourceRow, ImportWarning['kind']>(
    includesCourseCards ? [] : ofCourse.map(({ row }) => [row, 'ofCourse']),
  );
  const lacking = new Set(allRemarks.filter(({ kind }) => kind === 'media').map(({ row }) => row));
  const incoming = cards
    .filter(({ row }) => !leftOut.has(row))
    .map((card) => (lacking.has(card.row) ? { ...card, lacksPictures: true } : card));
  const whilePlanning: YieldWithProgress = (fraction) => pause(READING + (1 - READING) * fraction);
  const plan = await planImport(log, incoming, { ...planning, declaredName, continues, updates }, whilePlanning);
  if (!plan.ok) return plan;
  for (const kind of ['repeated', 'tooLong', 'known'] as const) {
    for (const { row } of plan.value[kind].flatMap((index) => incoming[index] ?? [])) leftOut.set(row, kind);
  }

  // A note can give several texts, and its remarks count as long as one of them comes along.
  const planned = new Map(plan.value.texts.map((text) => [incoming[text.index]?.row, text]));
  const isOnDevice = ({ row, kind, media = [] }: ImportWarning): boolean =>
    kind === 'media' && (planned.get(row)?.keptPictures ?? 0) >= media.length;
  const isTrue = (remark: ImportWarning): boolean =>
    !(includesUnanswered && remark.card) &&
    (planned.has(remark.row) || !leftOut.has(remark.row)) &&
    !isOnDevice(remark);
  const remarks = [
    ...[...allRemarks, ...webPicturesOf(answered)].filter(isTrue),
    ...Array.from(leftOut, ([row, kind]) => ({ row, kind })),
  ].sort(({ row: one }, { row: other }) => {
    if (one.file === other.file) return one.number - other.number;
    return (one.file ?? '') < (other.file ?? '') ? -1 : 1;
  });
  // A row that changes nothing is not shown, because the learner's card may well say something else.
  const changed = plan.value.texts.filter(
    (text) => text.outcome.edit && !text.conflict && !text.pair?.rewording && !changesSides(text),
  );
  return ok({
    ...about,
    firstCards: changed.slice(0, FIRST_CARDS).flatMap(({ index }) => incoming[index] ?? []),
    hasMoreCards: changed.length > FIRST_CARDS,
    remarks,
    hasCourseCards: ofCourse.length > 0,
    unanswered: unanswered.length,
    plan: plan.value,
  });
}

/** A picture that is only an address is never fetched, whichever kind of file names it. */
const webPicturesOf = (cards: readonly FileCard[]): readonly ImportWarning[] =>
  cards
    .filter(({ text }) => text.markup !== '' && /!\[[^[\]]*\]\(<?https?:/i.test(`${text.prompt} ${text.answer}`))
    .map(({ row }) => ({ row, kind: 'webPicture' }));
