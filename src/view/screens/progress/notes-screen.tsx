import { useRef } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { ModuleSummary, TrackIndex } from '#content/compiled.ts';
import { listConflictingVersions } from '#study/progress/writing/writing.ts';
import { sanitiseMarkdown, sanitiseInlineMarkdown } from '#device/services/backup/sanitise-markdown.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { saveFile } from '#view/features/files/save-file.ts';
import { BookmarkNote } from '#view/features/notes/bookmark-note.tsx';
import { rowsToNotes, type LearnerNote } from '#view/features/notes/note.ts';
import { useNotes } from '#view/features/notes/use-notes.ts';
import { useLateFragment } from '#view/features/page/use-late-fragment.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { EmptyState } from '#view/ui/layout/empty-state.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { moveJournalToLog } from '#device/services/journal/journal-to-log.ts';
import styles from './progress-screen.module.css';

export const notesScreen: Screen<TrackIndex> = {
  load: (_params, content) => content.track(),
  title: () => 'Your notes',
  View: NotesView,
};

const FILE_NAME = 'quorum-notes.md';

function NotesView({ data: { title, modules } }: { readonly data: TrackIndex }) {
  const services = useServices();
  const { notes, error, retry } = useNotes();
  // A note that's deleted here stays on screen, so that the learner can undo the deletion.
  const seenNotes = useRef(new Map<string, LearnerNote>()).current;
  for (const note of notes ?? []) seenNotes.set(note.key, note);
  useLateFragment(notes !== null);
  const exportNotes = async () => {
    // The learner may have been typing until they tapped the button, so flush the journal to include that text.
    await moveJournalToLog(services);
    const rows = await services.progress.rows('note');
    const latestNotes = sortInCourseOrder(rows.ok ? rowsToNotes(rows.value) : (notes ?? []), modules);
    const isSaved = await saveFile(services.device, FILE_NAME, 'text/markdown', notesToMarkdown(title, latestNotes));
    if (isSaved) announce(`Saved ${formatCount(latestNotes.length, 'note')} as ${FILE_NAME}.`);
  };
  return (
    <div class="page">
      <PageHeader title="Your notes" back={{ path: '/you/', name: 'Progress' }} />
      <StorageNotice error={error} onRetry={retry} />
      {notes && seenNotes.size === 0 && (
        <EmptyState title="No notes yet" action={<Button href={href('/learn/')}>Choose a section</Button>}>
          Tap the bookmark at the top of a section to mark a paragraph, or answer the question at its end.
        </EmptyState>
      )}
      {notes && notes.length > 0 && (
        <div class={styles.notesHead}>
          <p class="quiet">{formatCount(notes.length, 'note')}</p>
          <Button onClick={() => void exportNotes()}>Export as Markdown</Button>
        </div>
      )}
      {sortInCourseOrder([...seenNotes.values()], modules).map((note) => (
        <section
          key={note.key}
          id={note.key}
          tabIndex={-1}
          class={`stack ${styles.note}`}
          data-hue={modules.find(({ id }) => id === note.module)?.hue}
        >
          <h2>
            <a href={href(note.path)}>
              {note.module} {note.title}
            </a>
          </h2>
          <blockquote>{note.quote}</blockquote>
          <BookmarkNote target={note} note={note} />
        </section>
      ))}
    </div>
  );
}

/** Sorts by section, and then oldest first. Notes on cases and prompts, or on a section that has been removed, come first. */
function sortInCourseOrder(notes: readonly LearnerNote[], modules: readonly ModuleSummary[]): readonly LearnerNote[] {
  const sectionIds = modules.flatMap((module) => [...module.sections, ...module.deeper].map(({ id }) => id));
  // A note's key starts with its section ID, followed by `#`.
  const getSectionIndex = ({ key }: LearnerNote) => sectionIds.indexOf(key.split('#')[0] ?? '');
  return notes.toSorted((a, b) => getSectionIndex(a) - getSectionIndex(b) || a.row.createdAt - b.row.createdAt);
}

/** Groups the notes under their section titles, with each note below the passage that it refers to. */
function notesToMarkdown(courseTitle: string, notes: readonly LearnerNote[]): string {
  const blocks = notes.flatMap(({ module, title, quote, row }, index) => [
    ...(notes[index - 1]?.title === title ? [] : [`## ${sanitiseInlineMarkdown(`${module} ${title}`.trim())}`]),
    `> ${sanitiseInlineMarkdown(quote)}`,
    listConflictingVersions(row, 'text')
      .map(({ text }) => sanitiseMarkdown(text))
      .filter((text) => text !== '')
      .join('\n\n*Another version, from a different device:*\n\n'),
  ]);
  return `${[`# Notes on ${courseTitle}`, ...blocks.filter((block) => block !== '')].join('\n\n')}\n`;
}
