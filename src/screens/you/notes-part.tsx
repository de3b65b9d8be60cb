import { href } from '#services/device/navigation-service.ts';
import { useNotes } from '#features/notes/use-notes.ts';
import { Part } from '#features/page/you-page.tsx';
import { LinkRow } from '#ui/controls/link-row.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';

export function NotesPart() {
  const { notes } = useNotes();
  return (
    <Part title="Notes">
      <Sheet tone="list">
        <LinkRow href={href('/you/notes/')} end={notes && (notes.length || 'none yet')}>
          Your notes and bookmarks
        </LinkRow>
      </Sheet>
    </Part>
  );
}
