import { useRef } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { ModuleSummary, TrackIndex } from '#content/compiled.ts';
import { listConflictingVersions } from '#study/progress/writing/writing.ts';
import { sanitiseMarkdown, sanitiseInlineMarkdown } from '#device/services/backup/sanitise-markdown.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { saveFile } from '#view/features/files/save-file.ts';
import { BookmarkNote } from '#view/features/notes/bookmark-note.tsx';
import { rowsToNotes, type LearnerNote } from '#view/features/notes/note.ts';
import { useNotes } from '#view/features/notes/use-notes.ts';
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
  // A note that is removed here stays on the screen, so that the learner can undo that.
  const seen = useRef(new Map<string, LearnerNote>()).current;
  for (const note of notes ?? []) seen.set(note.key, note);
  const save = async () => {
    // The tap has only just ended the typing in a field, whose text belongs in the file.
    await moveJournalToLog(services);
    const rows = await services.progress.rows('note');
    const latest = inCourseOrder(rows.ok ? rowsToNotes(rows.value) : (notes ?? []), modules);
    const isSaved = await saveFile(services.device, FILE_NAME, 'text/markdown', notesMarkdown(title, latest));
    if (isSaved) announce(`Saved ${formatCount(latest.length, 'note')} as ${FILE_NAME}.`);
  };
  return (
    <div class="page">
      <PageHeader title="Your notes" back={{ path: '/you/', name: 'Progress' }} />
      <StorageNotice error={error} onRetry={() => void retry()} />
      {notes && seen.size === 0 && (
        <EmptyState title="No notes yet" action={<Button href={href('/learn/')}>Choose a section</Button>}>
          Tap the bookmark at the top of a lesson to mark a paragraph, or answer the question at the end of a section.
        </EmptyState>
      )}
      {notes && notes.length > 0 && (
        <div class={styles.notesHead}>
          <p class="quiet">{formatCount(notes.length, 'note')}</p>
          <Button onClick={() => void save()}>Export as Markdown</Button>
        </div>
      )}
      {inCourseOrder([...seen.values()], modules).map((note) => (
        <section
          key={note.key}
          class={`stack ${styles.note}`}
          data-hue={modules.find(({ id }) => id === note.module)?.hue}
        >
          <h2>
            <a href={href(note.path)}>
              {note.module} {note.title}
            </a>
          </h2>
          <blockquote>{note.quote}</blockquote>
          <BookmarkNote place={note} note={note} />
        </section>
      ))}
    </div>
  );
}

/** Notes on a section that has left the course come first. Within a section, the oldest note comes first. */
function inCourseOrder(notes: readonly LearnerNote[], modules: readonly ModuleSummary[]): readonly LearnerNote[] {
  const sections = modules.flatMap((module) => [...module.sections, ...module.deeper].map(({ id }) => id));
  const indexOf = ({ key }: LearnerNote) => sections.indexOf(key.split('#')[0] ?? '');
  return notes.toSorted((one, other) => indexOf(one) - indexOf(other) || one.row.createdAt - other.row.createdAt);
}

/** The notes under the titles of their sections, each below the words that it is about. */
function notesMarkdown(course: string, notes: readonly LearnerNote[]): string {
  const parts = notes.flatMap(({ module, title, quote, row }, index) => [
    ...(notes[index - 1]?.title === title ? [] : [`## ${sanitiseInlineMarkdown(`${module} ${title}`)}`]),
    `> ${sanitiseInlineMarkdown(quote)}`,
    listConflictingVersions(row, 'text')
      .map(({ text }) => sanitiseMarkdown(text))
      .filter((text) => text !== '')
      .join('\n\n*Another version, from a different device:*\n\n'),
  ]);
  return `${[`# Notes on ${course}`, ...parts.filter((part) => part !== '')].join('\n\n')}\n`;
}
