import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { TrackIndex } from '#content/compiled.ts';
import { RetryQuestion } from '#view/features/questions/retry-question.tsx';
import { AnswerVerdict, type QuestionFeedback } from '#view/features/questions/verdicts.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { writeWebStorage, readWebStorage } from '#device/services/browser/web-storage.ts';
import { moveEntryToLog } from '#device/services/journal/journal-to-log.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Banner } from '#view/ui/drawing/banner.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Deferred, preloadComponent } from '#view/ui/layout/deferred.tsx';
import styles from './today-screen.module.css';

const loadReplay = async () => (await import('#view/figures/run-player/run-replay.tsx')).RunReplay;

interface FirstQuestionProps {
  /** The course's opening question. */
  readonly hook: NonNullable<TrackIndex['hook']>;
  readonly firstLessonUrl: string;
  /** The ID of the option that the log records as the learner's first answer, or `null`. */
  readonly loggedAnswer: string | null;
  readonly onAnswer: () => void;
}

/**
 * The question on a learner's first visit. Like a lesson step, it stays open after a wrong answer, even across a
 * reload. Once the correct answer is chosen or revealed, an animation (`hook.run`) shows what happened.
 */
export function FirstQuestion({ hook, firstLessonUrl, loggedAnswer, onAnswer }: FirstQuestionProps) {
  const services = useServices();
  const [triedOptionIds, setTriedOptionIds] = useState<readonly string[]>([]);
  const [isRevealed, setRevealed] = useState(false);
  const solutionRef = useRef<HTMLDivElement>(null);
  const correctOption = hook.options.find(({ isRight }) => isRight);
  const lastTriedOption = hook.options.find(({ id }) => id === triedOptionIds.at(-1));
  const isClosed = isRevealed || lastTriedOption?.isRight === true;
  const wrongOption = isClosed ? undefined : lastTriedOption;
  const drawing = wrongOption?.drawing ?? hook.drawing;
  // `loggedAnswer` is also set soon after a try in this visit, so it only counts if there are no tries.
  const wasAnsweredEarlier = triedOptionIds.length === 0 && !isRevealed && loggedAnswer !== null;

  // The prerendered page has no tries, so the saved ones are restored after the first render.
  useLayoutEffect(() => {
    const savedIds = readWebStorage('localStorage', 'firstTries')?.split(' ');
    if (savedIds) setTriedOptionIds(savedIds.filter((id) => hook.options.some((option) => option.id === id)));
  }, []);
  // Save the tries while the question is open, and delete them once it's closed.
  useLayoutEffect(() => {
    if (lastTriedOption) writeWebStorage('localStorage', 'firstTries', isClosed ? null : triedOptionIds.join(' '));
  }, [triedOptionIds, isClosed]);
  // On a wide screen, the verdict and the run move up beside the question, so start again from the top.
  useLayoutEffect(() => {
    if (isClosed && matchMedia('(min-width: 1080px)').matches) window.scrollTo(0, 0);
  }, [isClosed]);

  const tryAnswer = (choice: string): void => {
    setTriedOptionIds([...triedOptionIds, choice]);
    // Only the first try is logged.
    if (triedOptionIds.length > 0) return;
    preloadComponent(loadReplay).catch(() => {});
    onAnswer();
    const firstTry = { prompt: 'hook', choice, isRight: choice === correctOption?.id };
    const entry = services.journal.add([{ kind: 'promptAnswered', ...firstTry }], services.clock.now());
    // If the answer cannot be written now, it stays in the journal, and the next page tries again.
    void moveEntryToLog(services, entry);
  };

  const answer = { isRight: isRevealed ? null : true, solution: correctOption?.text ?? '', why: correctOption?.why };
  const feedback: QuestionFeedback = {
    id: 'hook',
    miss: wrongOption && { why: wrongOption.why, diagram: wrongOption.drawing?.meaning },
    answer: isClosed ? answer : undefined,
    submissionCount: triedOptionIds.length + Number(isRevealed),
  };
  const outcome = <Prose as="p" class="read" text={hook.outcome} />;
  const startButton = (
    <Button variant="go" href={firstLessonUrl}>
      Start the first section
    </Button>
  );
  const revealButton = (
    <Button variant="quiet" onClick={() => setRevealed(true)}>
      {wasAnsweredEarlier ? 'Replay' : 'Show answer'}
    </Button>
  );
  return (
    <>
      {drawing && (
        <div class={styles.opening}>
          <Banner>
            <DrawingView drawing={drawing} />
          </Banner>
        </div>
      )}
      <h2 class={styles.question}>
        <Prose text={hook.prompt} />
      </h2>
      {wasAnsweredEarlier ? (
        <>
          <p class="quiet">
            Your first answer: <Prose text={hook.options.find(({ id }) => id === loggedAnswer)?.text ?? ''} />
          </p>
          {outcome}
          {startButton}
        </>
      ) : (
        <RetryQuestion
          options={hook.options}
          missedIds={triedOptionIds}
          feedback={feedback}
          onTap={tryAnswer}
          hasInlineVerdicts={!isClosed}
        />
      )}
      {(wasAnsweredEarlier || wrongOption) && revealButton}
      {isClosed && (
        <>
          {/* The options scroll out of view when the run plays, so the explanation goes just above the run. */}
          <div class={`stack ${styles.solved}`} ref={solutionRef}>
            <AnswerVerdict {...feedback} isHeadline />
            <Deferred
              load={loadReplay}
              props={{ run: hook.run, title: 'What happened', scrollTargetRef: solutionRef, outcome }}
            />
          </div>
          <div class={styles.onward}>{startButton}</div>
        </>
      )}
    </>
  );
}
