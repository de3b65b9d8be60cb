import { href } from '#services/device/navigation-service.ts';
import type { Note } from '#features/notes/note.ts';
import styles from './search-screen.module.css';

/** The learner's own notes that match the query. Each leads to its place in the course. */
export function NoteResults({ notes }: { readonly notes: readonly Note[] }) {
  if (notes.length === 0) return null;
  return (
    <section class="stack tight">
      <h2 class="kicker quiet">Your notes</h2>
      <ul class="box lines">
        {notes.map(({ key, path, title, text, quote }) => (
          <li key={key} class={`entry ${styles.result}`}>
            <a href={href(path)}>{title}</a>
            <p dir="auto">{text || quote}</p>
          </li>
        ))}
      </ul>
    </section>
  );
}
