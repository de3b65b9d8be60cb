import { useEffect, useRef, useState } from 'preact/hooks';
import { hasWritingContent } from '#study/progress/writing/writing.ts';
import { useWriting, type WritingEditor } from '#view/features/writing/use-writing.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { LearnerNote, NoteTarget } from './note.ts';
import { NoteField, updateNoteFields } from './note-field.tsx';
import styles from './note.module.css';

interface BookmarkNoteProps {
  readonly place: NoteTarget;
  /** The stored note. If it's `undefined`, the bookmark is created when this component mounts. */
  readonly note: LearnerNote | undefined;
}

/** A bookmark and its note. Removing it can be undone for as long as the screen stays open. */
export function BookmarkNote({ place, note }: BookmarkNoteProps) {
  const writing = useWriting('note', place.key, note?.row);
  const fieldRef = useRef<HTMLTextAreaElement>(null);
  const [removedText, setRemovedText] = useState<string | null>(null);
  const saveNote = (text: string) => {
    updateNoteFields(writing, place, text);
    void writing.save();
  };
  useEffect(() => {
    if (!writing.isLoaded || note) return;
    if (!hasWritingContent(writing.row)) saveNote('');
    announce('Bookmarked.');
    fieldRef.current?.focus();
  }, [writing.isLoaded]);
  const toggleRemoved = () => {
    setRemovedText(removedText === null ? writing.text('text') : null);
    if (removedText === null) void writing.remove();
    else saveNote(removedText);
    announce(removedText === null ? 'Bookmark removed.' : 'Bookmark restored.');
  };
  return (
    <div class={styles.note}>
      {removedText === null && (
        <NoteField
          writing={writing}
          label="Your note"
          fieldRef={fieldRef}
          onInput={(text) => updateNoteFields(writing, place, text)}
        />
      )}
      <div class={styles.actions}>
        <span class="quiet">{removedText !== null ? 'Removed' : formatSaveStatus(writing)}</span>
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
