import type { LearnerNote } from '#view/features/notes/note.ts';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Lesson } from '#content/lessons/lesson.ts';
import type { Block } from '#content/lessons/section.ts';
import { useNotes } from '#view/features/notes/use-notes.ts';
import { getQuotableTexts } from '#view/features/reading/load-paragraph.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { useScrollAnchor } from '#view/ui/layout/use-scroll-anchor.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import type { LessonPosition } from './lesson-state.ts';
import styles from './lesson-screen.module.css';

export const loadBookmarkNote = async () => (await import('#view/features/notes/bookmark-note.tsx')).BookmarkNote;

export type Bookmarks = ReturnType<typeof useBookmarks>;

/** The learner's notes, and whether a paragraph of the step `at` is being chosen for a new one. */
export function useBookmarks(at: LessonPosition) {
  const { notes, error } = useNotes();
  const [isChoosing, setIsChoosing] = useState(false);
  const hold = useScrollAnchor();
  useLayoutEffect(() => setIsChoosing(false), [at]);
  useLayoutEffect(() => {
    if (isChoosing) firstInView('[data-bookmark] button')?.focus();
  }, [isChoosing]);
  /** Every paragraph gains or loses a button, so the one that's being read is held in place. */
  const setChoosing = (isOn: boolean, held: Element | null = firstInView('[data-lesson-text] .read')): void => {
    if (!document.querySelector('[data-step]')) hold(held);
    setIsChoosing(isOn);
  };
  return { notes, isLoaded: notes !== null || error !== null, isChoosing, setChoosing };
}

/** Skips what is behind the header or just below it. Past the end of the text, it returns the last match. */
function firstInView(selector: string): HTMLElement | null {
  const all = [...document.querySelectorAll<HTMLElement>(`${selector}:not(details:not([open]) *)`)];
  return all.find((element) => element.getBoundingClientRect().bottom > innerHeight / 4) ?? all.at(-1) ?? null;
}

const canBookmark = (block: Block): boolean => getQuotableTexts(block).length > 0;

/** The notes on a block, also from before a split. The first block of a step has those of the paragraphs that the step has replaced. */
export function findBlockNotes(notes: Bookmarks['notes'], section: Lesson, block: Block): readonly LearnerNote[] {
  const step = section.steps.find(({ id, page }) => (page ? page.blocks.find(canBookmark)?.id : id) === block.id);
  const ids = [block.id, ...(step?.replaces ?? [])];
  const owners = section.splitFrom === undefined ? [section.id] : [section.id, section.splitFrom];
  const keys = ids.flatMap((id) => owners.map((owner) => `${owner}#${id}`));
  return keys.flatMap((wanted) => notes?.find(({ key }) => key === wanted) ?? []);
}

interface BookmarkProps {
  readonly section: Lesson;
  readonly block: Block;
  readonly bookmarks: Bookmarks;
}

/** What stands below a paragraph: its notes, the offer to bookmark it, or usually nothing. */
export function Bookmark({ section, block, bookmarks: { notes, isChoosing, setChoosing } }: BookmarkProps) {
  const kept = findBlockNotes(notes, section, block);
  // A note stays on the screen once it has been shown, so that its removal can be undone.
  const shown = useRef(new Set<string>()).current;
  for (const { key } of kept) shown.add(key);
  if (shown.size > 0) {
    const { module, title } = section;
    const quote = getQuotableTexts(block).map(markupToPlainText).join(' ');
    const notesShown = [...shown].map((key) => {
      const note = kept.find((each) => each.key === key);
      return <Deferred key={key} load={loadBookmarkNote} props={{ place: { key, module, title, quote }, note }} />;
    });
    return <>{notesShown}</>;
  }
  if (!isChoosing || !canBookmark(block)) return null;
  const choose = () => {
    shown.add(`${section.id}#${block.id}`);
    setChoosing(false, document.getElementById(block.id));
  };
  return (
    <div class={styles.choose} data-bookmark>
      <Button describedBy={block.id} onClick={choose}>
        <Icon name="bookmark" /> Bookmark this paragraph
      </Button>
    </div>
  );
}
