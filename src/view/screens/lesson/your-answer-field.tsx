import { href } from '#device/services/browser/navigation-service.ts';
import { useWriting } from '#view/features/writing/use-writing.ts';
import type { NoteTarget } from '#view/features/notes/note.ts';
import { NoteField, updateNoteFields } from '#view/features/notes/note-field.tsx';

/**
 * A field for the learner's answer to the question at the end of a section. The answer is saved as a note. Emptying the
 * field passes a `null` target, which removes the note from the learner's lists.
 */
export function YourAnswerField({
  target,
  describedBy,
}: {
  readonly target: NoteTarget;
  readonly describedBy: string;
}) {
  const editor = useWriting('note', target.key);
  return (
    <>
      <NoteField
        editor={editor}
        label="Your answer (optional)"
        describedBy={describedBy}
        takesTyping
        onInput={(text) => updateNoteFields(editor, text === '' ? null : target, text)}
      />
      {editor.text('text') !== '' && (
        <p class="quiet">
          Saved to <a href={href('/you/notes/')}>your notes</a>.
        </p>
      )}
    </>
  );
}
