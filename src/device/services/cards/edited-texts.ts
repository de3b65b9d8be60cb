import { ok, type Result } from '#base/result.ts';
import { toUndoVersion } from '#study/progress/decks/imports.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import { IMPORT_FIELD } from '#study/progress/writing/writing.ts';
import type { ProgressStore, StorageError } from '#device/storage/progress-store.ts';

/** Returns the keys of the own-card texts that the learner has written or edited by hand. This reads the whole log. */
export async function readEditedKeys(progress: ProgressStore): Promise<Result<ReadonlySet<string>, StorageError>> {
  const eventsResult = await progress.events();
  if (!eventsResult.ok) return eventsResult;
  const events = eventsResult.value.filter(isKnownEvent);
  const importVersions = new Set(
    events.flatMap((event) => (event.kind === 'rowsImported' ? [event.version, toUndoVersion(event.version)] : [])),
  );
  const editedKeys = new Set<string>();
  for (const event of events) {
    // The editor only changes one text at a time, so an event with several edits didn't come from it.
    if (event.kind !== 'textsWritten' || event.of !== 'ownCard' || event.edits.length > 1) continue;
    for (const { key, texts } of event.edits) {
      // Skip deletions, cards that an import created, and the edits of a re-import or its undo.
      if (texts && !texts[IMPORT_FIELD] && !importVersions.has(event.version)) editedKeys.add(key);
    }
  }
  return ok(editedKeys);
}
