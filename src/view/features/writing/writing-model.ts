/**
 * The model for editing one writing, such as a note. Text is saved in two stages. Each keystroke goes into the journal
 * (a write-ahead buffer in `localStorage`), replacing the previous keystroke's entry. The log then gets a single event
 * when the learner pauses or leaves the field. Text that's too long for the log is stored as a draft instead.
 */
import { computed } from '@preact/signals';
import type { WritingEdit } from '#study/progress/log/event.ts';
import { getAutosaveTime, type TypingTimes } from '#study/progress/writing/autosave.ts';
import {
  applyWritingEdit,
  buildDeleteEdit,
  buildWritingEdit,
  buildTextsWrittenEvents,
} from '#study/progress/writing/writing-edits.ts';
import {
  createEmptyWriting,
  getFieldText,
  preferVersions,
  type FieldTexts,
  type WritingKind,
  type WritingRow,
} from '#study/progress/writing/writing.ts';
import { openDraft } from '#device/services/browser/drafts.ts';
import type { JournalEntry } from '#device/services/journal/journal.ts';
import { moveEntryToLog } from '#device/services/journal/journal-to-log.ts';
import { getKeystrokeVersion } from '#device/services/journal/typing-runs.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Services } from '#device/services/services.ts';
import { createProgressReader } from '#view/features/page/progress-reader.ts';
import { createModelState } from '#view/features/page/screen-model.ts';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import { checkTextLength } from './text-length.ts';

interface WritingState {
  /** The writing according to the log and the journal, excluding `typing`. `null` until the log has been read. */
  readonly row: WritingRow | null;
  readonly typing: TypingState | null;
  /** Text that stays in its field but can't be saved until the learner shortens it. */
  readonly tooLongTexts: FieldTexts;
  /** Whether the journal has edits to this writing, other than `typing`, that haven't been written to the log yet. */
  readonly hasPendingWrites: boolean;
  /** True from a keystroke until the learner leaves the field, even if an autosave has stored their text. */
  readonly isEditing: boolean;
  readonly error: StorageError | null;
}

/** The edits typed since the last save. */
interface TypingState {
  /**
   * The row on screen when typing started. The edit only replaces this row's versions, because the learner hasn't seen
   * any that arrive later.
   */
  readonly baseRow: WritingRow;
  /** The latest text of each field that has been typed in. */
  readonly texts: FieldTexts;
  /** The latest keystroke's version ID and journal entry. */
  readonly version: string;
  readonly entry: JournalEntry;
  /** When the first of these edits was typed, on the `pageAgeMs` clock. */
  readonly firstKeyMs: number;
}

/**
 * Applies the journal's pending edits to the rows from the log, adding a row for each new writing. Returns them by key.
 */
export function applyJournalEdits(
  kind: WritingKind,
  rows: readonly WritingRow[],
  entries: readonly JournalEntry[],
): ReadonlyMap<string, WritingRow> {
  const rowsByKey = new Map(rows.map((row) => [row.key, row]));
  for (const { at, events } of entries) {
    for (const event of events) {
      if (event.kind !== 'textsWritten' || event.of !== kind) continue;
      for (const edit of event.edits) {
        rowsByKey.set(
          edit.key,
          applyWritingEdit(rowsByKey.get(edit.key) ?? createEmptyWriting(edit.key), edit, event.version, at),
        );
      }
    }
  }
  return rowsByKey;
}

export function createWritingModel(services: Services, kind: WritingKind, key: string, initialRow?: WritingRow) {
  const { progress, journal, clock } = services;
  const draft = openDraft<FieldTexts>(`too long ${kind} ${key}`);
  const { state, set } = createModelState<WritingState>({
    row: initialRow ?? null,
    typing: null,
    tooLongTexts: draft.restored ?? {},
    hasPendingWrites: false,
    isEditing: false,
    error: null,
  });
  const queue = createWriteQueue(services, (error) => set({ error }));
  /** The versions that were typed here. They stay in the field if another tab or device writes a conflicting one. */
  const ownVersions = new Set<string>();
  let runId = createVersionId(services);
  let keystrokeCount = 0;
  let autosaveTimer: ReturnType<typeof setTimeout> | undefined;
  let lastSave: TypingTimes['lastSave'] = null;

  const applyEntries = (row: WritingRow, entries: readonly JournalEntry[]) =>
    applyJournalEdits(kind, [row], entries).get(key) ?? row;
  /** Returns the journal entries that edit this writing, except for the one that's being typed. */
  const listPendingEntries = () =>
    journal
      .entries()
      .filter(({ token }) => token !== state.value.typing?.entry.token)
      .filter((entry) => applyJournalEdits(kind, [], [entry]).has(key));

  const reader = createProgressReader(progress, {
    kinds: [kind],
    read: () => queue.leftoversWritten.then(() => progress.row(kind, key)),
    show: (rowResult) => {
      const pendingEntries = listPendingEntries();
      const row = (rowResult.ok ? rowResult.value : state.value.row) ?? createEmptyWriting(key);
      set({
        row: preferVersions(applyEntries(row, pendingEntries), ownVersions),
        hasPendingWrites: pendingEntries.length > 0,
        ...(!rowResult.ok && { error: rowResult.error }),
      });
    },
  });

  /** Shows an entry's edit at once, and writes it to the log. Resolves to true if no edits are left waiting. */
  const commit = async (entry: JournalEntry): Promise<boolean> => {
    set({
      row: applyEntries(state.value.row ?? createEmptyWriting(key), [entry]),
      typing: null,
      hasPendingWrites: true,
    });
    await queue.add(() => moveEntryToLog(services, entry));
    set({ hasPendingWrites: listPendingEntries().length > 0 });
    return !state.value.hasPendingWrites;
  };

  const endTypingRun = ({ version, entry }: TypingState): Promise<boolean> => {
    clearTimeout(autosaveTimer);
    ownVersions.add(version);
    runId = createVersionId(services);
    return commit(entry);
  };

  const scheduleAutosave = (typing: TypingState): void => {
    const nowMs = services.pageAgeMs();
    const atMs = getAutosaveTime({ firstKeyMs: typing.firstKeyMs, lastKeyMs: nowMs, lastSave });
    autosaveTimer = setTimeout(() => {
      lastSave = { atMs, textCharacters: JSON.stringify(typing.texts).length };
      void endTypingRun(typing);
    }, atMs - nowMs);
  };

  const addToJournal = (edit: WritingEdit, version = createVersionId(services)) =>
    journal.add(buildTextsWrittenEvents(kind, [edit], version), clock.now());

  const setTooLongTexts = (tooLongTexts: FieldTexts): void => {
    if (Object.keys(tooLongTexts).length > 0) draft.save(tooLongTexts);
    else draft.remove();
    set({ tooLongTexts });
  };

  /** Handles a keystroke. `text` is the field's whole new text. */
  const type = (field: string, text: string): void => {
    const { [field]: _previousText, ...otherFields } = state.value.tooLongTexts;
    if (checkTextLength(text) !== null) return setTooLongTexts({ ...otherFields, [field]: text });
    setTooLongTexts(otherFields);
    const previousTyping = state.value.typing;
    // Another tab or screen may have moved the entry to the log, in which case typing continues from that version.
    if (previousTyping && !journal.entries().some(({ token }) => token === previousTyping.entry.token)) {
      void endTypingRun(previousTyping);
    }
    clearTimeout(autosaveTimer);
    const { typing, row } = state.value;
    const baseRow = typing?.baseRow ?? row ?? createEmptyWriting(key);
    const texts = { ...typing?.texts, [field]: text };
    const edit = buildWritingEdit(key, baseRow, texts);
    // There's no edit if the text is back to how it started.
    if (edit === null) set({ typing: null });
    else {
      // Also replace the previous keystroke's version, in case it's being written to the log right now.
      const previousVersions = typing
        ? Object.keys(edit.texts ?? {}).map((name) => ({ field: name, version: typing.version }))
        : [];
      const version = getKeystrokeVersion(runId, ++keystrokeCount);
      const entry = addToJournal({ ...edit, replaces: [...(edit.replaces ?? []), ...previousVersions] }, version);
      const nextTyping = { baseRow, texts, version, entry, firstKeyMs: typing?.firstKeyMs ?? services.pageAgeMs() };
      set({ typing: nextTyping, isEditing: true });
      scheduleAutosave(nextTyping);
    }
    // Only remove the previous keystroke's entry now that its replacement, if any, is in the journal.
    if (typing) journal.remove(typing.entry);
  };

  const isTooLong = computed(() => Object.keys(state.value.tooLongTexts).length > 0);

  /** Writes any edits to the log, and resolves to whether it now holds everything that was typed. */
  const save = async (): Promise<boolean> => {
    const { typing } = state.value;
    set({ isEditing: false });
    if (typing) return (await endTypingRun(typing)) && !isTooLong.value;
    await queue.flush();
    set({ hasPendingWrites: listPendingEntries().length > 0 });
    return !state.value.hasPendingWrites && !isTooLong.value;
  };

  /** Starts saving anything that was typed, and returns the writing with those edits applied, without waiting. */
  const finish = (): WritingRow => {
    if (state.value.typing) void save();
    return state.value.row ?? createEmptyWriting(key);
  };

  return {
    state,
    isSaved: computed(() => state.value.typing === null && !state.value.hasPendingWrites && !isTooLong.value),
    isTooLong,
    /** Returns the text to show in a field, including unsaved edits. */
    text: (field: string): string =>
      state.value.tooLongTexts[field] ??
      state.value.typing?.texts[field] ??
      getFieldText(state.value.row ?? undefined, field),
    type,
    save,
    finish,
    /** Deletes the writing. */
    remove: (): Promise<boolean> => {
      setTooLongTexts({});
      return commit(addToJournal(buildDeleteEdit(finish())));
    },
    /**
     * Loads the writing, and reloads it after each change. Returns a function that stops watching and saves any edits.
     */
    watch: () => {
      const stopWatching = reader.watch();
      return () => {
        stopWatching();
        finish();
      };
    },
    retry: async () => {
      await queue.flush();
      await reader.reload();
    },
  };
}
