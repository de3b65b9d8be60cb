import type { VNode } from 'preact';
import type { ProvenRound } from '#content/compiled.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import type { PuzzleModel } from '../puzzle-model.ts';
import type { PuzzleNextAction } from '../puzzle-next-action.ts';
import { listRoundsAfter } from '#study/progress/course/round-to-open.ts';
import { PuzzleEndFooter } from './puzzle-end-footer.tsx';

interface RoundEndFooterProps {
  readonly model: PuzzleModel;
  /** The round that has just been solved. */
  readonly round: ProvenRound;
  readonly nextAction: PuzzleNextAction;
}

/**
 * Leads to the next round until the puzzle is solved. After that, the main button leads back to the day, and any
 * further round is only an offer.
 */
export function RoundEndFooter({ model, round, nextAction }: RoundEndFooterProps): VNode {
  const { rounds, repair } = model.puzzle;
  const laterRounds = listRoundsAfter(rounds, round);
  const [nextRound] = laterRounds;
  /** Returns a click handler that opens `targetRound`, or the repair round if that's `undefined`. */
  const createOpenHandler = (targetRound: ProvenRound | undefined) => () =>
    targetRound ? void model.openRound(targetRound) : model.openRepair();
  const openIds = model.listOpenRounds(round.id);
  if (openIds.length === 0) {
    const offer = (nextRound ?? repair) && (
      <FooterAction onClick={createOpenHandler(nextRound)}>
        {nextRound ? 'Play another round' : 'Fix it (optional)'}
      </FooterAction>
    );
    return <PuzzleEndFooter nextAction={nextAction} extraAction={offer} />;
  }
  // The player may have jumped ahead, so the rounds that are left can be earlier ones.
  const requiredRound = [...laterRounds, ...rounds].find(({ id }) => openIds.includes(id));
  const targetRound = nextRound ?? requiredRound;
  const secondary = (
    <>
      {nextAction.continuesCourse && <FooterAction href={nextAction.href}>{nextAction.label}</FooterAction>}
      {nextRound?.isOptional && <FooterAction onClick={createOpenHandler(requiredRound)}>Skip next round</FooterAction>}
    </>
  );
  return (
    <StudyFooter secondary={secondary}>
      <Button variant="go" onClick={createOpenHandler(targetRound)}>
        {targetRound ? 'Next round' : 'Next: fix it'}
      </Button>
    </StudyFooter>
  );
}
