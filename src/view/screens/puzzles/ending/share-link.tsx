import { canFitInLink, encodeSharedRun, createSharedRun } from '#simulation/puzzles/shared-run.ts';
import { fullHref } from '#device/services/browser/navigation-service.ts';
import { truncateReplay } from '#simulation/simulator/replay.ts';
import { CopyLink } from '#view/features/page/copy-link.tsx';
import type { PuzzleStageProps } from '../stage-props.ts';

/**
 * Copies a link to the current position. Once the round is solved, it links to the start, so that a friend can still
 * solve it.
 */
export function PuzzleShareLink({ model, roundInPlay: { round, game }, attempt }: PuzzleStageProps) {
  const makeLink = () => {
    const puzzleId = model.puzzle.id;
    const replay = attempt.isSolved ? truncateReplay(attempt.play.replay, 0) : attempt.play.replay;
    const fragment = encodeSharedRun(createSharedRun(game.system, { puzzle: puzzleId, round: round.id }, replay));
    return fullHref(`/puzzles/${puzzleId}/#${fragment}`);
  };
  return (
    <CopyLink variant="quiet" makeLink={makeLink}>
      {attempt.isSolved || !canFitInLink(attempt.play.replay)
        ? 'Copy a link to this round'
        : 'Copy a link to this position'}
    </CopyLink>
  );
}
