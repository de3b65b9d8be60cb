import { ok, type Result } from '#base/result.ts';
import {
  type DatedNote,
  chooseExplanationNote,
  findLastExplanation,
} from '#study/progress/writing/explanation-notes.ts';
import type { WritingRow } from '#study/progress/writing/writing.ts';
import type { JournalEntry } from '#device/services/journal/journal.ts';
import { isOutdatedKeystroke } from '#device/services/journal/typing-runs.ts';
import type { Services } from '#device/services/services.ts';
import { PROMPT_REVISION } from '#device/services/study/explanation-event.ts';
import { type GradePreview, previewGrades } from '#device/services/study/grading.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { applyJournalEdits } from '#view/features/writing/writing-model.ts';

export interface PromptProgress {
  readonly preview: GradePreview;
  /** The note that the next answer is typed into. */
  readonly note: WritingRow;
  readonly lastAnswer: DatedNote | undefined;
}

/** Reads everything that `ExplainQuestion` needs, so that its field works from the moment it appears. */
export async function readPromptProgress(
  services: Services,
  promptIds: readonly string[],
): Promise<Result<readonly PromptProgress[], StorageError>> {
  // The journal is read first, because an entry leaves it only after it has reached the log.
  const entries: JournalEntry[] = [];
  for (const entry of services.journal.entries()) {
    if (!(await isOutdatedKeystroke(services.progress, entry))) entries.push(entry);
  }
  const [rows, previews] = await Promise.all([
    services.progress.rows('note'),
    Promise.all(promptIds.map((id) => previewGrades(services, id, PROMPT_REVISION))),
  ]);
  if (!rows.ok) return rows;
  const notes = applyJournalEdits('note', rows.value, entries);
  const prompts: PromptProgress[] = [];
  for (const result of previews) {
    if (!result.ok) return result;
    const { card, row, today } = result.value;
    const markedDay = row?.lastDay ?? null;
    prompts.push({
      preview: result.value,
      note: chooseExplanationNote(notes, card, markedDay, today),
      lastAnswer: findLastExplanation(notes, card, markedDay),
    });
  }
  return ok(prompts);
}
