import { useEffect, useState } from 'preact/hooks';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Reason } from '#content/puzzles/puzzle.ts';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { isRoundImpossible } from '#simulation/puzzles/judge.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { PuzzleStageProps } from './stage-props.ts';

interface Refutation {
  /** The moves that had been made when the reason was given. */
  readonly pathWhenClaimed: MovePath;
  readonly text: string;
  /** The reasons that have been shown to be wrong so far. */
  readonly refutedReasons: ReadonlySet<Reason>;
}

/**
 * Submits a claim made through `ClaimDialog`. If it's wrong, `refutation` explains why until the next move. The text is
 * the same whether or not the round can be solved, unless every reason has failed or the round has none.
 */
export function useRefutation({ model, roundInPlay: { round }, attempt }: PuzzleStageProps) {
  const { indexes } = attempt.play.replay;
  const [lastRefutation, setLastRefutation] = useState<Refutation | null>(null);
  // Announce in an effect, by which time the dialog has closed and its live region has gone with it.
  useEffect(() => {
    if (lastRefutation) announce(markupToPlainText(lastRefutation.text));
  }, [lastRefutation]);
  const submitClaim = (reason: Reason | undefined) => {
    model.apply({ kind: 'claim', reason });
    if (reason === undefined) {
      if (!isRoundImpossible(round)) {
        setLastRefutation({ pathWhenClaimed: indexes, text: '**It can be done.**', refutedReasons: new Set() });
      }
      return;
    }
    // Only a wrong reason has a `why`.
    if (reason.why === undefined) return;
    const refutedReasons = new Set([...(lastRefutation?.refutedReasons ?? []), reason]);
    const verdict =
      refutedReasons.size === round.reasons?.length
        ? 'None of these reasons applies: it can be done.'
        : 'That reason is wrong.';
    setLastRefutation({ pathWhenClaimed: indexes, text: `**${verdict}** ${reason.why}`, refutedReasons });
  };
  return { submitClaim, refutation: lastRefutation?.pathWhenClaimed === indexes ? lastRefutation.text : null };
}
