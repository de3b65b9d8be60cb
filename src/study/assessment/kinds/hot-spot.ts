import type { RunEvent } from '#content/figures/figure.ts';
import type { ItemOf } from '#content/questions/item.ts';
import type { ItemAuthoring, ItemRules } from '../item-rules.ts';
import { findFirstOptionId, isCorrectOption, type SingleChoiceAnswer, toItemChoice } from './options.ts';
import { sampleRun } from './samples.ts';

export const hotSpotRules: ItemRules<ItemOf<'hot-spot'>, SingleChoiceAnswer> = {
  // Sorted by time, as on the diagram beside the list.
  arrange: ({ spots }) => ({ parts: spots.toSorted((a, b) => a.at - b.at).map(toItemChoice) }),
  score: ({ spots }, { chosen }) => (isCorrectOption(spots, chosen) ? 1 : 0),
};

export const hotSpotItemAuthoring: ItemAuthoring<ItemOf<'hot-spot'>, SingleChoiceAnswer> = {
  sample: {
    run: sampleRun,
    spots: [
      { id: 'early', text: 'Text of early', why: 'It is not so.', node: 'client', at: 1 },
      { id: 'right', text: 'Text of right', why: 'It is so.', isRight: true, node: 'server', at: 2 },
      { id: 'late', text: 'Text of late', why: 'It is not so.', node: 'client', at: 3 },
    ],
  },
  answer: ({ spots }, isRight) => ({ chosen: findFirstOptionId(spots, isRight) }),
  findErrors: ({ run, spots }) =>
    spots.flatMap(({ node, at }, index) =>
      run.events.some((event) => isEventAt(event, node, at))
        ? []
        : [{ path: `spots[${index}]`, reason: `nothing happens on ${node} at ${at} in the run` }],
    ),
};

/**
 * Whether something happens on `node` at `time`: a message leaves or arrives, or another event occurs or is in
 * progress.
 */
function isEventAt(event: RunEvent, node: string, time: number): boolean {
  if (event.kind === 'message') {
    return (event.from === node && event.at === time) || (event.to === node && event.arrives === time);
  }
  const involvesNode = event.kind === 'cut' ? event.between.includes(node) : event.node === node;
  return involvesNode && ('until' in event ? event.at <= time && time <= event.until : event.at === time);
}
