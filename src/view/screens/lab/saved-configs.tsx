import { useId, useState } from 'preact/hooks';
import type { WritingEdit } from '#study/progress/log/event.ts';
import { LONGEST_NAME_CHARACTERS } from '#study/progress/log/log-limits.ts';
import { deletionOf, editOf, textsWritten } from '#study/progress/writing/writing-edits.ts';
import { isPresent, textOf, type WritingRow } from '#study/progress/writing/writing.ts';
import { newVersion } from '#device/services/study/version-id.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import type { Services } from '#device/services/services.ts';
import { keepLoading, stateOf, useWatched } from '#view/features/page/screen-model.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { createWriteQueue } from '#view/features/saving/write-queue.ts';
import { LengthNotice } from '#view/features/writing/length-notice.tsx';
import { TextChoice } from '#view/features/writing/conflict-resolver.tsx';
import { tooLongWords } from '#view/features/writing/text-length.ts';
import { linkText } from '#simulation/lab/settings-params.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { LabModel } from './lab-model.ts';
import styles from './lab-fields.module.css';
import { labHref, settingsIn } from './settings-link.ts';

/** A set-up is a writing whose key is its name, and whose only field is the text of its link. */
function createSetUpsModel(services: Services) {
  const { state, set } = stateOf({ rows: [] as readonly WritingRow[], error: null as StorageError | null });
  const queue = createWriteQueue(services, (error) => set({ error }));
  const load = async () => {
    const rows = await services.progress.rows('labSetUp');
    if (rows.ok) set({ rows: rows.value.toSorted((one, other) => one.key.localeCompare(other.key)) });
  };
  const write = async (edit: WritingEdit | null) =>
    edit === null || queue.write(textsWritten('labSetUp', [edit], newVersion(services)));
  return {
    state,
    watch: () => keepLoading(services.progress, load, ['labSetUp']),
    /** Replaces a set-up of the same name. */
    save: (name: string, link: string) =>
      write(
        editOf(
          name,
          state.value.rows.find(({ key }) => key === name),
          { link },
        ),
      ),
    remove: (row: WritingRow) => write(deletionOf(row)),
    retry: queue.flush,
  };
}

export function SavedSetUps({ model }: { readonly model: LabModel }) {
  const setUps = useWatched(createSetUpsModel);
  const { rows, error } = setUps.state.value;
  const [name, setName] = useState('');
  const id = useId();
  const canSave = name.trim() !== '' && tooLongWords(name.trim(), LONGEST_NAME_CHARACTERS) === null;
  const save = async () => {
    setName('');
    if (await setUps.save(name.trim(), linkText(model.settings.peek()))) announce(`Saved “${name.trim()}”.`);
  };
  const remove = async (row: WritingRow) => {
    document.getElementById(id)?.focus();
    if (await setUps.remove(row)) announce(`Deleted “${row.key}”.`);
  };
  return (
    <>
      <form
        class={styles.save}
        onSubmit={(event) => {
          event.preventDefault();
          if (canSave) void save();
        }}
      >
        <div class={styles.field}>
          <label class={styles.label} for={id}>
            Configuration name
          </label>
          <input
            id={id}
            class={styles.number}
            type="text"
            value={name}
            autoComplete="off"
            onInput={(event) => setName(event.currentTarget.value)}
          />
        </div>
        <Button type="submit" isOff={!canSave}>
          Save
        </Button>
      </form>
      <LengthNotice text={name.trim()} limit={LONGEST_NAME_CHARACTERS} />
      <StorageNotice error={error} onRetry={() => void setUps.retry()} />
      <ul class={styles.faults} aria-label="Saved configurations">
        {rows.filter(isPresent).map((row) => (
          <li key={row.key}>
            <a
              href={labHref(textOf(row, 'link'))}
              onClick={(event) => {
                event.preventDefault();
                const settings = settingsIn(textOf(row, 'link'));
                if (settings) model.change(settings);
              }}
            >
              {row.key}
            </a>
            <IconButton icon="cross" label={`Delete “${row.key}”`} onClick={() => void remove(row)} />
          </li>
        ))}
      </ul>
      {rows.map((row) => (
        <TextChoice key={row.key} kind="labSetUp" row={row} labels={{ link: `“${row.key}”` }} />
      ))}
    </>
  );
}
