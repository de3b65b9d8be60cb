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

/**
 * Loads the learner's notes, and tracks whether they're picking a paragraph to bookmark. Picking ends whenever
 * `position` changes.
 */
export function useBookmarks(position: LessonPosition) {
  const { notes, error } = useNotes();
  const [isChoosing, setIsChoosing] = useState(false);
  const anchorScroll = useScrollAnchor();
  useLayoutEffect(() => setIsChoosing(false), [position]);
  useLayoutEffect(() => {
    if (isChoosing) findFirstInView('[data-bookmark] button')?.focus();
  }, [isChoosing]);
  /**
   * Starts or stops picking. Every paragraph gains or loses a button, so this keeps the paragraph being read in place
   * on screen. That isn't needed in the step-by-step view (`data-step`).
   */
  const setChoosing = (isOn: boolean, anchor: Element | null = findFirstInView('[data-lesson-text] .read')): void => {
    if (!document.querySelector('[data-step]')) anchorScroll(anchor);
    setIsChoosing(isOn);
  };
  return { notes, isLoaded: notes !== null || error !== null, isChoosing, setChoosing };
}

/**
 * Finds the first match that reaches below the top quarter of the viewport, which skips anything behind or just below
 * the header. If the page is scrolled past every match, returns the last one. Matches in a closed `<details>` are
 * ignored.
 */
function findFirstInView(selector: string): HTMLElement | null {
  const matches = [...document.querySelectorAll<HTMLElement>(`${selector}:not(details:not([open]) *)`)];
  return matches.find((element) => element.getBoundingClientRect().bottom > innerHeight / 4) ?? matches.at(-1) ?? null;
}

const canBookmark = (block: Block): boolean => getQuotableTexts(block).length > 0;

/**
 * Finds the notes on a block, including those saved before its section was split off from another. A step (or, in an
 * article, a part's first quotable block) also gets the notes on the paragraphs that the step replaced.
 */
export function findBlockNotes(notes: Bookmarks['notes'], section: Lesson, block: Block): readonly LearnerNote[] {
  const step = section.steps.find(({ id, page }) => (page ? page.blocks.find(canBookmark)?.id : id) === block.id);
  const blockIds = [block.id, ...(step?.replaces ?? [])];
  const sectionIds = section.splitFrom === undefined ? [section.id] : [section.id, section.splitFrom];
  const noteKeys = blockIds.flatMap((id) => sectionIds.map((sectionId) => `${sectionId}#${id}`));
  return noteKeys.flatMap((noteKey) => notes?.find(({ key }) => key === noteKey) ?? []);
}

interface BookmarkProps {
  readonly section: Lesson;
  readonly block: Block;
  readonly bookmarks: Bookmarks;
}

/** Rendered below a paragraph. Shows the paragraph's notes, or a button to bookmark it, or (usually) nothing. */
export function Bookmark({ section, block, bookmarks: { notes, isChoosing, setChoosing } }: BookmarkProps) {
  const blockNotes = findBlockNotes(notes, section, block);
  // Once shown, a note stays on screen even if it's deleted, so that the learner can undo the deletion.
  const visibleKeys = useRef(new Set<string>()).current;
  for (const { key } of blockNotes) visibleKeys.add(key);
  if (visibleKeys.size > 0) {
    const { module, title } = section;
    const quote = getQuotableTexts(block).map(markupToPlainText).join(' ');
    const noteElements = [...visibleKeys].map((key) => {
      const note = blockNotes.find((candidate) => candidate.key === key);
      return <Deferred key={key} load={loadBookmarkNote} props={{ target: { key, module, title, quote }, note }} />;
    });
    return <>{noteElements}</>;
  }
  if (!isChoosing || !canBookmark(block)) return null;
  const addBookmark = () => {
    // Adding the key renders a `BookmarkNote`, which creates the bookmark when it mounts.
    visibleKeys.add(`${section.id}#${block.id}`);
    setChoosing(false, document.getElementById(block.id));
  };
  return (
    <div class={styles.choose} data-bookmark>
      <Button describedBy={block.id} onClick={addBookmark}>
        <Icon name="bookmark" /> Bookmark this paragraph
      </Button>
    </div>
  );
}
