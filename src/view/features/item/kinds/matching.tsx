import type { ItemAnswer } from '#study/assessment/item-kinds.ts';
import type { ItemOf } from '#content/questions/item.ts';
import { Prose } from '#view/figures/prose.tsx';
import { MatchList } from '#view/ui/answers/match-list.tsx';
import type { AnswerProps, ItemRenderer } from '../item-renderer.ts';

/**
 * A matching item asks the learner to choose a right-hand side for each left-hand one. Its `spares` are right-hand
 * sides that match nothing. The draft maps each pair's ID to the ID of the chosen side.
 */
export const matchingRenderer: ItemRenderer<ItemOf<'matching'>, ItemAnswer<'matching'>> = {
  Answer: MatchingAnswer,
  getCorrectAnswer: ({ pairs }) => pairs.map(({ left, right }) => `${left}: ${right}`),
  reasons: ({ pairs, spares = [] }, { pairs: matches }) => ({
    // Only a chosen spare is listed as a mistake. Every wrongly matched pair gets a correction.
    mistakes: pairs.flatMap(({ id, left }) =>
      spares.filter((spare) => spare.id === matches[id]).map(({ right, why }) => ({ text: `${left}: ${right}`, why })),
    ),
    corrections: pairs
      .filter(({ id, right }) => pairs.find((pair) => pair.id === matches[id])?.right !== right)
      .map(({ left, why }) => `${left}: ${why}`),
  }),
  draftToAnswer: ({ pairs: matches }, { pairs }) =>
    pairs.every(({ id }) => matches[id] !== undefined) ? { matches } : undefined,
};

function MatchingAnswer({
  item: { pairs, spares = [] },
  shown,
  draft,
  onChange,
  isAnswered,
  labelledBy,
}: AnswerProps<ItemOf<'matching'>>) {
  // If two right-hand sides have the same text, either one is accepted and shown as correct.
  const getRightSideText = (id: string | undefined) => pairs.find((pair) => pair.id === id)?.right;
  const normalisedMatches = pairs.map(({ id, right }) => [
    id,
    getRightSideText(draft.pairs[id]) === right ? id : (draft.pairs[id] ?? ''),
  ]);
  return (
    <MatchList
      labelledBy={labelledBy}
      pairs={pairs.map(({ id, left, right, why }) => ({
        id,
        left: <Prose text={left} />,
        right: <Prose text={right} />,
        why: <Prose text={why} />,
      }))}
      spares={spares.map(({ id, right, why }) => ({ id, right: <Prose text={right} />, why: <Prose text={why} /> }))}
      offered={shown.parts.map(({ id }) => id)}
      matches={isAnswered ? Object.fromEntries(normalisedMatches) : draft.pairs}
      onMatch={(matches) => onChange({ pairs: matches })}
      isAnswered={isAnswered}
    />
  );
}
