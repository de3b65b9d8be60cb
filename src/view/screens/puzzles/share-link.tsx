import { encodeSharedRun, createSharedRun } from '#simulation/puzzles/shared-run.ts';
import { fullHref } from '#device/services/device/navigation-service.ts';
import { truncateReplay } from '#simulation/simulator/replay.ts';
import { CopyLink } from '#view/features/page/copy-link.tsx';
import type { PuzzleStageProps } from './stage-props.ts';

/** A link to the present position, or to the start of a solved round, so that a friend can still solve it. */
export function PuzzleShareLink({ model, roundInPlay: { round, game }, attempt }: PuzzleStageProps) {
  const makeLink = () => {
    const puzzle = model.puzzle.id;
    const replay = attempt.isSolved ? truncateReplay(attempt.play.replay, 0) : attempt.play.replay;
    const text = encodeSharedRun(createSharedRun(game.system, { puzzle, round: round.id }, replay));
    return fullHref(`/puzzles/${puzzle}/#${text}`);
  };
  return (
    <CopyLink variant="quiet" makeLink={makeLink}>
      {attempt.isSolved ? 'Copy a link to this round' : 'Copy a link to this position'}
    </CopyLink>
  );
}
