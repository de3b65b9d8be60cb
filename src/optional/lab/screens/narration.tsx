import type { Ref } from 'preact';
import { useEffect } from 'preact/hooks';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { LabModel } from './lab-model.ts';
import styles from './lab-screen.module.css';

/**
 * Returns the text of the last event up to the moment being viewed, including its cause. Returns a general message
 * instead if there's no such event, or if the learner asked for the next event and none happened (`isQuiet`).
 */
export function getLabNarration(model: LabModel): string {
  const moment = model.getMoment();
  if (moment === null) return '';
  const { setUp, run, cursor } = moment;
  const lastEventText = run.history().findLast(({ event }, index) => event !== null && index <= cursor)?.event?.text;
  // If old moves have been dropped from the history, it may have no events even though the run has had some.
  const isAtStart = lastEventText === undefined && run.history().length === run.moveCount();
  const introText = setUp.guide.about ?? 'Nothing has happened yet.';
  if (!model.isQuiet.peek()) {
    return lastEventText ?? (isAtStart ? introText : 'There have only been routine messages recently.');
  }
  return run.hasEnded()
    ? 'The run is over, because there are no events left.'
    : 'There have only been routine messages for a while. Tap a node to cause a fault, or repair one.';
}

/** Whether the view is at the moment at which the what-if question was answered. */
export function isAtWhatIfAnswer(model: LabModel): boolean {
  const activeWhatIf = model.activeWhatIf.peek();
  return activeWhatIf?.isAnswered === true && model.getMoment()?.at === activeWhatIf.whatIf.until;
}

/**
 * Shows the latest event. During playback, each event is also announced to screen readers, and `playback.ts` waits for
 * as long as the event takes to read.
 */
export function LabNarration({
  model,
  narrationRef,
}: {
  readonly model: LabModel;
  /** Lets the parent move the focus to the narration. */
  readonly narrationRef: Ref<HTMLParagraphElement>;
}) {
  const isQuiet = model.isQuiet.value;
  // Reading `progress.value` subscribes this component to the run, which `getLabNarration` doesn't do.
  const text = model.progress.value && getLabNarration(model);
  const activeWhatIf = model.activeWhatIf.value;
  // Hide the narration at the start of an unguessed what-if question and at its answer. Both need the space, and say
  // more than the last event.
  const isHidden =
    activeWhatIf !== null &&
    (activeWhatIf.guess === null ? model.getMoment()?.at === activeWhatIf.whatIf.from : isAtWhatIfAnswer(model));
  useEffect(() => {
    if (text && model.isPlaying.peek()) announce(text);
  }, [text]);
  // This effect comes second, so that a violation's announcement replaces the announcement of its event.
  useViolationAnnouncement(model);
  return (
    <p
      class={styles.narration}
      hidden={isHidden}
      data-narration
      data-quiet={isQuiet}
      // Long text gets a smaller font.
      data-long={(text?.length ?? 0) > 104}
      ref={narrationRef}
    >
      <span key={text}>{text}</span>
    </p>
  );
}

/** Announces an invariant violation to screen readers once the view has reached it. */
function useViolationAnnouncement(model: LabModel): void {
  const run = model.progress.value?.run;
  const violation = run?.violation();
  // `violation.step` counts moves from the start of the run, so add those that were dropped from the history.
  const isReached =
    run && violation && run.moveCount() - run.history().length + model.cursor.value + 1 >= violation.step;
  useEffect(() => {
    if (isReached) announce(`${getLabNarration(model)} ${violation.invariant} is violated: ${violation.why}`);
  }, [isReached && violation]);
}
