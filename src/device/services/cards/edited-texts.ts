import { ok, type Result } from '#base/result.ts';
import { toUndoVersion } from '#study/progress/decks/imports.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import { IMPORT_FIELD } from '#study/progress/writing/writing.ts';
import type { ProgressStore, StorageError } from '#device/services/study/progress-service.ts';

/** The keys of the imported texts that the learner has changed by hand. It reads the whole log. */
export async function readEditedKeys(progress: ProgressStore): Promise<Result<ReadonlySet<string>, StorageError>> {
  const read = await progress.events();
  if (!read.ok) return read;
  const events = read.value.filter(isKnownEvent);
  const ofImports = new Set(
    events.flatMap((event) => (event.kind === 'rowsImported' ? [event.version, toUndoVersion(event.version)] : [])),
  );
  const edited = new Set<string>();
  for (const event of events) {
    // The editor changes one text at a time.
    if (event.kind !== 'textsWritten' || event.of !== 'ownCard' || event.edits.length > 1) continue;
    for (const { key, texts } of event.edits) {
      if (texts && !texts[IMPORT_FIELD] && !ofImports.has(event.version)) edited.add(key);
    }
  }
  return ok(edited);
}
