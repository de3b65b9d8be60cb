import type { Ref } from 'preact';
import { useEffect } from 'preact/hooks';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { LabModel } from './lab-model.ts';
import styles from './lab-screen.module.css';

/** The last event that mattered up to the moment that is looked at, with its cause. */
export function getLabNarration(model: LabModel): string {
  const moment = model.moment();
  if (moment === null) return '';
  const { setUp, run, cursor } = moment;
  const told = run.history().findLast(({ event }, index) => event !== null && index <= cursor)?.event?.text;
  const isAtStart = told === undefined && run.history().length === run.moveCount();
  const about = setUp.guide.about ?? 'Nothing has happened yet.';
  if (!model.isQuiet.peek()) return told ?? (isAtStart ? about : 'There have only been routine messages recently.');
  return run.hasEnded()
    ? 'The run is over, because there are no events left.'
    : 'There have only been routine messages for a while. Tap a node to cause a fault, or repair one.';
}

/** Whether the run stands where a question has been answered. */
export function isAtWhatIfAnswer(model: LabModel): boolean {
  const asked = model.asked.peek();
  return asked?.isAnswered === true && model.moment()?.at === asked.whatIf.until;
}

/** While the run plays, screen readers hear each event, and the run waits for as long as it takes to read it. */
export function LabNarration({
  model,
  words,
}: {
  readonly model: LabModel;
  readonly words: Ref<HTMLParagraphElement>;
}) {
  const isQuiet = model.isQuiet.value;
  const text = model.progress.value && getLabNarration(model);
  const asked = model.asked.value;
  // A question and its answer need the room, and say more than the last event does.
  const isCovered =
    asked !== null && (asked.guess === null ? model.moment()?.at === asked.whatIf.from : isAtWhatIfAnswer(model));
  useEffect(() => {
    if (text && model.isPlaying.peek()) announce(text);
  }, [text]);
  // This effect comes second, so that a broken rule replaces the sentence about its event.
  useSpokenViolation(model);
  return (
    <p
      class={styles.narration}
      hidden={isCovered}
      data-narration
      data-quiet={isQuiet}
      data-long={(text?.length ?? 0) > 104}
      ref={words}
    >
      <span key={text}>{text}</span>
    </p>
  );
}

/** Screen readers hear that a rule is broken. */
function useSpokenViolation(model: LabModel): void {
  const run = model.progress.value?.run;
  const violation = run?.violation();
  const isSeen = run && violation && run.moveCount() - run.history().length + model.cursor.value + 1 >= violation.step;
  useEffect(() => {
    if (isSeen) announce(`${getLabNarration(model)} ${violation.invariant} is violated: ${violation.why}`);
  }, [isSeen && violation]);
}
