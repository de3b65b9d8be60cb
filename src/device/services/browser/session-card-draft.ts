/**
 * A tab's `sessionStorage` can hold one card's unsaved text in a format that the app no longer writes: a flat object
 * with the typed fields, and the card's key in `card`.
 */
import { parseJsonOrNull } from '#base/parse-json.ts';
import { openDraft } from './drafts.ts';
import { readWebStorage, writeWebStorage } from './web-storage.ts';

/**
 * Turns that text into an ordinary draft, if it belongs to `subject` and `subject` has no draft yet. This has to wait
 * until the form opens, because a draft also records the stored card that it started from, which `initialValue` holds.
 */
export function migrateSessionCardDraft(subject: string, initialValue: unknown): void {
  const { card, ...typedFields } = (parseJsonOrNull(readWebStorage('sessionStorage', 'typedWords')) ?? {}) as {
    readonly card?: string;
  };
  // An own card's draft has its text under `fields`, and a course card's rewording has it under `words`.
  const textKey = { [`ownCard ${card}`]: 'fields', [`wording ${card}`]: 'words' }[subject];
  if (card === undefined || textKey === undefined) return;
  const draft = openDraft(subject);
  if (draft.restored !== undefined) return;
  const value = initialValue as Readonly<Record<string, object>>;
  draft.save({ ...value, [textKey]: { ...value[textKey], ...typedFields } });
  writeWebStorage('sessionStorage', 'typedWords', null);
}
