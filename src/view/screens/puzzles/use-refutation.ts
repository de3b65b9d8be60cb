import { useEffect, useState } from 'preact/hooks';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Reason } from '#content/puzzles/puzzle.ts';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { isRoundImpossible } from '#simulation/puzzles/judge.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { PuzzleStageProps } from './stage-props.ts';

interface Refutation {
  /** The moves that had been made when the reason was given. */
  readonly after: MovePath;
  readonly text: string;
  readonly refuted: ReadonlySet<Reason>;
}

/**
 * Makes a claim in a round with reasons, and says what is wrong with its reason until the next move. The words are the same whether the round can
 * be solved or not, unless every reason has failed or the round has none.
 */
export function useRefutation({ model, roundInPlay: { round }, attempt }: PuzzleStageProps) {
  const { indexes } = attempt.play.replay;
  const [last, setLast] = useState<Refutation | null>(null);
  // By now the dialog has closed, and its live region with it.
  useEffect(() => {
    if (last) announce(markupToPlainText(last.text));
  }, [last]);
  const claim = (reason: Reason | undefined) => {
    model.apply({ kind: 'claim', reason });
    if (reason === undefined) {
      if (!isRoundImpossible(round)) setLast({ after: indexes, text: '**It can be done.**', refuted: new Set() });
      return;
    }
    if (reason.why === undefined) return;
    const refuted = new Set([...(last?.refuted ?? []), reason]);
    const verdict =
      refuted.size === round.reasons?.length
        ? 'None of these reasons applies: it can be done.'
        : 'That reason is wrong.';
    setLast({ after: indexes, text: `**${verdict}** ${reason.why}`, refuted });
  };
  return { claim, refutation: last?.after === indexes ? last.text : null };
}
