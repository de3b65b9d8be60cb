import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { OwnWords } from '#content/lessons/own-words.ts';
import { toSectionLogKey } from '#content/lessons/section-log-key.ts';
import { Prose } from '#view/figures/prose.tsx';
import { PointsChecklist, PointsList, REVEAL_LABEL, getFinishLabel } from '#view/features/explain/answer-points.tsx';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { LengthNotice } from '#view/features/writing/length-notice.tsx';
import { ConflictResolver } from '#view/features/writing/conflict-resolver.tsx';
import { TypedAnswer } from '#view/features/writing/typed-answer.tsx';
import { useWriting } from '#view/features/writing/use-writing.ts';
import { useAnswerClock } from '#view/features/page/answer-clock.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { useTypeAhead } from '#view/ui/controls/type-ahead.ts';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import type { LessonModel } from './lesson-model.ts';
import type { OwnWordsProgress } from './lesson-state.ts';

interface OwnWordsQuestionProps {
  readonly block: OwnWords;
  readonly model: LessonModel;
}

/**
 * A question that the learner answers in writing or in their head. They then see the points of a model answer, and tick
 * the ones they covered.
 */
export function OwnWordsQuestion({ block, model }: OwnWordsQuestionProps) {
  const readClockMs = useAnswerClock();
  const { prompt, points } = block;
  const { section, records } = model.state.value;
  const writingKey = toSectionLogKey(section, block.id);
  /** How many points the learner covered in their last answer, as a string. */
  const coveredCountText = records[block.id]?.answer?.choice;
  const labelId = useId();
  const stageRef = useRef<HTMLDivElement>(null);
  const fieldRef = useRef<HTMLTextAreaElement>(null);
  useTypeAhead(fieldRef);
  const answerEditor = useWriting('answer', writingKey);
  const answerText = answerEditor.text('text');
  const [askedAtMs, setAskedAtMs] = useState(readClockMs);
  const defaultProgress: OwnWordsProgress = { stage: coveredCountText === undefined ? 'write' : 'done', ticked: [] };
  const { stage, ticked: coveredPointIds } = model.state.value.ownWords[block.id] ?? defaultProgress;
  const hasChangedStage = useRef(false);
  // The pressed button disappears when the stage changes, so move the focus to the content that replaces it.
  useLayoutEffect(() => {
    if (hasChangedStage.current) stageRef.current?.focus();
  }, [stage]);
  const goToStage = (nextStage: typeof stage) => {
    void answerEditor.save();
    hasChangedStage.current = true;
    model.setOwnWordsProgress(block, { stage: nextStage, ticked: [] });
  };

  const finish = () => {
    model.answerInOwnWords(block, coveredPointIds.length, Math.round(readClockMs() - askedAtMs));
    goToStage('done');
  };
  const answerAgain = () => {
    setAskedAtMs(readClockMs());
    goToStage('write');
  };

  return (
    <Sheet as="section" id={block.id} labelledBy={labelId}>
      <p class="kicker" id={labelId}>
        In your own words
      </p>
      {/* The Orca screen reader stays silent if an element only becomes focusable just as it's focused. */}
      <div class="ask" tabIndex={-1} data-opens-step>
        <Prose as="p" text={prompt} />
      </div>
      <StorageNotice error={answerEditor.error} onRetry={() => void answerEditor.retry()} />
      <ConflictResolver kind="answer" row={answerEditor.row} labels={{ text: 'Your answer' }} />
      {stage === 'write' ? (
        <>
          <label class="field">
            <span class="quiet">
              Write it down, or just think it through. What you write is saved with your progress.
            </span>
            <textarea
              ref={fieldRef}
              rows={5}
              value={answerText}
              onInput={({ currentTarget }) => answerEditor.type('text', currentTarget.value)}
              onBlur={() => void answerEditor.save()}
            />
          </label>
          <LengthNotice text={answerText} />
        </>
      ) : (
        <TypedAnswer text={answerText} class="quiet" />
      )}
      <div class="stack roomy" ref={stageRef} tabIndex={-1}>
        {stage === 'write' && <Button onClick={() => goToStage('compare')}>{REVEAL_LABEL}</Button>}
        {stage === 'compare' && (
          <>
            <PointsChecklist
              points={points}
              ticked={coveredPointIds}
              onChange={(ticked) => model.setOwnWordsProgress(block, { stage, ticked })}
              onSubmit={coveredPointIds.length > 0 ? finish : undefined}
            />
            <Button onClick={finish}>{getFinishLabel(coveredPointIds)}</Button>
          </>
        )}
        {stage === 'done' && (
          <>
            <p>
              You covered {coveredCountText} of {formatCount(points.length, 'point')}. A good answer says:
            </p>
            <PointsList points={points} />
            <Button variant="quiet" onClick={answerAgain}>
              Answer again
            </Button>
          </>
        )}
      </div>
    </Sheet>
  );
}
