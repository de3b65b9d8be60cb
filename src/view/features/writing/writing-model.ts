/**
 * Edits one writing. Every keystroke goes into the journal, where it replaces the one before, and the log gets a single
 * event when the learner leaves the field. A text that is too long for the log stays as a draft.
 */
import { computed } from '@preact/signals';
import type { WritingEdit } from '#study/progress/log/event.ts';
import {
  applyWritingEdit,
  buildDeleteEdit,
  buildWritingEdit,
  buildTextsWrittenEvents,
} from '#study/progress/writing/writing-edits.ts';
import {
  createEmptyWriting,
  getFieldText,
  type FieldTexts,
  type WritingKind,
  type WritingRow,
} from '#study/progress/writing/writing.ts';
import { openDraft } from '#device/services/device/drafts.ts';
import type { JournalEntry } from '#device/services/journal/journal.ts';
import { moveEntryToLog } from '#device/services/journal/journal-to-log.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import type { Services } from '#device/services/services.ts';
import { loadAndWatch, createModelState } from '#view/features/page/screen-model.ts';
import { createWriteQueue } from '#view/features/saving/write-queue.ts';
import { checkTextLength } from './text-length.ts';

interface WritingState {
  /** The writing in the log and the journal, without what is being typed. `null` until the log has been read. */
  readonly row: WritingRow | null;
  readonly typing: Typing | null;
  /** Texts that stay in their fields, but cannot be saved until the learner shortens them. */
  readonly tooLong: FieldTexts;
  /** Whether the journal holds changes that the log does not have yet. */
  readonly isWaiting: boolean;
  readonly error: StorageError | null;
}

/** What has been typed since the last save. */
interface Typing {
  /** The row that was shown when the typing began. Versions that arrive later were not seen, so they are not replaced. */
  readonly shown: WritingRow;
  readonly texts: FieldTexts;
  readonly version: string;
  readonly entry: JournalEntry;
}

/** Applies the changes that still wait in the journal to the rows of the log, and adds the writings that are new. */
export function applyJournalEdits(
  kind: WritingKind,
  rows: readonly WritingRow[],
  entries: readonly JournalEntry[],
): ReadonlyMap<string, WritingRow> {
  const byKey = new Map(rows.map((row) => [row.key, row]));
  for (const { at, events } of entries) {
    for (const event of events) {
      if (event.kind !== 'textsWritten' || event.of !== kind) continue;
      for (const edit of event.edits) {
        byKey.set(
          edit.key,
          applyWritingEdit(byKey.get(edit.key) ?? createEmptyWriting(edit.key), edit, event.version, at),
        );
      }
    }
  }
  return byKey;
}

export function createWritingModel(services: Services, kind: WritingKind, key: string, known?: WritingRow) {
  const { progress, journal, clock } = services;
  const draft = openDraft<FieldTexts>(`too long ${kind} ${key}`);
  const { state, set } = createModelState<WritingState>({
    row: known ?? null,
    typing: null,
    tooLong: draft.restored ?? {},
    isWaiting: false,
    error: null,
  });
  const queue = createWriteQueue(services, (error) => set({ error }));

  const after = (row: WritingRow, entries: readonly JournalEntry[]) =>
    applyJournalEdits(kind, [row], entries).get(key) ?? row;
  const waitingEntries = () =>
    journal
      .entries()
      .filter(({ token }) => token !== state.value.typing?.entry.token)
      .filter((entry) => applyJournalEdits(kind, [], [entry]).has(key));

  const load = async () => {
    await queue.leftoversWritten;
    const stored = await progress.row(kind, key);
    const waiting = waitingEntries();
    const row = (stored.ok ? stored.value : state.value.row) ?? createEmptyWriting(key);
    set({ row: after(row, waiting), isWaiting: waiting.length > 0, ...(!stored.ok && { error: stored.error }) });
  };

  /** Writes an entry of the journal to the log. Resolves to whether that has succeeded. */
  const commit = async (entry: JournalEntry): Promise<boolean> => {
    set({ row: after(state.value.row ?? createEmptyWriting(key), [entry]), typing: null, isWaiting: true });
    await queue.add(() => moveEntryToLog(services, entry));
    set({ isWaiting: waitingEntries().length > 0 });
    return !state.value.isWaiting;
  };

  const addToJournal = (edit: WritingEdit, version = createVersionId(services)) =>
    journal.add(buildTextsWrittenEvents(kind, [edit], version), clock.now());

  const keepTooLong = (tooLong: FieldTexts): void => {
    if (Object.keys(tooLong).length > 0) draft.save(tooLong);
    else draft.remove();
    set({ tooLong });
  };

  const type = (field: string, text: string): void => {
    const { [field]: _earlier, ...others } = state.value.tooLong;
    if (checkTextLength(text) !== null) return keepTooLong({ ...others, [field]: text });
    keepTooLong(others);
    const before = state.value.typing;
    // Another tab or screen may have moved the entry to the log, and then the typing goes on from that version.
    if (before && !journal.entries().some(({ token }) => token === before.entry.token)) void commit(before.entry);
    const { typing, row } = state.value;
    const shown = typing?.shown ?? row ?? createEmptyWriting(key);
    const texts = { ...typing?.texts, [field]: text };
    const edit = buildWritingEdit(key, shown, texts);
    if (edit === null) set({ typing: null });
    else {
      // The last keystroke is named too, in case that it is on its way to the log at this very moment.
      const last = typing
        ? Object.keys(edit.texts ?? {}).map((name) => ({ field: name, version: typing.version }))
        : [];
      const version = createVersionId(services);
      const entry = addToJournal({ ...edit, replaces: [...(edit.replaces ?? []), ...last] }, version);
      set({ typing: { shown, texts, version, entry } });
    }
    if (typing) journal.remove(typing.entry);
  };

  const isTooLong = computed(() => Object.keys(state.value.tooLong).length > 0);

  /** Resolves to whether the log now holds everything that was typed. */
  const save = async (): Promise<boolean> => {
    const { typing } = state.value;
    if (typing) return (await commit(typing.entry)) && !isTooLong.value;
    await queue.flush();
    set({ isWaiting: waitingEntries().length > 0 });
    return !state.value.isWaiting && !isTooLong.value;
  };

  /** Begins to save what was typed, and returns the writing with it. */
  const finish = (): WritingRow => {
    if (state.value.typing) void save();
    return state.value.row ?? createEmptyWriting(key);
  };

  return {
    state,
    isSaved: computed(() => state.value.typing === null && !state.value.isWaiting && !isTooLong.value),
    isTooLong,
    text: (field: string): string =>
      state.value.tooLong[field] ??
      state.value.typing?.texts[field] ??
      getFieldText(state.value.row ?? undefined, field),
    type,
    save,
    finish,
    remove: (): Promise<boolean> => {
      keepTooLong({});
      return commit(addToJournal(buildDeleteEdit(finish())));
    },
    /** Loads, and loads again after each change. Returns a function that stops this and saves what was typed. */
    watch: () => {
      const stop = loadAndWatch(progress, load, [kind]);
      return () => {
        stop();
        finish();
      };
    },
    retry: async () => {
      await queue.flush();
      await load();
    },
  };
}
