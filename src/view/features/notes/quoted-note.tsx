import type { VNode } from 'preact';
import { href } from '#device/services/browser/navigation-service.ts';
import { TypedAnswer } from '#view/features/writing/typed-answer.tsx';
import type { WritingEditor } from '#view/features/writing/use-writing.ts';
import { NoteConflict } from './note-field.tsx';

interface QuotedNoteProps {
  readonly editor: WritingEditor;
  readonly class?: string;
}

/** Shows a note beside the feedback on it, with anything that the learner still has to sort out. */
export const QuotedNote = ({ editor, ...props }: QuotedNoteProps): VNode => (
  <>
    <TypedAnswer text={editor.text('text')} {...props} />
    {editor.isTooLong && (
      <p class="quiet">
        The whole text is in <a href={href('/you/notes/')}>your notes</a>, on this device only.
      </p>
    )}
    <NoteConflict editor={editor} />
  </>
);
