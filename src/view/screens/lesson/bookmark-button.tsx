import type { Lesson } from '#content/lessons/lesson.ts';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { findBlockNotes, type Bookmarks } from './bookmarks.tsx';
import type { LessonModel } from './lesson-model.ts';
import { isInArticle } from './lesson-state.ts';
import styles from './lesson-screen.module.css';

const loadStepNote = async () => (await import('./step/step-note.tsx')).StepNote;

interface BookmarkButtonProps {
  readonly section: Lesson;
  readonly model: LessonModel;
  readonly bookmarks: Bookmarks;
}

/**
 * On a step, bookmarks the step or opens its bookmark. In an article or the one-page view, toggles the mode in which
 * the learner picks a paragraph to bookmark.
 */
export function BookmarkButton({ section, model, bookmarks }: BookmarkButtonProps) {
  const { notes, isChoosing, setChoosing } = bookmarks;
  const isOnePage = model.state.value.onePageAt !== null || isInArticle(model.state.value);
  const step = model.step.value;
  if (step && !isOnePage) {
    const stepNotes = findBlockNotes(notes, section, { ...step, kind: 'step' });
    return (
      <span class={styles.bookmark} data-kept={stepNotes.length > 0}>
        <IconButton
          icon="bookmark"
          label={stepNotes.length > 0 ? 'Open your bookmark' : 'Bookmark this step'}
          onClick={() => setChoosing(true)}
        />
        {isChoosing && (
          <Deferred
            load={loadStepNote}
            props={{ section, step, notes: stepNotes, onClose: () => setChoosing(false) }}
          />
        )}
      </span>
    );
  }
  if (!isOnePage) return null;
  return (
    <IconButton
      icon={isChoosing ? 'cross' : 'bookmark'}
      label={isChoosing ? 'Cancel bookmarking' : 'Bookmark a paragraph'}
      onClick={() => setChoosing(!isChoosing)}
    />
  );
}
