import { useState } from 'preact/hooks';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Lesson } from '#content/lessons/lesson.ts';
import { getStepTexts } from '#content/lessons/step-answers.ts';
import type { Step } from '#content/lessons/step.ts';
import { BookmarkNote } from '#view/features/notes/bookmark-note.tsx';
import type { LearnerNote } from '#view/features/notes/note.ts';
import { Dialog } from '#view/ui/controls/dialog.tsx';

interface StepNoteProps {
  readonly section: Lesson;
  readonly step: Step;
  /** The notes on this step and on the paragraphs it replaced. If there are none, the dialog creates a bookmark. */
  readonly notes: readonly LearnerNote[];
  readonly onClose: () => void;
}

/**
 * A dialog for viewing and editing a step's bookmarks and their notes, because the step itself has no room for them.
 */
export function StepNote({ section: { id, module, title }, step, notes, onClose }: StepNoteProps) {
  const quote = getStepTexts(step).map(markupToPlainText).join(' ');
  // Keep the list as it was when the dialog opened, so that a removed bookmark stays on screen and can be restored.
  const [initialNotes] = useState(notes);
  return (
    <Dialog title="Bookmark" isOpen onClose={onClose}>
      {initialNotes.length === 0 && (
        <BookmarkNote target={{ key: `${id}#${step.id}`, module, title, quote }} note={undefined} />
      )}
      {initialNotes.map((note) => (
        <BookmarkNote key={note.key} target={{ key: note.key, module, title, quote: note.quote }} note={note} />
      ))}
    </Dialog>
  );
}
