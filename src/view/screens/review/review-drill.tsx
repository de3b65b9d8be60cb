import { useLayoutEffect, useMemo } from 'preact/hooks';
import type { Grade } from '#scheduling/memory.ts';
import { returnWords } from '#services/study/grading.ts';
import { UnscoredQuestion } from '#features/item/unscored-question.tsx';
import type { GradePreview } from '#services/study/grading.ts';
import { Button } from '#ui/controls/button.tsx';
import type { QuestionWork } from '#features/item/open-item.ts';
import { stateOf } from '#features/page/screen-model.ts';
import type { CardDrill } from './card-drill.ts';

interface ReviewDrillProps {
  readonly drill: CardDrill;
  /** The due days of the card, without which it cannot be graded yet. */
  readonly preview: GradePreview | null;
  readonly onGrade: (grade: Grade) => unknown;
  /** Goes on to the next card or, if nothing has been graded, to the card that it stands in for. */
  readonly onClose: () => void;
  readonly onLookUp: () => void;
}

interface DrillWork {
  readonly at: number;
  readonly grade: 'again' | 'good';
  readonly outcome: string | null;
  readonly work?: QuestionWork | undefined;
}

const UNBEGUN: DrillWork = { at: 0, grade: 'good', outcome: null };

/** Keeps the answers while the learner looks one up, because a question that was asked again would grade a second time. */
const paused = new WeakMap<CardDrill, DrillWork>();

/** Questions in the place of a card. The last answer grades the card at once, and the explanation stays until the learner goes on. */
export function ReviewDrill({ drill, preview, onGrade, onClose, onLookUp }: ReviewDrillProps) {
  const { items, kind } = drill;
  const { state, set } = useMemo(() => stateOf(paused.get(drill) ?? UNBEGUN), []);
  const { at, outcome, work } = state.value;
  useLayoutEffect(() => () => void paused.set(drill, state.value), []);
  const item = items[at];
  const isLast = at === items.length - 1;
  const answer = (isRight: boolean) => {
    // A check's question often needs more than the card's fact, so missing it doesn't show that the card was forgotten.
    if (kind === 'question' && !isRight) return set({ outcome: 'No penalty. The card itself comes next.' });
    const grade = isRight ? state.value.grade : 'again';
    set({ grade });
    if (!preview || !isLast) return;
    set({
      outcome:
        grade === 'good'
          ? `That counts as Good, so the card comes back ${returnWords(preview, 'good')}.`
          : `${isRight ? 'The earlier miss' : 'That'} counts as Again, so the card itself comes back in this review.`,
    });
    onGrade(grade);
  };
  if (!item) return null;
  return (
    <UnscoredQuestion
      key={item.id}
      item={item}
      module={item.module}
      restored={work}
      onWork={(changed) => set({ work: changed })}
      onLookUp={onLookUp}
      kicker={kind === 'missed' ? 'A question you missed' : 'A quiz question in place of a card you know'}
      isWaiting={!preview}
      hint={outcome ?? (kind === 'question' ? 'A correct answer counts as Good.' : 'Your answer rates this card.')}
      onRight={() => answer(true)}
      onMissed={() => answer(false)}
      onNext={isLast ? onClose : () => set({ at: at + 1, work: undefined })}
    >
      {outcome === null && (
        <Button variant="quiet" onClick={onClose}>
          Show the card instead
        </Button>
      )}
    </UnscoredQuestion>
  );
}
