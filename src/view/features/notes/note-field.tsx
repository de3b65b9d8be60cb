import type { Ref } from 'preact';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { LengthNotice } from '#view/features/writing/length-notice.tsx';
import { ConflictResolver } from '#view/features/writing/conflict-resolver.tsx';
import type { WritingEditor } from '#view/features/writing/use-writing.ts';
import type { NoteTarget } from './note.ts';
import styles from './note.module.css';

const LONGEST_QUOTE_CHARACTERS = 2000;
/** About as many characters as fit into a line of the field on a phone. */
const LINE_CHARACTERS = 32;
const MOST_ROWS = 12;

/** Writes a note together with what it is about. Without a place, the note is emptied, which removes it from the lists. */
export function updateNoteFields(writing: WritingEditor, place: NoteTarget | null, text: string): void {
  const { module = '', title = '', quote = '' } = place ?? {};
  const texts = { module, title, quote: quote.slice(0, LONGEST_QUOTE_CHARACTERS), text };
  for (const [field, value] of Object.entries(texts)) if (writing.text(field) !== value) writing.type(field, value);
}

interface NoteFieldProps {
  readonly writing: WritingEditor;
  readonly label: string;
  readonly describedBy?: string | undefined;
  readonly onInput: (text: string) => void;
  readonly fieldRef?: Ref<HTMLTextAreaElement>;
}

/** The text of a note, which saves itself and grows with what is typed. */
export function NoteField({ writing, label, describedBy, onInput, fieldRef = null }: NoteFieldProps) {
  const text = writing.text('text');
  const lines = text.split('\n').reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / LINE_CHARACTERS)), 0);
  return (
    <>
      <label class={`field ${styles.field}`}>
        <span class="quiet">{label}</span>
        <textarea
          ref={fieldRef}
          rows={Math.min(MOST_ROWS, Math.max(2, lines))}
          dir="auto"
          aria-describedby={describedBy}
          readOnly={!writing.isLoaded}
          value={text}
          onInput={({ currentTarget }) => onInput(currentTarget.value)}
          onBlur={() => void writing.save()}
        />
      </label>
      <LengthNotice text={text} />
      <ConflictResolver
        kind="note"
        row={writing.row}
        labels={{ text: 'Your note', quote: 'The quoted text', title: 'The title' }}
      />
      <StorageNotice error={writing.error} onRetry={() => void writing.retry()} />
    </>
  );
}
