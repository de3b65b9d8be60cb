/** A section's wrap-up shows its core puzzle as a tile, with the puzzle's name and goal, until the puzzle is solved. */
import type { VNode } from 'preact';
import type { PracticeLink } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { findOpenGoal, computePuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import styles from './lesson-end.module.css';
import type { LessonModel } from './lesson-model.ts';
import type { LessonData } from './lesson-positions.ts';

/**
 * The Today screen's overview. It's `undefined` while loading, and `null` if studying hasn't started or loading failed.
 */
export type LoadedDay = DayOverview | null | undefined;

export function isSolvedPuzzle({ kind, id }: PracticeLink, day: LoadedDay): boolean {
  const puzzle = day?.puzzles.find((candidate) => kind === 'puzzle' && candidate.id === id);
  return puzzle !== undefined && computePuzzleProgress(puzzle, day?.rows.puzzles ?? []).isSolved;
}

/** Finds the section's first unsolved core puzzle. Only a core puzzle's link has a `tile`. */
export const findOfferedPuzzle = ({ content, section }: LessonData, day: LoadedDay): PracticeLink | undefined =>
  content.practice.find((link) => link.tile && link.section === section.id && !isSolvedPuzzle(link, day));

/**
 * Returns the puzzle's URL. `from=lesson` makes the puzzle link back to this wrap-up, and continue to the same next
 * task. `again` means that the learner is rereading the section.
 */
export const buildPuzzlePath = ({ id, section }: PracticeLink, model: LessonModel): string =>
  `/puzzles/${id}/?from=lesson${model.state.value.previouslyReadSectionIds.includes(section) ? '&again' : ''}`;

interface PuzzleOfferProps {
  readonly link: PracticeLink;
  readonly day: LoadedDay;
  readonly model: LessonModel;
}

/**
 * The puzzle may turn out to be solved, so until the log has loaded the tile is invisible and only reserves its space.
 */
export function PuzzleOffer({ link, day, model }: PuzzleOfferProps): VNode {
  const { id, title, tile } = link;
  const puzzle = day?.puzzles.find((candidate) => candidate.id === id);
  return (
    <div class={styles.puzzle} style={day === undefined ? { visibility: 'hidden' } : undefined}>
      <Tile
        href={href(buildPuzzlePath(link, model))}
        picture={<DrawingView drawing={tile?.drawing} isDecorative />}
        title={`Puzzle: ${title}`}
        note={day && puzzle ? findOpenGoal(puzzle, day.rows.puzzles) : tile?.goal}
      />
    </div>
  );
}
