import type { RefObject, VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { useTypeAhead } from '#view/ui/controls/type-ahead.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { LengthNotice } from '#view/features/writing/length-notice.tsx';
import { ConflictResolver } from '#view/features/writing/conflict-resolver.tsx';
import type { WritingEditor } from '#view/features/writing/use-writing.ts';
import type { NoteTarget } from './note.ts';
import styles from './note.module.css';

const MAX_QUOTE_CHARACTERS = 2000;
/** Roughly how many characters fit on one line of the field on a phone. */
const CHARACTERS_PER_LINE = 32;
const MAX_ROWS = 12;

/**
 * Sets a note's text and the details of its target. A `null` target clears those details, so with empty text, the note
 * disappears from the lists.
 */
export function updateNoteFields(
  editor: Pick<WritingEditor, 'text' | 'type'>,
  target: Omit<NoteTarget, 'key'> | null,
  text: string,
): void {
  const { module = '', title = '', quote = '' } = target ?? {};
  const fields = { module, title, quote: quote.slice(0, MAX_QUOTE_CHARACTERS), text };
  for (const [field, value] of Object.entries(fields)) if (editor.text(field) !== value) editor.type(field, value);
}

interface NoteFieldProps {
  readonly editor: WritingEditor;
  readonly label: string;
  readonly describedBy?: string | undefined;
  readonly onInput: (text: string) => void;
  readonly fieldRef?: RefObject<HTMLTextAreaElement | null>;
  /** Set if the screen asks for this text, so that typing goes into the field even before it has the focus. */
  readonly takesTyping?: boolean;
}

/** The text area for a note. It saves automatically, and grows as the learner types. */
export function NoteField({ editor, label, describedBy, onInput, takesTyping = false, ...props }: NoteFieldProps) {
  const localRef = useRef<HTMLTextAreaElement>(null);
  const fieldRef = props.fieldRef ?? localRef;
  useTypeAhead(fieldRef, takesTyping);
  // A note has several fields (see `updateNoteFields`), and `text` is the one that the learner types in.
  const text = editor.text('text');
  const lineCount = text
    .split('\n')
    .reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / CHARACTERS_PER_LINE)), 0);
  return (
    <>
      <label class={`field ${styles.field}`}>
        <span class="quiet">{label}</span>
        <textarea
          ref={fieldRef}
          rows={Math.min(MAX_ROWS, Math.max(2, lineCount))}
          dir="auto"
          aria-describedby={describedBy}
          readOnly={!editor.isLoaded}
          value={text}
          onInput={({ currentTarget }) => onInput(currentTarget.value)}
          onBlur={() => void editor.save()}
        />
      </label>
      <LengthNotice text={text} />
      <NoteConflict editor={editor} />
      <StorageNotice error={editor.error} onRetry={() => void editor.retry()} />
    </>
  );
}

/** Offers the versions of a note that was changed in two tabs or on two devices. */
export const NoteConflict = ({ editor }: { readonly editor: WritingEditor }): VNode => (
  <ConflictResolver kind="note" row={editor.row} labels={{ text: 'Your note' }} />
);
