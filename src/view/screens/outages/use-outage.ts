import { useMemo, useState } from 'preact/hooks';
import type { OutagePage } from '#content/compiled.ts';
import { getMajorRevision } from '#content/revision.ts';
import { buildOutageAnswerEvent, buildOutageFinishEvents } from '#study/progress/course/outages.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { useServices } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import { chooseOutageOption, inspectPart, isFinishingStep, type OutagePlayState } from './outage-play.ts';
import { useOutagePlayState } from './use-play-state.ts';

export interface OutageModel {
  readonly outage: OutagePage;
  /** The learner's progress through the outage. */
  readonly play: OutagePlayState;
  /** False on the prerendered page, which is at the first step for everyone. */
  readonly isRestored: boolean;
  /**
   * Changes whenever the step's text should take the focus. It's `false` until the learner first changes step or
   * answers.
   */
  readonly focusKey: number | false;
  readonly error: StorageError | null;
  /** Retries the writes that failed. */
  readonly retry: () => void;
  /** Moves to the step with this index, and records the outage as finished if that move finishes it. */
  readonly goTo: (step: number) => void;
  /** Opens the evidence for a part of the diagram. */
  readonly inspect: (part: string) => void;
  /** Answers the current question, or opens another option's explanation if it's already answered. */
  readonly choose: (option: string) => void;
  /** Whether the card's answer has been revealed today. */
  readonly isCardAnswerRevealed: boolean;
  readonly revealCardAnswer: () => void;
  readonly gradeCard: (grade: Grade, elapsedMs: number) => void;
}

export function useOutage(outage: OutagePage): OutageModel {
  const services = useServices();
  const { clock } = services;
  const [error, setError] = useState<StorageError | null>(null);
  const queue = useMemo(() => createWriteQueue(services, setError), []);
  const [play, updatePlay, isRestored] = useOutagePlayState(outage);
  const [focusRequestCount, setFocusRequestCount] = useState(0);
  return {
    outage,
    play,
    isRestored,
    focusKey: focusRequestCount > 0 && focusRequestCount,
    error,
    retry: () => void queue.flush(),
    goTo: (step) => {
      const isFinishing = isFinishingStep(outage, play, step);
      if (isFinishing) void queue.write(buildOutageFinishEvents(outage.id, toStudyDay(clock.now())));
      updatePlay({ ...play, step, open: undefined, ...(isFinishing && { isFinished: true }) });
      setFocusRequestCount(focusRequestCount + 1);
    },
    inspect: (part) => updatePlay(inspectPart(outage, play, part)),
    choose: (choice) => {
      const question = outage.moments[play.step]?.question;
      if (!question) return;
      if (play.answers[question.id] === undefined) {
        const isRight = question.options.some((option) => option.id === choice && option.isRight);
        void queue.write([buildOutageAnswerEvent(outage.id, question.id, { choice, isRight })]);
        setFocusRequestCount(focusRequestCount + 1);
      }
      updatePlay(chooseOutageOption(play, question, choice));
    },
    isCardAnswerRevealed: play.cardShownOn !== undefined && play.cardShownOn === toStudyDay(clock.now()),
    revealCardAnswer: () => updatePlay({ ...play, cardShownOn: toStudyDay(clock.now()) }),
    gradeCard: (grade, elapsedMs) => {
      const { card } = outage;
      if (card) {
        void queue.write([{ kind: 'recallAnswered', card: card.id, major: getMajorRevision(card), grade, elapsedMs }]);
      }
      updatePlay({ ...play, grade });
    },
  };
}
