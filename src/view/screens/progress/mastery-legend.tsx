import type { VNode } from 'preact';
import { ITEMS_PER_QUIZ, MIN_CORRECT_TO_PASS_QUIZ } from '#study/assessment/quiz-size.ts';
import { LEARNED_SHARE } from '#study/progress/mastery/cards-part.ts';
import type { ConceptMastery, MasteryPart } from '#study/progress/mastery/mastery.ts';
import { partNames } from '#view/features/mastery/mastery-text.ts';
import { partIconNames } from '#view/features/mastery/part-icons.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import styles from './mastery-legend.module.css';

type PartKind = MasteryPart['kind'];

const requirements: Readonly<Record<PartKind, string>> = {
  lesson: 'Read its sections.',
  cards: `Learn ${LEARNED_SHARE.count} in ${LEARNED_SHARE.outOf}.`,
  quiz: `Get ${MIN_CORRECT_TO_PASS_QUIZ} of ${ITEMS_PER_QUIZ} to pass.`,
  puzzle: 'Solve one.',
};
const allKinds: readonly PartKind[] = ['lesson', 'cards', 'quiz', 'puzzle'];

/** Returns the kinds of part that at least one of the concepts has. */
export const listPartKinds = (masteries: readonly ConceptMastery[]): readonly PartKind[] =>
  allKinds.filter((kind) => masteries.some(({ parts }) => parts.some((part) => part.kind === kind)));

interface MasteryLegendProps {
  readonly kinds: readonly PartKind[];
  readonly isOpen: boolean;
}

/** Explains the icons in the concepts' rows, and what each part requires. */
export function MasteryLegend({ kinds, isOpen }: MasteryLegendProps): VNode | null {
  if (kinds.length === 0) return null;
  const title = `Mastering a concept takes ${kinds.length === allKinds.length ? 'all four parts' : 'every part'}`;
  return (
    <div class={styles.legend}>
      <Disclosure summary={title} isOpen={isOpen}>
        <ul class={styles.parts}>
          {kinds.map((kind) => (
            <li key={kind}>
              <Icon name={partIconNames[kind]} />
              <p class="quiet">
                <b>{partNames[kind]} </b>
                {requirements[kind]}
              </p>
            </li>
          ))}
        </ul>
      </Disclosure>
    </div>
  );
}
