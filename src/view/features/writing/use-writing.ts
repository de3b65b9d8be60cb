import { useEffect } from 'preact/hooks';
import type { WritingKind, WritingRow } from '#study/progress/writing/writing.ts';
import { useServices } from '#device/services/services.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import { createWritingModel } from './writing-model.ts';

export type WritingEditor = ReturnType<typeof useWriting>;

/**
 * A writing whose fields save themselves. Call `type` for each input and `save` when a field loses the focus. The key
 * must stay the same for as long as the component lives. Pass the row as `known` if it has been read already.
 */
export function useWriting(kind: WritingKind, key: string, known?: WritingRow) {
  const { navigation } = useServices();
  const model = useScreenModel((services) => createWritingModel(services, kind, key, known));
  const isSaved = model.isSaved.value;
  useEffect(() => (isSaved ? undefined : navigation.holdUpdates()), [isSaved]);
  useEffect(() => {
    const save = () => void (model.isSaved.value || model.save());
    document.addEventListener('visibilitychange', save);
    const stop = onWindowEvents({ pagehide: save });
    return () => {
      document.removeEventListener('visibilitychange', save);
      stop();
    };
  }, []);
  const { row, error } = model.state.value;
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
