/** What the rows of a file are compared with. */
import { checksumOf } from '#base/checksum.ts';
import { groupedBy } from '#base/group-by.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { type CardText, emptyCardText, partsOfText } from '#content/own-cards/own-card.ts';
import { cardFields, cardTextOf } from '#study/progress/decks/own-card-fields.ts';
import { isDeleted } from '#study/progress/writing/writing.ts';
import type { Written } from './normalise-text.ts';
import { lastRowOf, lastSidesOf } from './import-history.ts';
import type { Known } from './plan-text.ts';

/** The text as the learner has it, or had it before deleting it. */
function shownOf(key: string, { stored }: Known): CardText {
  const writing = stored.get(key);
  return writing ? cardTextOf({ ...writing, deletions: [] }) : emptyCardText;
}

/** The text as its file had it last time. If two files have brought rival texts, only the one that is shown counts. */
export function lastTextOf(key: string, known: Known): Written {
  const { markup, prompt, answer } = shownOf(key, known);
  const history = known.histories.get(key);
  return { markup, ...(history?.hasRivalRows ? { prompt, answer } : lastSidesOf(history, key)) };
}

/** A row is the same card if it says what its file said last time, or what the learner has made of that. */
export function versionsOf(key: string, known: Known): readonly Written[] {
  const last = lastTextOf(key, known);
  const shown = shownOf(key, known);
  return last.prompt === shown.prompt && last.answer === shown.answer ? [last] : [last, shown];
}

const SUMMED_FIELDS = ['prompt', 'answer', 'reversed'] as const;

export function checksumsOf(text: CardText): string {
  const fields = cardFields(text);
  return SUMMED_FIELDS.map((field) => checksumOf(fields[field])).join(' ');
}

/** Of some rows, the log has only the checksums. */
export function lastChecksumsOf(key: string, { histories }: Known): readonly string[] {
  const history = histories.get(key);
  const { checksums } = lastRowOf(history, key);
  return history?.hasRivalRows ? [] : [SUMMED_FIELDS.map((field) => checksums[field]).join(' ')];
}

/** Whether the text is only gone because its import was removed. */
export function isRemoved(key: string, { stored, removals }: Known): boolean {
  const writing = stored.get(key);
  return writing !== undefined && isDeleted(writing) && writing.deletions.every(({ version }) => removals.has(version));
}

/**
 * Orders texts that a row fits equally well. An older release knows no pairs and makes a duplicate, so a text that the row
 * was paired with comes first, unless the learner has only reviewed or edited the other.
 */
export function byPreference(keys: readonly string[], paired: ReadonlySet<string>, known: Known): readonly string[] {
  if (keys.length < 2) return keys;
  const rankOf = (key: string): number => {
    if (isRemoved(key, known)) return 4;
    return (isInUse(key, known) ? 0 : 2) + (paired.has(key) ? 0 : 1);
  };
  const ranked = groupedBy(new Set(keys), rankOf);
  return [0, 1, 2, 3, 4].flatMap((rank) => ranked.get(rank) ?? []);
}

function isInUse(key: string, known: Known): boolean {
  const writing = known.stored.get(key);
  if (writing === undefined || isDeleted(writing)) return false;
  const isReviewed = partsOfText(cardTextOf(writing)).some((part) => known.rows.get(ownCardId(key, part))?.reps);
  return isReviewed || (known.histories.get(key)?.typed.size ?? 0) > 0;
}
