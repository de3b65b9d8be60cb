/** The model that every kind of attempt shares. It runs the transitions in `attempt-state.ts`, and saves them. */
import { computed, signal } from '@preact/signals';
import type { Item } from '#content/questions/item.ts';
import type { Assessment } from '#study/assessment/assessment.ts';
import { findOpenAttempt, type Attempt, type DatedAttempt } from '#study/assessment/attempt.ts';
import type { Confidence } from '#study/assessment/response.ts';
import { markAsSeen } from '#study/assessment/seen-rank.ts';
import { startAttempt } from '#study/assessment/start-attempt.ts';
import { isTakenToday } from '#study/progress/course/quiz-history.ts';
import { canResumeAttempt, isWorthFinishing, needsStartPage } from '#study/progress/course/start-rules.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { loadDrills } from '#device/services/content/load-drills.ts';
import { openVisitRecord } from '#device/services/browser/visits.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import { createTransitionSaver } from '#device/services/journal/transition-saver.ts';
import type { Services } from '#device/services/services.ts';
import type { AnswerDraft } from '#view/features/item/answer-draft.ts';
import { START_FRAGMENT } from '#view/features/modules/quiz-paths.ts';
import { createModelState } from '#view/features/page/screen-model.ts';
import { getAttemptFragment, openAttemptFragment } from './attempt-fragment.ts';
import {
  answerVariant,
  askNextItem,
  askVariant,
  closeAttempt,
  createInitialAttemptState,
  enterAttempt,
  findAttemptQuestion,
  findOfferedVariant,
  getDraftResponse,
  getUsableAssessment,
  submitAnswer,
  updateAnswerDraft,
  type AttemptTransition,
} from './attempt-state.ts';
import { createAttemptSync } from './attempt-sync.ts';
import { isVisitForAttempt, restoreAttemptVisit, toAttemptVisit, type AttemptVisit } from './attempt-visit.ts';

export type AttemptModel = ReturnType<typeof createAttemptModel>;

/** `loadAssessment` replaces `assessment` when the model loads. It's for questions that depend on the learner. */
export function createAttemptModel(
  services: Services,
  assessment: Assessment,
  loadAssessment: () => Promise<Assessment> = async () => assessment,
) {
  const { clock } = services;
  const { kind, topic } = assessment;
  const { state, set } = createModelState(createInitialAttemptState(assessment));
  const saver = createTransitionSaver(services, { state, set });

  // The visit record lets the open question and its draft survive Back or a reload. It gets no content to checksum
  // (`null`), because the visit has its own digest of the only question that matters.
  const visitRecord = openVisitRecord<AttemptVisit>(services.navigation, `${kind} ${topic}`, null);
  state.subscribe((currentState) => {
    const visit = toAttemptVisit(currentState);
    if (visit) visitRecord.save(visit);
  });

  /** Whether the log has refused an answer, because another tab or device answered the item or finished first. */
  let hasRefusedAnswer = false;
  const apply = (transition: AttemptTransition): void =>
    void saver.saveTransition(transition, (writtenEvents) => {
      hasRefusedAnswer ||= writtenEvents.length === 0;
      // This transition still counts as unsaved, so 1 means that it's the last.
      if (!hasRefusedAnswer || state.value.unsavedCount > 1) return;
      hasRefusedAnswer = false;
      void sync.adoptStored();
    });
  const sync = createAttemptSync(services, { state, set, apply });

  const findUnfinished = (): DatedAttempt | undefined => findOpenAttempt(state.value.attempts ?? []);
  const isLocked = (): boolean => isTakenToday(state.value.quizHistory, topic, toStudyDay(clock.now()));
  const canResume = (attempt: Attempt): boolean =>
    canResumeAttempt(attempt, state.value.assessment, state.value.drillFactory !== null);

  /** A link can name a missed case, as in `#start/<case ID>`. */
  let caseToRetry: string | undefined;

  /** Starts a new attempt with newly drawn items, and shows the first one. */
  const begin = (): void => {
    const { attempts, attempt: shown, questionHistory, drillFactory } = state.value;
    if (attempts === null || isLocked()) return;
    // The history may not have caught up with the attempt on screen yet.
    const history = { ...questionHistory, seenIds: markAsSeen(questionHistory.seenIds, shown?.items ?? []) };
    const now = clock.now();
    const attempt = startAttempt(
      { ...getUsableAssessment(state.value), caseToRetry },
      history,
      services.newSeed(),
      now,
      drillFactory,
    );
    if (attempt.items.length > 0) apply(enterAttempt(state.value, attempt, now));
  };

  /** Continues the unfinished attempt, if there is one, and restores what the learner had entered. */
  const resume = (): void => {
    const attempt = findUnfinished();
    if (!attempt || !canResume(attempt) || isLocked()) return;
    const [nextState, ...events] = askNextItem({ ...state.value, attempt, interruption: null }, clock.now());
    apply([restoreAttemptVisit(nextState, visitRecord.read()), ...events]);
  };

  const resumeOrBegin = (): void => {
    const attempt = findUnfinished();
    if (attempt && !sync.isLapsed(attempt) && canResume(attempt)) resume();
    else begin();
  };

  const followStartLink = (): void => {
    if (needsStartPage(state.value, toStudyDay(clock.now()))) set(closeAttempt(state.value, null));
    else resumeOrBegin();
  };

  /**
   * Shows what the URL's fragment refers to when the screen opens. "continue" resumes the unfinished attempt. After
   * Back or a reload, the fragment is what `getAttemptFragment` last returned, which is empty if a question was waiting
   * for its answer.
   */
  const openInitialFragment = (fragment: string): void => {
    const visit = visitRecord.isReturn() ? visitRecord.read() : undefined;
    const [name, caseId] = fragment.split('/');
    if (name === START_FRAGMENT) {
      caseToRetry = caseId;
      return followStartLink();
    }
    if (fragment === 'continue' || (fragment === '' && isVisitForAttempt(findUnfinished(), visit))) return resume();
    const fragmentState = openAttemptFragment(state.value, fragment);
    // While an extra question is open, the fragment is still the last answered item's ID, so check the visit too.
    const isLastAnswer = fragmentState.attempt?.answers.at(-1)?.item === fragment;
    set(isLastAnswer ? restoreAttemptVisit(fragmentState, visit) : fragmentState);
  };

  const answer = (confidence: Confidence | null): void => {
    const { attempt } = state.value;
    // A device that was asleep may not have told the page that the day has ended.
    if (!attempt || !sync.isLapsed(attempt)) return apply(submitAnswer(state.value, confidence, clock.now()));
    set(closeAttempt(state.value, 'lapsed'));
    void sync.refresh();
  };

  /** The unfinished attempt that the learner is being asked about, before a new one replaces it. */
  const attemptToAbandon = signal<Attempt | null>(null);

  return {
    state,
    fragment: computed(() => getAttemptFragment(state.value)),
    /** The response that the learner is about to submit, or `undefined` if it's incomplete. */
    response: computed(() => getDraftResponse(state.value)),
    /** Loads the questions and reads the log, then shows whatever the URL's fragment refers to. */
    load: async (fragment: string) => {
      await saver.leftoversWritten;
      const loaded = await loadAssessment();
      const hasDrills = loaded.banks.some(({ drills }) => drills.length > 0) && loaded.concepts.length === 0;
      set({ assessment: loaded, drillFactory: hasDrills ? await loadDrills() : null });
      await sync.refresh();
      openInitialFragment(fragment);
    },
    watch: sync.watch,
    openFragment: (fragment: string) => {
      // A result's main button can lead to a retake of the same quiz.
      if (fragment === START_FRAGMENT && !state.value.open) followStartLink();
      else set(openAttemptFragment(state.value, fragment));
    },
    findItem: (id: string) => findAttemptQuestion(state.value, id),
    listMissedItems: ({ answers }: Attempt): readonly Item[] =>
      answers.flatMap(({ item: itemId, isRight }) => (isRight ? [] : (findAttemptQuestion(state.value, itemId) ?? []))),
    /** Logs events that aren't part of the attempt. */
    write: (events: readonly PendingEvent[]) => void saver.write(events),
    begin,
    resume,
    resumeOrBegin,
    followStartLink,
    canResume,
    attemptToAbandon,
    /** Starts a new attempt. If that would throw away useful answers, the learner is asked first. */
    requestNewAttempt: () => {
      const attempt = findUnfinished();
      if (attempt && isWorthFinishing(attempt, assessment)) attemptToAbandon.value = attempt;
      else begin();
    },
    updateDraft: (draftChange: Partial<AnswerDraft>) => set(updateAnswerDraft(state.value, draftChange)),
    answer,
    /** Returns the extra question (a "variant") to offer after a wrong answer, or `null` if there isn't one. */
    findOfferedVariant: () => findOfferedVariant(state.value),
    askVariant: (item: Item) => {
      set(askVariant(state.value, item));
      void saver.write([{ kind: 'questionSeen', item: item.id }]);
    },
    answerVariant: () => set(answerVariant(state.value)),
    /** Moves on to the next question or the result, but only once the open question has been answered. */
    next: () => {
      if (state.value.open?.given) apply(askNextItem(state.value, clock.now()));
    },
    retry: async () => {
      await saver.flush();
      if (state.value.error === null && state.value.attempt === null) await sync.refresh();
    },
  };
}
