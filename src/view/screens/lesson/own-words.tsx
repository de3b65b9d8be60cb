import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { OwnWords } from '#content/lessons/own-words.ts';
import { toSectionLogKey } from '#content/lessons/section-log-key.ts';
import { Prose } from '#view/figures/prose.tsx';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { LengthNotice } from '#view/features/writing/length-notice.tsx';
import { ConflictResolver } from '#view/features/writing/conflict-resolver.tsx';
import { useWriting } from '#view/features/writing/use-writing.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { toggleOptionId } from '#view/ui/answers/checkbox-list.tsx';
import { ChoiceGroup } from '#view/ui/answers/option-list.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import type { LessonModel } from './lesson-model.ts';
import type { OwnWordsProgress } from './lesson-state.ts';

interface OwnWordsProps {
  readonly block: OwnWords;
  readonly model: LessonModel;
}

/**
 * A question that the learner answers in writing, or only in thought. Then the points of a good answer appear, and the
 * learner ticks those that the own answer had.
 */
export function OwnWordsQuestion({ block, model }: OwnWordsProps) {
  const { pageAgeMs } = useServices();
  const { prompt, points } = block;
  const { section, records } = model.state.value;
  const place = toSectionLogKey(section, block.id);
  /** How many points the learner had when the question was last answered. */
  const had = records[block.id]?.answer?.choice;
  const id = useId();
  const next = useRef<HTMLDivElement>(null);
  const answer = useWriting('answer', place);
  const words = answer.text('text');
  const [askedAtMs, setAskedAtMs] = useState(pageAgeMs);
  const unbegun: OwnWordsProgress = { stage: had === undefined ? 'write' : 'done', ticked: [] };
  const { stage: step, ticked } = model.state.value.ownWords[block.id] ?? unbegun;
  const hasMoved = useRef(false);
  // The button that was pressed has disappeared, so the focus goes to what has taken its place.
  useLayoutEffect(() => {
    if (hasMoved.current) next.current?.focus();
  }, [step]);
  const goTo = (stage: typeof step) => {
    void answer.save();
    hasMoved.current = true;
    model.workInOwnWords(block, { stage, ticked: [] });
  };

  const finish = () => {
    model.answerInOwnWords(block, ticked.length, Math.round(pageAgeMs() - askedAtMs));
    goTo('done');
  };
  const again = () => {
    setAskedAtMs(pageAgeMs());
    goTo('write');
  };

  return (
    <Sheet as="section" id={block.id} labelledBy={id}>
      <p class="kicker" id={id}>
        In your own words
      </p>
      {/* Orca stays silent if this only becomes focusable at the moment when it takes the focus. */}
      <div class="ask" tabIndex={-1} data-opens-step>
        <Prose as="p" text={prompt} />
      </div>
      <StorageNotice error={answer.error} onRetry={() => void answer.retry()} />
      <ConflictResolver kind="answer" row={answer.row} labels={{ text: 'Your answer' }} />
      {step === 'write' ? (
        <label class="field">
          <span class="quiet">
            Write it down, or just think it through. What you write is saved with your progress.
          </span>
          <textarea
            rows={5}
            value={words}
            onInput={({ currentTarget }) => answer.type('text', currentTarget.value)}
            onBlur={() => void answer.save()}
          />
        </label>
      ) : (
        words.trim() !== '' && <blockquote class="quiet">{words}</blockquote>
      )}
      <LengthNotice text={words} />
      <div class="stack roomy" ref={next} tabIndex={-1}>
        {step === 'write' && <Button onClick={() => goTo('compare')}>Show a model answer</Button>}
        {step === 'compare' && (
          <>
            <ChoiceGroup
              type="checkbox"
              legend="A good answer makes these points. Which did you cover?"
              options={points.map((point) => ({ id: point.id, text: <Prose text={point.text} /> }))}
              chosen={ticked}
              onChoose={(point) => model.workInOwnWords(block, { stage: step, ticked: toggleOptionId(ticked, point) })}
              onSubmit={ticked.length > 0 ? finish : undefined}
              hasDigitShortcuts
            />
            <Button onClick={finish}>{ticked.length === 0 ? 'None of these' : 'Done'}</Button>
          </>
        )}
        {step === 'done' && (
          <>
            <p>
              You covered {had} of {points.length} points. A good answer says:
            </p>
            <ul class="bullets">
              {points.map((point) => (
                <Prose as="li" key={point.id} text={point.text} />
              ))}
            </ul>
            <Button variant="quiet" onClick={again}>
              Answer again
            </Button>
          </>
        )}
      </div>
    </Sheet>
  );
}
