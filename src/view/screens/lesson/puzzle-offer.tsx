/** The core puzzle that a section's ending offers by name and goal, until it's solved. */
import type { VNode } from 'preact';
import type { PracticeLink } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { findOpenGoal, computePuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import styles from './lesson-end.module.css';
import type { LessonModel } from './lesson-model.ts';
import type { LessonData } from './lesson-positions.ts';

/** `undefined` while the log loads, and `null` if it can't be read. */
export type LoadedDay = DayOverview | null | undefined;

export function isSolvedPuzzle({ kind, id }: PracticeLink, day: LoadedDay): boolean {
  const puzzle = day?.puzzles.find((each) => kind === 'puzzle' && each.id === id);
  return puzzle !== undefined && computePuzzleProgress(puzzle, day?.rows.puzzles ?? []).isSolved;
}

export const findOfferedPuzzle = ({ content, section }: LessonData, day: LoadedDay): PracticeLink | undefined =>
  content.practice.find((link) => link.tile && link.section === section.id && !isSolvedPuzzle(link, day));

/** The query makes the puzzle lead back to this ending, and onwards to wherever this ending leads. */
export const buildPuzzlePath = ({ id, section }: PracticeLink, model: LessonModel): string =>
  `/puzzles/${id}/?from=lesson${model.state.value.readBefore.includes(section) ? '&again' : ''}`;

interface PuzzleOfferProps {
  readonly link: PracticeLink;
  readonly day: LoadedDay;
  readonly model: LessonModel;
}

/** Until the log has loaded, the puzzle might be solved, so the tile only keeps its place. */
export function PuzzleOffer({ link, day, model }: PuzzleOfferProps): VNode {
  const { id, title, tile } = link;
  const puzzle = day?.puzzles.find((each) => each.id === id);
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
