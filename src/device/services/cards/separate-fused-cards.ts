import type { Result } from '#base/result.ts';
import { emptyImportsRow } from '#study/progress/decks/imports.ts';
import { buildSeparationEvents } from '#study/progress/decks/separate-cards.ts';
import type { Services } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { createVersionId } from '#device/services/study/version-id.ts';

/** Separates the fused cards with these keys in one transaction. A whole deck's worth wouldn't fit in the journal. */
export async function separateFusedCards(
  services: Pick<Services, 'progress' | 'clock' | 'newSeed'>,
  keys: readonly string[],
): Promise<Result<unknown, StorageError>> {
  const { progress, clock } = services;
  const [writings, imports, events] = await Promise.all([
    progress.rows('ownCard'),
    progress.rows('imports'),
    progress.events(),
  ]);
  if (!writings.ok) return writings;
  if (!imports.ok) return imports;
  if (!events.ok) return events;
  const input = { writings: writings.value, importsRow: imports.value[0] ?? emptyImportsRow, events: events.value };
  return progress.append(buildSeparationEvents(new Set(keys), input, createVersionId(services)), clock.now());
}
