/** What the rows of a file are compared with. */
import { computeChecksum } from '#base/checksum.ts';
import { groupBy } from '#base/group-by.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { type CardText, emptyCardText, listCardVariants } from '#content/own-cards/own-card.ts';
import { cardTextToFields, writingToCardText } from '#study/progress/decks/own-card-fields.ts';
import { isWritingDeleted } from '#study/progress/writing/writing.ts';
import type { ComparableText } from './normalise-text.ts';
import { getLastImportedRow, getLastImportedSides } from './import-history.ts';
import type { ExistingCards } from './plan-text.ts';

/** The text as the learner has it, or had it before deleting it. */
function shownOf(key: string, { stored }: ExistingCards): CardText {
  const writing = stored.get(key);
  return writing ? writingToCardText({ ...writing, deletions: [] }) : emptyCardText;
}

/** The text as its file had it last time. If two files have brought rival texts, only the one that is shown counts. */
export function getLastImportedText(key: string, known: ExistingCards): ComparableText {
  const { markup, prompt, answer } = shownOf(key, known);
  const history = known.histories.get(key);
  return { markup, ...(history?.hasConflictingRows ? { prompt, answer } : getLastImportedSides(history, key)) };
}

/** A row is the same card if it says what its file said last time, or what the learner has made of that. */
export function listTextVersions(key: string, known: ExistingCards): readonly ComparableText[] {
  const last = getLastImportedText(key, known);
  const shown = shownOf(key, known);
  return last.prompt === shown.prompt && last.answer === shown.answer ? [last] : [last, shown];
}

const SUMMED_FIELDS = ['prompt', 'answer', 'reversed'] as const;

export function computeTextChecksums(text: CardText): string {
  const fields = cardTextToFields(text);
  return SUMMED_FIELDS.map((field) => computeChecksum(fields[field])).join(' ');
}

/** Of some rows, the log has only the checksums. */
export function getLastImportedChecksums(key: string, { histories }: ExistingCards): readonly string[] {
  const history = histories.get(key);
  const { checksums } = getLastImportedRow(history, key);
  return history?.hasConflictingRows ? [] : [SUMMED_FIELDS.map((field) => checksums[field]).join(' ')];
}

/** Whether the text is only gone because its import was removed. */
export function wasRemovedWithImport(key: string, { stored, removals }: ExistingCards): boolean {
  const writing = stored.get(key);
  return (
    writing !== undefined &&
    isWritingDeleted(writing) &&
    writing.deletions.every(({ version }) => removals.has(version))
  );
}

/**
 * Orders texts that a row fits equally well. An older release knows no pairs and makes a duplicate, so a text that the row
 * was paired with comes first, unless the learner has only reviewed or edited the other.
 */
export function sortByMatchPreference(
  keys: readonly string[],
  paired: ReadonlySet<string>,
  known: ExistingCards,
): readonly string[] {
  if (keys.length < 2) return keys;
  const rankOf = (key: string): number => {
    if (wasRemovedWithImport(key, known)) return 4;
    return (isInUse(key, known) ? 0 : 2) + (paired.has(key) ? 0 : 1);
  };
  const ranked = groupBy(new Set(keys), rankOf);
  return [0, 1, 2, 3, 4].flatMap((rank) => ranked.get(rank) ?? []);
}

function isInUse(key: string, known: ExistingCards): boolean {
  const writing = known.stored.get(key);
  if (writing === undefined || isWritingDeleted(writing)) return false;
  const isReviewed = listCardVariants(writingToCardText(writing)).some(
    (part) => known.rows.get(ownCardId(key, part))?.reps,
  );
  return isReviewed || (known.histories.get(key)?.typed.size ?? 0) > 0;
}
