import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { Item } from '#content/questions/item.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { openVisitRecord } from '#device/services/device/visits.ts';
import { useServices } from '#device/services/services.ts';
import type { QuestionProgress } from '#view/features/item/open-item.ts';
import { createModelState } from '#view/features/page/screen-model.ts';
import { RepeatOnMissQuestion } from '#view/features/item/repeat-on-miss-question.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { Milestone } from '#view/ui/layout/milestone.tsx';
import { CheckResultActions, type CheckResultProps } from './result-actions.tsx';

interface Round {
  readonly number: number;
  /** The ids of its questions. */
  readonly items: readonly string[];
  readonly at: number;
  /** Whether each answer so far was right. */
  readonly done: readonly boolean[];
  readonly work?: QuestionProgress | undefined;
}

/** Asks the missed questions of an attempt again, and then those that are still wrong. The score stays as it is. */
export function RetryMissed(props: CheckResultProps) {
  const { model, attempt } = props;
  const missed = useMemo(() => model.missedItems(attempt), []);
  const [{ number, items, at, done, work }, change] = useRound(attempt, missed);
  const item = missed.find(({ id }) => id === items[at]);
  if (!item) {
    const left = items.filter((_, index) => !done[index]);
    const again = () => change({ number: number + 1, items: left, at: 0, done: [] });
    return <RoundOver done={done} left={left.length} onAgain={again} {...props} />;
  }
  const answer = (isRight: boolean) => {
    model.answerAgain(item, isRight);
    change({ done: [...done, isRight] });
  };
  return (
    <RepeatOnMissQuestion
      key={`${number} ${item.id}`}
      item={item}
      module={attempt.module}
      kicker={`Retry ${at + 1} of ${items.length} · practice, not scored`}
      restored={work}
      onWork={(changed) => change({ work: changed })}
      onCorrect={() => answer(true)}
      onMissed={() => answer(false)}
      onNext={() => change({ at: at + 1, work: undefined })}
    />
  );
}

/** The round, and a function that changes some of its fields. Whoever ends it with everything corrected begins anew next time. */
function useRound(attempt: CheckRow, missed: readonly Item[]): readonly [Round, (part: Partial<Round>) => void] {
  const { navigation } = useServices();
  const first: Round = { number: 1, items: missed.map(({ id }) => id), at: 0, done: [] };
  const record = useMemo(
    () => openVisitRecord<Round>(navigation, `retry ${attempt.module}`, [attempt.attempt, missed]),
    [],
  );
  const { state, set } = useMemo(() => createModelState(record.read() ?? first), []);
  useLayoutEffect(() => {
    const stop = state.subscribe(record.save);
    return () => {
      stop();
      const { items, at, done } = state.value;
      if (at === items.length && items.every((_, index) => done[index])) record.save(first);
    };
  }, []);
  return [state.value, set];
}

interface RoundOverProps extends CheckResultProps {
  readonly done: readonly boolean[];
  readonly left: number;
  readonly onAgain: () => void;
}

function RoundOver({ done, left, onAgain, ...result }: RoundOverProps) {
  const { attempt } = result;
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    window.scrollTo(0, 0);
    heading.current?.focus({ preventScroll: true });
  }, []);
  const advice = attempt.result?.passed
    ? ''
    : ' This was practice, so your score won’t change. A new attempt asks different questions, so it will show what has stuck.';
  return (
    <>
      <Milestone
        ring={{
          nodes: done.map((isLit) => ({ isLit })),
          centre: left > 0 ? { count: String(left), unit: 'to go' } : { seal: true },
        }}
        heading="h1"
        title={`${done.length - left} of ${done.length} right this time`}
        headingRef={heading}
      >
        {left > 0 ? 'Try the others again while the explanation is fresh.' : `You’ve corrected every mistake.${advice}`}
      </Milestone>
      {left > 0 ? (
        <StudyFooter secondary={<FooterAction href={`#${attempt.attempt}`}>Back to results</FooterAction>}>
          <Button variant="go" onClick={onAgain}>
            {left === 1 ? 'Retry the last one' : `Retry the other ${left}`}
          </Button>
        </StudyFooter>
      ) : (
        <>
          <Button variant="quiet" href={`#${attempt.attempt}`}>
            Back to results
          </Button>
          <CheckResultActions {...result} isRetried />
        </>
      )}
    </>
  );
}
