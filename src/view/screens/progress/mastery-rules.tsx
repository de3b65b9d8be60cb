import type { VNode } from 'preact';
import { ITEMS_PER_QUIZ, MIN_CORRECT_TO_PASS_QUIZ } from '#study/assessment/quiz-size.ts';
import { LEARNED_SHARE } from '#study/progress/mastery/cards-part.ts';
import { partNames } from '#view/features/mastery/mastery-text.ts';
import { CollapsibleRow } from '#view/features/page/collapsible-row.tsx';
import type { PartKind } from './concept-table.tsx';

const requirements: Readonly<Record<PartKind, string>> = {
  lesson: 'Read or skip its sections, or pass their check.',
  cards: `Learn ${LEARNED_SHARE.count} in ${LEARNED_SHARE.outOf}. A card is learned once you get it right first time on a later day.`,
  quiz: `Get ${MIN_CORRECT_TO_PASS_QUIZ} of ${ITEMS_PER_QUIZ} right.`,
  puzzle: 'Solve one.',
};

/** Says what each of the table's columns requires. */
export function MasteryRules({ kinds }: { readonly kinds: readonly PartKind[] }): VNode {
  return (
    <CollapsibleRow title="How mastery works">
      <p>Do each of these to master a concept. It then stays mastered.</p>
      <dl class="named">
        {kinds.map((kind) => (
          <div key={kind}>
            <dt>{partNames[kind]}</dt>
            <dd>{requirements[kind]}</dd>
          </div>
        ))}
      </dl>
      <p>It needs a refresh while half of its started cards are often missed or over two weeks overdue.</p>
      <p>You remember a card if you last got it right first time, and it isn’t over two weeks overdue.</p>
    </CollapsibleRow>
  );
}
