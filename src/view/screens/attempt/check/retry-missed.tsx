import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { Item } from '#content/questions/item.ts';
import type { DatedAttempt } from '#study/assessment/attempt.ts';
import { openVisitRecord } from '#device/services/browser/visits.ts';
import { useServices } from '#device/services/services.ts';
import type { QuestionProgress } from '#view/features/item/open-item.ts';
import { createModelState } from '#view/features/page/screen-model.ts';
import { QuestionWithReturnNotice } from '#view/features/item/repeat-on-miss-question.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { Milestone } from '#view/ui/layout/milestone.tsx';
import { CheckResultActions, type CheckResultProps } from './result-actions.tsx';

/** One pass through the missed questions. It's saved in web storage, so its keys mustn't be renamed. */
interface RetryRound {
  /** 1 for the first round. */
  readonly number: number;
  /** The IDs of the round's questions. */
  readonly items: readonly string[];
  /** The index of the current question in `items`. It equals `items.length` once the round is over. */
  readonly at: number;
  /** Whether each answer so far was correct. */
  readonly done: readonly boolean[];
  /** What the learner has done so far on the current question. */
  readonly work?: QuestionProgress | undefined;
}

/** Asks an attempt's missed questions again, and then repeats any that are still wrong. The score doesn't change. */
export function RetryMissed(props: CheckResultProps) {
  const { bank, model, attempt } = props;
  const missedItems = useMemo(() => model.listMissedItems(attempt), []);
  const [
    { number: roundNumber, items: itemIds, at: currentIndex, done: results, work: questionProgress },
    updateRound,
  ] = useRetryRound(bank.module.id, attempt, missedItems);
  const item = missedItems.find(({ id }) => id === itemIds[currentIndex]);
  if (!item) {
    const remainingIds = itemIds.filter((_, index) => !results[index]);
    const startNextRound = () => updateRound({ number: roundNumber + 1, items: remainingIds, at: 0, done: [] });
    return <RoundResult results={results} remainingCount={remainingIds.length} onAgain={startNextRound} {...props} />;
  }
  const recordAnswer = (isRight: boolean) => {
    model.write([{ kind: 'questionAnswered', item: item.id, module: bank.module.id, card: item.card, isRight }]);
    updateRound({ done: [...results, isRight] });
  };
  return (
    <QuestionWithReturnNotice
      key={`${roundNumber} ${item.id}`}
      item={item}
      module={bank.module.id}
      kicker={`Retry ${currentIndex + 1} of ${itemIds.length} · practice, not scored`}
      initialProgress={questionProgress}
      onProgressChange={(newProgress) => updateRound({ work: newProgress })}
      onCorrect={() => recordAnswer(true)}
      onMissed={() => recordAnswer(false)}
      onNext={() => updateRound({ at: currentIndex + 1, work: undefined })}
    />
  );
}

/**
 * Returns the current round, and a function that updates some of its fields. If the learner leaves with every mistake
 * corrected, the saved round is reset, so that the next visit starts from the beginning.
 */
function useRetryRound(
  moduleId: string,
  attempt: DatedAttempt,
  missedItems: readonly Item[],
): readonly [RetryRound, (change: Partial<RetryRound>) => void] {
  const { navigation } = useServices();
  const firstRound: RetryRound = { number: 1, items: missedItems.map(({ id }) => id), at: 0, done: [] };
  const visitRecord = useMemo(
    () => openVisitRecord<RetryRound>(navigation, `retry ${moduleId}`, [attempt.attempt, missedItems]),
    [],
  );
  const { state, set } = useMemo(() => createModelState(visitRecord.read() ?? firstRound), []);
  useLayoutEffect(() => {
    const unsubscribe = state.subscribe(visitRecord.save);
    return () => {
      unsubscribe();
      const { items: itemIds, at: currentIndex, done: results } = state.value;
      if (currentIndex === itemIds.length && itemIds.every((_, index) => results[index])) visitRecord.save(firstRound);
    };
  }, []);
  return [state.value, set];
}

interface RoundResultProps extends CheckResultProps {
  /** Whether each answer in the round was correct. */
  readonly results: readonly boolean[];
  /** How many questions are still wrong. */
  readonly remainingCount: number;
  readonly onAgain: () => void;
}

function RoundResult({ results, remainingCount, onAgain, ...resultProps }: RoundResultProps) {
  const { attempt } = resultProps;
  const headingRef = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    window.scrollTo(0, 0);
    headingRef.current?.focus({ preventScroll: true });
  }, []);
  const advice = attempt.result?.passed
    ? ''
    : ' This was practice, so your score won’t change. A new attempt asks different questions, so it will show what has stuck.';
  return (
    <>
      <Milestone
        ring={{
          nodes: results.map((isLit) => ({ isLit })),
          centre: remainingCount > 0 ? { count: String(remainingCount), unit: 'to go' } : { seal: true },
        }}
        heading="h1"
        title={`${results.length - remainingCount} of ${results.length} right this time`}
        headingRef={headingRef}
      >
        {remainingCount > 0
          ? 'Try the others again while the explanation is fresh.'
          : `You’ve corrected every mistake.${advice}`}
      </Milestone>
      {remainingCount > 0 ? (
        <StudyFooter secondary={<FooterAction href={`#${attempt.attempt}`}>Back to results</FooterAction>}>
          <Button variant="go" onClick={onAgain}>
            {remainingCount === 1 ? 'Retry the last one' : `Retry the other ${remainingCount}`}
          </Button>
        </StudyFooter>
      ) : (
        <>
          <Button variant="quiet" href={`#${attempt.attempt}`}>
            Back to results
          </Button>
          <CheckResultActions {...resultProps} isRetried />
        </>
      )}
    </>
  );
}
