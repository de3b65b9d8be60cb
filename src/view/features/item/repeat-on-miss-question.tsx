import { whenMissReturns } from '#study/planner/return-days.ts';
import { useCollection } from '#view/features/memory/use-collection.ts';
import { UnscoredQuestion, type UnscoredQuestionProps } from './unscored-question.tsx';

/** An unscored question that says after a miss when it comes back. `onMissed` has to write the miss to the log. */
export function ReturningQuestion(props: Omit<UnscoredQuestionProps, 'comesBack'>) {
  const collection = useCollection();
  return <UnscoredQuestion {...props} comesBack={collection && whenMissReturns(collection, props.item.card)} />;
}
