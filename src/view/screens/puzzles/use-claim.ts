import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Claim } from '#content/puzzle.ts';
import { isClaimRight } from '#puzzles/judge.ts';
import { announce } from '#ui/layout/live-region.tsx';
import { outlookWords } from './outlook.tsx';
import type { StageProps } from './stage-props.ts';
import { usePathToGoal, type GoalOutlook } from './use-path-to-goal.ts';

interface ClaimControls {
  /** The claim that is shown in place of the player’s board. */
  readonly asked: Claim | undefined;
  /** Whether the good try is being played, before the question. */
  readonly isWatching: boolean;
  readonly watch: (isWatching: boolean) => void;
  /** Why no step can be shown from the player’s position after a claim in a possible round. */
  readonly detour: GoalOutlook | null;
  /** The button that opens a claim, to which the focus returns. */
  readonly button: { current: HTMLElement | null };
  readonly open: () => void;
  readonly end: (isAnswered: boolean) => Promise<void>;
}

/** Leads into a claim and back to the board. In a possible round, an answered claim ends with a step towards the goal. */
export function useClaim(stage: StageProps, showMove: (index: number) => void): ClaimControls {
  const { round } = stage.roundInPlay;
  const { answer, findPath } = usePathToGoal(stage);
  const button = useRef<HTMLElement>(null);
  const [phase, setPhase] = useState<'before' | 'watching' | 'open' | 'ended'>('before');
  useLayoutEffect(() => {
    if (phase === 'ended') button.current?.focus();
  }, [phase]);
  return {
    asked: phase === 'watching' || phase === 'open' ? round.claim : undefined,
    isWatching: phase === 'watching',
    watch: (isWatching) => setPhase(isWatching ? 'watching' : 'open'),
    detour: answer?.kind === 'open' ? null : answer,
    button,
    open: () => {
      stage.model.apply({ kind: 'openClaim' });
      // The try plays by itself only the first time, and not for those who prefer less motion.
      const plays = phase === 'before' && !matchMedia('(prefers-reduced-motion: reduce)').matches;
      setPhase(plays ? 'watching' : 'open');
    },
    end: async (isAnswered) => {
      setPhase('ended');
      // Orca misses that the focus has moved to a button that has only just appeared.
      announce('Back at your own position.');
      if (!isAnswered || isClaimRight(round)) return;
      const outlook = await findPath((found) => outlookWords(stage, found, 'move'));
      if (outlook?.kind === 'open') showMove(outlook.next);
    },
  };
}
