import { useId, useState } from 'preact/hooks';
import type { WritingEdit } from '#study/progress/log/event.ts';
import { checkEventLimits, MAX_IDENTIFIER_CHARACTERS } from '#study/progress/log/log-limits.ts';
import { buildDeleteEdit, buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { hasWritingContent, getFieldText, type WritingRow } from '#study/progress/writing/writing.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Services } from '#device/services/services.ts';
import { createProgressReader } from '#view/features/page/progress-reader.ts';
import { createModelState, useScreenModel } from '#view/features/page/screen-model.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import { LengthNotice } from '#view/features/writing/length-notice.tsx';
import { ConflictResolver } from '#view/features/writing/conflict-resolver.tsx';
import { checkTextLength } from '#view/features/writing/text-length.ts';
import { serialiseLabSettings } from '#optional/lab/rules/settings-params.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { useConfirmDialog } from '#view/ui/controls/confirm-dialog.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import type { LabModel } from './lab-model.ts';
import styles from './lab-fields.module.css';
import { labHref, parseLabFragment } from './settings-link.ts';

const TOO_LONG_MESSAGE = 'This run is too long to save. To keep it, choose Share and copy its link.';

/**
 * Each saved configuration is stored as a writing (a versioned record of text that the learner typed). The row's key is
 * the configuration's name, and its only field, `link`, holds the settings as a URL fragment.
 */
function createSavedConfigsModel(services: Services) {
  const { state, set } = createModelState({
    rows: [] as readonly WritingRow[],
    error: null as StorageError | null,
    isTooLong: false,
  });
  const queue = createWriteQueue(services, (error) => set({ error }));
  const { watch } = createProgressReader(services.progress, {
    kinds: ['labSetUp'],
    read: () => services.progress.rows('labSetUp'),
    show: (rows) => rows.ok && set({ rows: rows.value.toSorted((a, b) => a.key.localeCompare(b.key)) }),
  });
  /** Resolves to whether the edit was saved. A `null` edit means that nothing changed, which counts as saved. */
  const write = async (edit: WritingEdit | null): Promise<boolean> => {
    const events = edit === null ? [] : buildTextsWrittenEvents('labSetUp', [edit], createVersionId(services));
    const isTooLong = events.some((event) => checkEventLimits(event) !== null);
    set({ isTooLong });
    if (isTooLong) announce(TOO_LONG_MESSAGE);
    return !isTooLong && (edit === null || queue.write(events));
  };
  return {
    state,
    watch,
    /** Replaces any configuration with the same name. */
    save: (name: string, link: string) =>
      write(
        buildWritingEdit(
          name,
          state.value.rows.find(({ key }) => key === name),
          { link },
        ),
      ),
    remove: (row: WritingRow) => write(buildDeleteEdit(row)),
    retry: queue.flush,
  };
}

/** A form that saves the lab's current settings under a name, and a list of the configurations saved so far. */
export function SavedLabConfigs({ model }: { readonly model: LabModel }) {
  const savedConfigs = useScreenModel(createSavedConfigsModel);
  const { rows, error, isTooLong } = savedConfigs.state.value;
  const [name, setName] = useState('');
  const [confirmDialog, askToConfirm] = useConfirmDialog();
  const nameFieldId = useId();
  const canSave = name.trim() !== '' && checkTextLength(name.trim(), MAX_IDENTIFIER_CHARACTERS) === null;
  const save = async () => {
    const saving = savedConfigs.save(name.trim(), serialiseLabSettings(model.getSettingsForSaving()));
    // Any other failed write is queued for a retry, so the name isn't needed again.
    if (!savedConfigs.state.value.isTooLong) setName('');
    if (await saving) announce(`Saved “${name.trim()}”.`);
  };
  const saveOrAsk = (): void => {
    if (!hasWritingContent(rows.find(({ key }) => key === name.trim()))) return void save();
    askToConfirm({
      title: `Replace “${name.trim()}”?`,
      text: 'You already have a configuration with this name. To keep both, cancel and choose another name.',
      action: 'Replace',
      onConfirm: () => void save(),
    });
  };
  const remove = async (row: WritingRow) => {
    if (!(await savedConfigs.remove(row))) return;
    announce(`Deleted “${row.key}”.`);
    // The button that opened the dialog was removed along with its row.
    document.getElementById(nameFieldId)?.focus();
  };
  const askToRemove = (row: WritingRow): void =>
    askToConfirm({
      title: `Delete “${row.key}”?`,
      text: 'This deletes the saved configuration, here and on your other devices.',
      action: 'Delete',
      onConfirm: () => void remove(row),
    });
  return (
    <>
      <form
        class={styles.save}
        onSubmit={(event) => {
          event.preventDefault();
          if (canSave) saveOrAsk();
        }}
      >
        <div class={styles.field}>
          <label class={styles.label} for={nameFieldId}>
            Configuration name
          </label>
          <input
            id={nameFieldId}
            class={styles.number}
            type="text"
            value={name}
            autoComplete="off"
            onInput={(event) => setName(event.currentTarget.value)}
          />
        </div>
        <Button type="submit" isDisabled={!canSave}>
          Save
        </Button>
      </form>
      <p class="quiet">If you’ve made any moves by hand, they’re saved too, and the run reopens at this moment.</p>
      <LengthNotice text={name.trim()} limit={MAX_IDENTIFIER_CHARACTERS} />
      {isTooLong && <Notice tone="bad">{TOO_LONG_MESSAGE}</Notice>}
      <StorageNotice error={error} onRetry={() => void savedConfigs.retry()} />
      <ul class={styles.faults} aria-label="Saved configurations">
        {rows.filter(hasWritingContent).map((row) => (
          <li key={row.key}>
            <a
              href={labHref(getFieldText(row, 'link'))}
              onClick={(event) => {
                event.preventDefault();
                const settings = parseLabFragment(getFieldText(row, 'link'));
                if (settings) model.startRun(settings);
              }}
            >
              {row.key}
            </a>
            <IconButton icon="cross" label={`Delete “${row.key}”`} onClick={() => askToRemove(row)} />
          </li>
        ))}
      </ul>
      {rows.map((row) => (
        <ConflictResolver key={row.key} kind="labSetUp" row={row} labels={{ link: `“${row.key}”` }} />
      ))}
      {confirmDialog}
    </>
  );
}
