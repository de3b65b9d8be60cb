/** Brings many own cards into the log at once, whole or not at all, and takes them out again. It reads no files. */
import { checksumOf } from '#base/checksum.ts';
import { ok, type Result } from '#base/result.ts';
import type { Pause } from '#card-files/limits.ts';
import { guidPrefix } from '#content/own-card-id.ts';
import { type CardText, partsOfText } from '#content/own-card.ts';
import type { WritingEdit } from '#progress/event.ts';
import { LONGEST_EVENT_CHARACTERS } from '#progress/limits.ts';
import { cardFields } from '#progress/own-card-fields.ts';
import { deletionOf, editOf, textsWritten } from '#progress/writing-edits.ts';
import { isPresent, textOf, type Texts } from '#progress/writing.ts';
import type { Instant } from '#scheduling/study-day.ts';
import type { Services } from '#services/services.ts';
import { newVersion } from '#services/study/new-version.ts';
import type { StorageFault } from '#services/study/progress-service.ts';
import { pauses } from './pauses.ts';

type Dependencies = Pick<Services, 'progress' | 'clock' | 'newSeed'>;

export interface IncomingCard {
  /** Stays the same when the card is imported again: its guid or, without one, something like its question. */
  readonly identity: string;
  readonly text: CardText;
}

export interface ImportPlan {
  /** These count cards, of which one text can give several. */
  readonly added: number;
  readonly updated: number;
  readonly unchanged: number;
  /** The indexes of incoming cards that are left out, because they repeat an earlier one exactly or do not fit an event. */
  readonly repeated: readonly number[];
  readonly tooLong: readonly number[];
  /** The indexes of those that are left out because they are one side or gap of a text that the learner has. */
  readonly known: readonly number[];
  readonly version: string;
  /** Each edit, with the texts that it replaces, which are `null` for a new card. */
  readonly changes: readonly { readonly edit: WritingEdit; readonly before: Texts | null }[];
}

/** Works out what an import would change, and writes nothing. `name` is what the list of cards calls the import. */
export async function planImport(
  services: Dependencies,
  incoming: readonly IncomingCard[],
  name: string,
  pause: Pause = pauses(),
): Promise<Result<ImportPlan, StorageFault>> {
  const rows = await services.progress.rows('ownCard');
  if (!rows.ok) return rows;
  const stored = new Map(rows.value.map((row) => [row.key, row]));
  const label = importLabel(name, services.clock.now());
  const counts = { added: 0, updated: 0, unchanged: 0 };
  const [repeated, tooLong, changes]: [number[], number[], ImportPlan['changes'][number][]] = [[], [], []];
  const known: number[] = [];
  const keyOf = keysInOneFile();
  for (const [index, card] of incoming.entries()) {
    if (index % 100 === 0) await pause(index / incoming.length);
    if (isPresent(stored.get(keyOfPart(card.identity)))) {
      known.push(index);
      continue;
    }
    const key = keyOf(card);
    if (key === null) {
      repeated.push(index);
      continue;
    }
    const row = stored.get(key);
    // Most files know nothing of concepts and lessons, so they leave alone what the learner has set.
    const { concept, place, ...fields } = cardFields(card.text);
    const texts = { ...fields, ...(concept && { concept }), ...(place && { place }) };
    const edit = editOf(key, row, isPresent(row) ? texts : { ...texts, import: label });
    if (JSON.stringify(edit).length > LONGEST_EVENT_CHARACTERS * 0.9) {
      tooLong.push(index);
      continue;
    }
    counts[edit === null ? 'unchanged' : isPresent(row) ? 'updated' : 'added'] += partsOfText(card.text).length;
    if (edit === null) continue;
    const replaced = Object.keys(edit.texts ?? {}).map((field) => [field, textOf(row, field)] as const);
    changes.push({ edit, before: isPresent(row) ? Object.fromEntries(replaced) : null });
  }
  return ok({ ...counts, repeated, tooLong, known, changes, version: newVersion(services) });
}

/** The export of all cards has a row for each side or gap of a text. Returns the key of that text, or ''. */
const keyOfPart = (guid: string): string =>
  guid.startsWith(guidPrefix) ? (/^([^.]+)\.(?:front|back|\d+)$/.exec(guid.slice(guidPrefix.length))?.[1] ?? '') : '';

/** Names an import in the list of cards, with the local time: "team.csv, 2026-03-01 09:30". */
const importLabel = (name: string, { at, offset }: Instant): string =>
  `${name.slice(0, 60)}, ${new Date(at + offset * 60_000).toISOString().slice(0, 16).replace('T', ' ')}`;

/**
 * Gives each card of a file the key of its text, or `null` if it repeats an earlier card. Cards that share an identity
 * but differ are numbered, so none of them is lost. A card that Quorum has exported keeps its key.
 */
function keysInOneFile(): (card: IncomingCard) => string | null {
  const seen = new Set<string>();
  const uses = new Map<string, number>();
  return ({ identity, text: { prompt, answer, isReversed } }) => {
    const whole = JSON.stringify([identity, prompt, answer, isReversed]);
    if (seen.has(whole)) return null;
    seen.add(whole);
    const earlier = uses.get(identity) ?? 0;
    uses.set(identity, earlier + 1);
    const exported = identity.startsWith(guidPrefix) ? identity.slice(guidPrefix.length) : '';
    if (earlier === 0 && /^[a-z0-9-]{1,40}$/.test(exported)) return exported;
    return checksumOf(`${earlier} ${identity}`);
  };
}

/** Writes straight to the log, in one transaction, because the journal has no room for an import. */
export function applyImport(services: Dependencies, plan: ImportPlan, onProgress?: (fraction: number) => void) {
  return write(
    services,
    plan.changes.map(({ edit }) => edit),
    plan.version,
    onProgress,
  );
}

/**
 * Deletes the cards that an import has added, and gives the others their earlier texts back. Whatever the learner has
 * typed since then stays.
 */
export async function undoImport(services: Dependencies, plan: ImportPlan, onProgress?: (fraction: number) => void) {
  const rows = await services.progress.rows('ownCard');
  if (!rows.ok) return rows;
  const stored = new Map(rows.value.map((row) => [row.key, row]));
  const edits = plan.changes.map(({ edit: { key, texts = {} }, before }) => {
    const row = stored.get(key);
    if (!isPresent(row)) return null;
    if (before === null) return row.versions.at(-1)?.version === plan.version ? deletionOf(row) : null;
    const untouched = Object.entries(before).filter(([field]) => textOf(row, field) === texts[field]);
    return editOf(key, row, Object.fromEntries(untouched));
  });
  return write(services, edits, newVersion(services), onProgress);
}

async function write(
  { progress, clock }: Dependencies,
  edits: readonly (WritingEdit | null)[],
  version: string,
  onProgress?: (fraction: number) => void,
): Promise<Result<unknown, StorageFault>> {
  const events = textsWritten('ownCard', edits, version);
  return events.length === 0 ? ok(null) : progress.record(events, clock.now(), undefined, onProgress);
}
