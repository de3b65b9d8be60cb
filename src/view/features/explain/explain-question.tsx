import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useId, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { ExplainPrompt } from '#content/reference/explain-prompt.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { getFieldText } from '#study/progress/writing/writing.ts';
import { openVisitRecord } from '#device/services/browser/visits.ts';
import { useServices } from '#device/services/services.ts';
import { createExplanationEvent } from '#device/services/study/explanation-event.ts';
import { type GradePreview, refreshGradePreview } from '#device/services/study/grading.ts';
import { Prose } from '#view/figures/prose.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import type { Hue } from '#view/ui/styles/hue.ts';
import { CardSurface } from '#view/features/cards/card-surface.tsx';
import { isDoubleTap } from '#view/features/cards/double-tap.ts';
import { formatRelativeDate } from '#view/features/formatting/format-date.ts';
import { NoteField, updateNoteFields } from '#view/features/notes/note-field.tsx';
import { QuotedNote } from '#view/features/notes/quoted-note.tsx';
import { useAnswerClock } from '#view/features/page/answer-clock.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { TypedAnswer } from '#view/features/writing/typed-answer.tsx';
import { useWriting } from '#view/features/writing/use-writing.ts';
import { PointsChecklist, REVEAL_LABEL, getFinishLabel } from './answer-points.tsx';
import { EXPLAIN_TITLE } from './explain-paths.ts';
import type { PromptProgress } from './read-prompt-progress.ts';
import styles from './explain.module.css';

interface ExplainQuestionProps extends PromptProgress {
  readonly prompt: ExplainPrompt;
  readonly conceptName: string;
  readonly hue?: Hue | undefined;
  readonly onGraded: (event: EventBody) => void;
  /** Until the points are shown, `skip` is in the footer and `aside` is at the bottom of the card. */
  readonly skip?: ComponentChildren;
  readonly aside?: ComponentChildren;
}

/** Asks an own-words prompt, and then which points the answer covered. Give it a new `key` for each answer. */
export function ExplainQuestion(props: ExplainQuestionProps): VNode {
  const { prompt, conceptName, hue, preview, note, lastAnswer, onGraded, skip, aside } = props;
  const { clock, navigation } = useServices();
  const [ticked, setTicked] = useTickedPoints(prompt, preview);
  const isRevealed = ticked !== null;
  const promptId = useId();
  const promptRef = useRef<HTMLHeadingElement>(null);
  const pointsRef = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    moveFocus(isRevealed ? pointsRef.current : promptRef.current);
    // On a small phone, the last point would be behind the button that ends the answer.
    pointsRef.current?.scrollIntoView({ block: 'nearest' });
  }, [isRevealed]);
  useEffect(() => navigation.suppressUpdatePrompt(), []);
  const readClockMs = useAnswerClock();
  // The main button stays in one place, so the second half of a double tap would press the next one.
  const lastStepMs = useRef(readClockMs());
  const unlessDoubleTap = (step: () => void) => (): void => {
    if (isDoubleTap(lastStepMs.current, readClockMs())) return;
    lastStepMs.current = readClockMs();
    step();
  };
  const finish = (): void => {
    if (ticked) onGraded(createExplanationEvent(refreshGradePreview(preview, clock.now()), prompt, ticked));
  };
  return (
    <>
      <CardSurface kicker={`${EXPLAIN_TITLE} · ${conceptName}`} hue={hue}>
        <h2 class={styles.prompt} id={promptId} ref={promptRef} tabIndex={-1} data-answered={isRevealed || undefined}>
          <Prose text={prompt.prompt} />
        </h2>
        <ExplanationNote {...{ prompt, conceptName, note, isRevealed }} describedBy={promptId} />
        {isRevealed ? (
          <div class={styles.points} ref={pointsRef} tabIndex={-1}>
            <PointsChecklist
              points={prompt.points}
              missed={preview.row?.missedPoints}
              ticked={ticked}
              onChange={setTicked}
            />
            {/* It would give the points away if it were shown any earlier. */}
            {lastAnswer && (
              <div class={styles.lastAnswer}>
                <p class="kicker">Your answer from {formatRelativeDate(lastAnswer.day, preview.today)}</p>
                <TypedAnswer text={getFieldText(lastAnswer.note, 'text')} class="quiet" />
              </div>
            )}
          </div>
        ) : (
          <div class={styles.aside}>{aside}</div>
        )}
      </CardSurface>
      <StudyFooter canScroll onBack={isRevealed ? () => setTicked(null) : undefined} secondary={!isRevealed && skip}>
        <Button variant="go" onClick={unlessDoubleTap(isRevealed ? finish : () => setTicked([]))}>
          {isRevealed ? getFinishLabel(ticked) : REVEAL_LABEL}
        </Button>
      </StudyFooter>
    </>
  );
}

/** The IDs of the ticked points, or `null` until the points are shown. They survive a reload, but not the answer. */
function useTickedPoints(
  prompt: ExplainPrompt,
  preview: GradePreview,
): readonly [readonly string[] | null, (ticked: readonly string[] | null) => void] {
  const { navigation } = useServices();
  const content = [prompt.id, preview.today, preview.row?.reps ?? 0];
  const record = useMemo(() => openVisitRecord<readonly string[] | null>(navigation, 'explain', content), content);
  const [changed, setChanged] = useState<readonly string[] | null>();
  const saved = useMemo(() => record.read() ?? null, [record]);
  const setTicked = (ticked: readonly string[] | null): void => {
    record.save(ticked);
    setChanged(ticked);
  };
  return [changed === undefined ? saved : changed, setTicked];
}

interface ExplanationNoteProps extends Pick<ExplainQuestionProps, 'prompt' | 'conceptName' | 'note'> {
  readonly isRevealed: boolean;
  readonly describedBy: string;
}

/** A typed answer is saved as a note, which stays the same one even if the day ends in the meantime. */
function ExplanationNote({ prompt, conceptName, note, isRevealed, describedBy }: ExplanationNoteProps): VNode {
  const [initialNote] = useState(note);
  const editor = useWriting('note', initialNote.key, initialNote);
  if (isRevealed) {
    return (
      <>
        <QuotedNote editor={editor} class="quiet" />
        <StorageNotice error={editor.error} onRetry={() => void editor.retry()} />
      </>
    );
  }
  const target = { module: '', title: `${EXPLAIN_TITLE}: ${conceptName}`, quote: markupToPlainText(prompt.prompt) };
  return (
    <NoteField
      editor={editor}
      label="Say your answer aloud, or type it here."
      describedBy={describedBy}
      takesTyping
      onInput={(typed) => updateNoteFields(editor, typed === '' ? null : target, typed)}
    />
  );
}
