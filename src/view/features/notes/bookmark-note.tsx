import { useEffect, useRef } from 'preact/hooks';
import { hasWritingContent } from '#study/progress/writing/writing.ts';
import { useWriting, type WritingEditor } from '#view/features/writing/use-writing.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { LearnerNote, NoteTarget } from './note.ts';
import { NoteField, updateNoteFields } from './note-field.tsx';
import styles from './note.module.css';

interface BookmarkNoteProps {
  /** The paragraph or question that's bookmarked. */
  readonly target: NoteTarget;
  /** The stored note. If it's `undefined`, the bookmark is created when this component mounts. */
  readonly note: LearnerNote | undefined;
}

/** A bookmark and its note. Removing it can be undone for as long as the screen stays open. */
export function BookmarkNote({ target, note }: BookmarkNoteProps) {
  const editor = useWriting('note', target.key, note?.row);
  const fieldRef = useRef<HTMLTextAreaElement>(null);
  /** The note's latest text, which Undo restores. It's `null` until the bookmark exists. */
  const lastTextRef = useRef<string | null>(null);
  const exists = hasWritingContent(editor.row) || editor.text('text') !== '';
  if (exists) lastTextRef.current = editor.text('text');
  // This is derived from the log, because another tab or device can remove the note too.
  const removedText = exists ? null : lastTextRef.current;
  const saveNote = (text: string) => {
    updateNoteFields(editor, target, text);
    void editor.save();
  };
  // For a new bookmark, save it once the editor has loaded, and move the focus to its note.
  useEffect(() => {
    if (!editor.isLoaded || note) return;
    if (!hasWritingContent(editor.row)) saveNote('');
    announce('Bookmarked.');
    fieldRef.current?.focus();
  }, [editor.isLoaded]);
  const toggleRemoved = () => {
    if (removedText === null) void editor.remove();
    else saveNote(removedText);
    announce(removedText === null ? 'Bookmark removed.' : 'Bookmark restored.');
  };
  return (
    <div class={styles.note}>
      {removedText === null && (
        <NoteField
          editor={editor}
          label="Your note"
          fieldRef={fieldRef}
          onInput={(text) => updateNoteFields(editor, target, text)}
        />
      )}
      <div class={styles.actions}>
        <span class="quiet">{removedText !== null ? 'Removed' : formatSaveStatus(editor)}</span>
        <Button variant="quiet" onClick={toggleRemoved}>
          {removedText === null ? 'Remove' : 'Undo'}
        </Button>
      </div>
    </div>
  );
}

function formatSaveStatus({ isSaved, isTooLong }: WritingEditor): string {
  if (isTooLong) return 'Not saved';
  return isSaved ? 'Saved' : 'Saves as you type';
}
