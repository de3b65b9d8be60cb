import { findClozeNumbers } from '#content/own-cards/clozes.ts';
import { renumberEditedClozes } from '#content/own-cards/edited-clozes.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { type CardText, listCardVariants } from '#content/own-cards/own-card.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';

export interface CardEdit {
  /** The text to save, with its clozes renumbered so that none takes over another's schedule. */
  readonly text: CardText;
  /** How many reviewed cards the text would stop producing. A row that can't be read counts too. */
  readonly removedCount: number;
}

/** Works out what saving the learner's edit of a stored card text would do. */
export async function planCardEdit(
  progress: ProgressStore,
  key: string,
  before: CardText,
  after: CardText,
): Promise<CardEdit> {
  const mayMoveClozes = after.prompt !== before.prompt && findClozeNumbers(after.prompt).length > 0;
  const prompt = mayMoveClozes
    ? renumberEditedClozes(after.prompt, [...(await readLoggedPrompts(progress, key)), before.prompt])
    : after.prompt;
  const text = { ...after, prompt };
  const keptVariants = listCardVariants(text);
  const removedVariants = listCardVariants(before).filter((variant) => !keptVariants.includes(variant));
  const rows = await Promise.all(removedVariants.map((variant) => progress.row('card', ownCardId(key, variant))));
  return { text, removedCount: rows.filter((row) => !row.ok || row.value?.memory).length };
}

/** Only the log has a text's earlier questions. If it can't be read, the edit is compared with the current one. */
async function readLoggedPrompts(progress: ProgressStore, key: string): Promise<readonly string[]> {
  const events = await progress.subjectEvents(`ownCard:${key}`);
  return (events.ok ? events.value : [])
    .filter(isKnownEvent)
    .flatMap((event) => (event.kind === 'textsWritten' && event.of === 'ownCard' ? event.edits : []))
    .flatMap((edit) => (edit.key === key ? (edit.texts?.['prompt'] ?? []) : []));
}
