import { describeMissedQuestionReturn } from '#study/planner/return-days.ts';
import { useCollection } from '#view/features/memory/use-collection.ts';
import { UnscoredQuestion, type UnscoredQuestionProps } from './unscored-question.tsx';

/**
 * An unscored question whose feedback says when it will come back after a miss. It only shows that time: the caller's
 * `onMissed` must record the miss, or the question won't come back.
 */
export function QuestionWithReturnNotice(props: Omit<UnscoredQuestionProps, 'returnTimeText'>) {
  const collection = useCollection();
  return (
    <UnscoredQuestion
      {...props}
      returnTimeText={collection && describeMissedQuestionReturn(collection, props.item.card)}
    />
  );
}
