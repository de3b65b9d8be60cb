import { describeMissedQuestionReturn } from '#study/planner/return-days.ts';
import { useCollection } from '#view/features/memory/use-collection.ts';
import { UnscoredQuestion, type UnscoredQuestionProps } from './unscored-question.tsx';

/** An unscored question that says when it will come back after a miss. `onMissed` has to write the miss to the log. */
export function RepeatOnMissQuestion(props: Omit<UnscoredQuestionProps, 'comesBack'>) {
  const collection = useCollection();
  return (
    <UnscoredQuestion {...props} comesBack={collection && describeMissedQuestionReturn(collection, props.item.card)} />
  );
}
