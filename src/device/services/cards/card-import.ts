/** Writes a planned import to the log, whole or not at all, and takes it out again. */
import { ok, type Result } from '#base/result.ts';
import { plainTextToMarkdown } from '#content/own-cards/markdown-escapes.ts';
import { buildDeckNamedEvent } from '#study/progress/decks/deck-naming.ts';
import type { EventBody, ImportedSchedule, WritingEdit } from '#study/progress/log/event.ts';
import { buildImportChangedEvents, toUndoVersion } from '#study/progress/decks/imports.ts';
import {
  buildDeleteEdit,
  buildWritingEdit,
  splitIntoEventBatches,
  MAX_EDITS_PER_EVENT,
  buildTextsWrittenEvents,
} from '#study/progress/writing/writing-edits.ts';
import {
  hasWritingContent,
  MARKUP_FIELD,
  getFieldText,
  type FieldTexts,
  type WritingRow,
} from '#study/progress/writing/writing.ts';
import type { Services } from '#device/services/services.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import {
  changesImportMembership,
  type ImportPlan,
  type PlannedText,
  renamesDeck,
  listSchedulesToWrite,
} from './import-plan.ts';
import { mapInSlices } from './time-slicing.ts';

type ImportServices = Pick<Services, 'progress' | 'clock'>;
type Written = Promise<Result<unknown, StorageError>>;
type OnProgress = (fraction: number) => void;

/** Writes straight to the log, in one transaction, because the journal has no room for an import. */
export async function applyImport(
  { progress, clock }: ImportServices,
  plan: ImportPlan,
  onProgress?: OnProgress,
): Written {
  const { texts, version, cardsToSuspend = [], releases = [] } = plan;
  const pairs = texts.flatMap(({ key, pair }) => (pair ? { row: pair.row, key } : []));
  // A deleted card takes nothing from its row. If the learner restores it one day, the row's changes are still news.
  const rows = texts.flatMap(({ row, outcome }) => (row && outcome.kind !== 'deleted' ? row : []));
  const events: readonly EventBody[] = [
    ...(await packed(texts, (some) =>
      buildTextsWrittenEvents(
        'ownCard',
        some.map(({ outcome }) => outcome.edit),
        version,
      ),
    )),
    ...(await packed(rows, (some) =>
      splitIntoEventBatches(some).map((batch) => ({ kind: 'rowsImported', version, rows: batch })),
    )),
    ...(await packed(listSchedulesToWrite(plan), (some) => schedulesImported(some.map(({ after }) => after)))),
    ...splitIntoEventBatches(pairs).map((batch) => ({ kind: 'cardsPaired' as const, version, pairs: batch })),
    ...cardsToSuspend.map((card) => ({ kind: 'cardSuspended' as const, card })),
  ];
  if (events.length === 0 && !changesImportMembership(plan) && !renamesDeck(plan)) return ok(null);
  const held = buildImportChangedEvents(plan.import, version, 'holds', plan.holds);
  const released = releases.length > 0 ? buildImportChangedEvents(plan.import, version, 'releases', releases) : [];
  // Storing a name that the deck has anyway could hide one that the learner has typed on another device.
  const named = plan.deckName === plan.impliedName ? [] : [buildDeckNamedEvent(plan.import, plan.deckName, version)];
  return progress.append([...events, ...held, ...released, ...named], clock.now(), undefined, onProgress);
}

/**
 * Deletes the cards that an import has added or restored, and gives the others their earlier texts back. Whatever the
 * learner has typed since then stays.
 */
export async function undoImport(
  { progress, clock }: ImportServices,
  plan: ImportPlan,
  onProgress?: OnProgress,
): Written {
  const { texts, version, cardsToSuspend = [] } = plan;
  const rows = await progress.rows('ownCard');
  if (!rows.ok) return rows;
  const stored = new Map(rows.value.map((row) => [row.key, row]));
  const undo = (text: PlannedText): WritingEdit | null => undoOf(text, stored.get(text.key), version);
  const events = [
    ...(await packed(texts, (some) => buildTextsWrittenEvents('ownCard', some.map(undo), toUndoVersion(version)))),
    ...(await packed(listSchedulesToWrite(plan), (some) => schedulesImported(some.map(({ before }) => before)))),
    ...cardsToSuspend.map((card) => ({ kind: 'cardResumed' as const, card })),
    { kind: 'importUndone' as const, version },
  ];
  return progress.append(events, clock.now(), undefined, onProgress);
}

/** Packing measures every item, so the page gets to respond in between. */
const packed = <Item>(
  items: readonly Item[],
  pack: (some: readonly Item[]) => readonly EventBody[],
): Promise<readonly EventBody[]> => mapInSlices(items, MAX_EDITS_PER_EVENT, pack);

const schedulesImported = (schedules: readonly ImportedSchedule[]): readonly EventBody[] =>
  splitIntoEventBatches(schedules).map((cards) => ({ kind: 'schedulesImported', cards }));

function undoOf({ outcome, mine = {} }: PlannedText, row: WritingRow | undefined, version: string): WritingEdit | null {
  if (outcome.edit === null || !hasWritingContent(row)) return null;
  if (outcome.kind === 'added') return row.versions.at(-1)?.version === version ? buildDeleteEdit(row) : null;
  const written = outcome.edit.texts ?? {};
  const isAsImported = (field: string): boolean => getFieldText(row, field) === (written[field] ?? mine[field]);
  const earlier = Object.entries(mine).filter(([field]) => field in written && isAsImported(field));
  const edit = buildWritingEdit(row.key, row, withFittingMarkup(Object.fromEntries(earlier), row, mine));
  if (outcome.kind !== 'restored' || !Object.keys(mine).every(isAsImported)) return edit;
  return { ...edit, key: row.key, deletes: [...(buildDeleteEdit(row).deletes ?? []), toUndoVersion(version)] };
}

/** If the learner has typed a side since the import changed the markup, the card is Markdown, and a plain side is rewritten. */
function withFittingMarkup(earlier: FieldTexts, row: WritingRow, mine: FieldTexts): FieldTexts {
  const sides = ['prompt', 'answer'];
  const isTyped = (side: string): boolean => !(side in earlier) && getFieldText(row, side) !== mine[side];
  if (getFieldText(row, MARKUP_FIELD) === mine[MARKUP_FIELD] || !sides.some(isTyped)) return earlier;
  const inMarkdown = (side: string): string => {
    const [text = '', markup] = isTyped(side)
      ? [getFieldText(row, side), getFieldText(row, MARKUP_FIELD)]
      : [mine[side], mine[MARKUP_FIELD]];
    return markup ? text : plainTextToMarkdown(text);
  };
  return {
    ...earlier,
    ...Object.fromEntries(sides.map((side) => [side, inMarkdown(side)])),
    [MARKUP_FIELD]: 'markdown',
  };
}
