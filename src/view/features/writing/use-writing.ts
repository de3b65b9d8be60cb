import { useEffect } from 'preact/hooks';
import type { WritingKind, WritingRow } from '#study/progress/writing/writing.ts';
import { useServices } from '#device/services/services.ts';
import { onPageLeave } from '#view/features/saving/on-page-leave.ts';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import { createWritingModel } from './writing-model.ts';

export type WritingEditor = ReturnType<typeof useWriting>;

/**
 * Edits a writing (text that the learner types, such as a note) whose fields autosave. Call `type` on each input event
 * and `save` when a field loses focus. It also saves after a pause, and when the page is hidden or the component unmounts.
 *
 * `key` must not change while the component is mounted. Pass `initialRow` if the row has already been read.
 */
export function useWriting(kind: WritingKind, key: string, initialRow?: WritingRow) {
  const { navigation } = useServices();
  const model = useScreenModel((services) => createWritingModel(services, kind, key, initialRow));
  const isSaved = model.isSaved.value;
  const { row, error, isEditing } = model.state.value;
  // Don't prompt the learner to reload for an update while they're typing or have unsaved text.
  const isBusy = isEditing || !isSaved;
  useEffect(() => (isBusy ? navigation.suppressUpdatePrompt() : undefined), [isBusy]);
  useEffect(() => onPageLeave(() => void (model.isSaved.value || model.save())), []);
  const isTooLong = model.isTooLong.value;
  const { text, type, save, finish, remove, retry } = model;
  return {
    isLoaded: row !== null,
    row: row ?? undefined,
    error,
    isSaved,
    isTooLong,
    text,
    type,
    save,
    finish,
    remove,
    retry,
  };
}
