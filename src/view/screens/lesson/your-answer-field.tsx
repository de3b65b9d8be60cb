import { href } from '#device/services/device/navigation-service.ts';
import { useWriting } from '#view/features/writing/use-writing.ts';
import type { NoteTarget } from '#view/features/notes/note.ts';
import { NoteField, updateNoteFields } from '#view/features/notes/note-field.tsx';

/** A field for the learner's answer to the question at the end of a section. The answer is saved as a note. */
export function YourAnswerField({ place, describedBy }: { readonly place: NoteTarget; readonly describedBy: string }) {
  const writing = useWriting('note', place.key);
  return (
    <>
      <NoteField
        writing={writing}
        label="Your answer (optional)"
        describedBy={describedBy}
        onInput={(text) => updateNoteFields(writing, text === '' ? null : place, text)}
      />
      {writing.text('text') !== '' && (
        <p class="quiet">
          Saved to <a href={href('/you/notes/')}>your notes</a>.
        </p>
      )}
    </>
  );
}
