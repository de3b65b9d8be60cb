/** Runs a lesson's pure state transitions and handles their I/O: the progress log and the saved visit. */
import { computed } from '@preact/signals';
import { isDeepEqual } from '#base/deep-equal.ts';
import { selectMainStepItems } from '#study/assessment/main-items.ts';
import { getItemSectionId } from '#study/assessment/item-section.ts';
import type { Item } from '#content/questions/item.ts';
import type { OwnWords } from '#content/lessons/own-words.ts';
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { openVisitRecord } from '#device/services/browser/visits.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import type { Services } from '#device/services/services.ts';
import { buildGradeUndoEvents } from '#view/features/cards/grade-undo-events.ts';
import { buildSplitSectionEvents } from '#view/features/modules/split-section-events.ts';
import { createTransitionSaver, type ScreenTransition } from '#device/services/journal/transition-saver.ts';
import { createProgressReader } from '#view/features/page/progress-reader.ts';
import { createModelState } from '#view/features/page/screen-model.ts';
import { toStudyDay, type StudyDay } from '#study/scheduling/study-day.ts';
import { readStanding } from '#device/services/study/read-standing.ts';
import {
  answerInOwnWords,
  submitStepAnswer,
  reopenStep,
  startRetryRound,
  setStepDraft,
  revealStepAnswer,
} from './lesson-answers.ts';
import {
  answerRecall,
  finishSection,
  setSectionKnown,
  markRecallSaved,
  undoRecall,
  hideStaleAnswer,
} from './lesson-finish.ts';
import {
  goToPreviousStep,
  goToNextStep,
  goToCards,
  jumpToEnd,
  moveToPosition,
  saveReadingPart,
  setVisiblePart,
  setDisclosureExpanded,
} from './lesson-navigation.ts';
import {
  openSection,
  discardEarlyInput,
  followLessonFragment,
  applyLessonRows,
  mergeRemoteProgress,
  type LessonRows,
} from './lesson-opening.ts';
import {
  getNextExtraStepIndex,
  findHalfToResume,
  getLessonPath,
  migrateSplitSectionRows,
  type LessonContent,
} from './lesson-positions.ts';
import {
  hasLessonEnded,
  isInArticle,
  getCurrentLessonStep,
  createInitialLessonState,
  type LessonState,
  type OwnWordsProgress,
  type SectionQuizProgress,
  type StepAnswer,
} from './lesson-state.ts';
import { restoreLessonVisit, toLessonVisit, type LessonVisit } from './lesson-visit.ts';

export type LessonModel = ReturnType<typeof createLessonModel>;

export function createLessonModel(services: Services, content: LessonContent, section: Lesson) {
  const { progress, navigation } = services;
  const getToday = (): StudyDay => toStudyDay(services.clock.now());
  const findRecallCard = (id: string) => content.recallCards.find((card) => card.id === id);
  const recallCards = section.recall.flatMap((id) => findRecallCard(id) ?? []);
  /** The questions for the end-of-section quiz. Only a deeper (optional) section has any. */
  const quizItems = content.bank
    ? selectMainStepItems(content.bank).filter((item) => getItemSectionId(item) === section.id)
    : [];
  const initialState = createInitialLessonState(section, quizItems.length > 0);
  const { state, set } = createModelState(initialState);

  const visitRecord = openVisitRecord<LessonVisit>(navigation, `section ${section.id}`, [
    section,
    quizItems,
    recallCards,
  ]);
  /** A link that was followed before the log had been read. */
  let followedFragment: string | undefined;
  let savedVisit: LessonVisit | undefined;
  // Save the visit on the device whenever it changes.
  state.subscribe((currentState) => {
    // A learner who reaches the end without finishing the section is about to be redirected to its summary page.
    if (!currentState.isLoaded || (currentState.at === 'end' && !hasLessonEnded(currentState))) return;
    const visit = toLessonVisit(currentState);
    if (!isDeepEqual(visit, savedVisit)) visitRecord.save(visit);
    savedVisit = visit;
  });

  /** If a write fails, the screen shows the error but the learner can keep reading. */
  const { saveTransition, ...queue } = createTransitionSaver(services, { state, set });

  /** If the transition ends an unread section that has been split, adds the events that keep its second half unread. */
  const withSplitSectionEvents = (transition: ScreenTransition<LessonState>): ScreenTransition<LessonState> => {
    const [, ...events] = transition;
    if (state.value.previouslyReadSectionIds.includes(section.id) || !events.some(isSectionEndEvent)) return transition;
    const { sections, deeper } = content.summary;
    return [...transition, ...buildSplitSectionEvents([...sections, ...deeper], [section.id])];
  };

  const buildQuizAnswerEvent = ({ id, card }: Item, isRight: boolean): PendingEvent => ({
    kind: 'questionAnswered',
    item: id,
    module: section.module,
    card,
    isRight,
  });

  /** Adjusts the section rows in case this section has been split since they were saved. */
  const migrateRows = ({ sections, prompts }: LessonRows): LessonRows => ({
    sections: migrateSplitSectionRows(section, content.sections, sections),
    prompts,
  });

  /**
   * Builds the state from the log's rows, the URL fragment and the saved visit. `rows` is `null` if the log can't be
   * read.
   */
  const buildOpening = (
    baseState: LessonState,
    fragment: string,
    rows: LessonRows | null,
  ): ScreenTransition<LessonState> => {
    const [openedState, ...events] = openSection(
      baseState,
      fragment,
      migrateRows(rows ?? { sections: [], prompts: [] }),
    );
    const restoredState = restoreLessonVisit(openedState, visitRecord.read(), {
      fragment,
      isReturn: visitRecord.isReturn(),
      isLogReadable: rows !== null,
    });
    return [restoredState, ...events];
  };

  const openLesson = (baseState: LessonState, fragment: string, rows: LessonRows | null): void => {
    const [restoredState, ...events] = buildOpening(baseState, fragment, rows);
    // Just opening the section mustn't overwrite the saved visit, so treat this state as already saved.
    if (events.length === 0 && !baseState.hasNavigated) savedVisit = toLessonVisit(restoredState);
    void saveTransition([hideStaleAnswer(restoredState, getToday()), ...events]);
  };

  /**
   * Applies a position or first tries that another tab or device has saved for this section, so that this tab doesn't
   * overwrite them. An article keeps its place on screen, but any other view is reopened from the log.
   */
  const { reload: catchUp } = createProgressReader(progress, {
    read: () => readStanding(services),
    show: (rows) => {
      if (!rows.ok || state.value.unsavedCount > 0) return;
      const { savedAt, records, isRead, isLoaded } = state.value;
      const loggedState = applyLessonRows(initialState, migrateRows(rows.value));
      const hasMovedElsewhere = !isRead && loggedState.savedAt !== null && loggedState.savedAt !== savedAt;
      const hasAnsweredElsewhere = Object.entries(loggedState.records).some(
        ([id, { firstTry }]) => firstTry && !records[id]?.firstTry,
      );
      if (!isLoaded || !(hasMovedElsewhere || hasAnsweredElsewhere)) return;
      if (isInArticle(state.value)) set(mergeRemoteProgress(state.value, loggedState));
      else openLesson(initialState, '', rows.value);
    },
  });

  return {
    state,
    recallCards,
    quizItems,
    step: computed(() => getCurrentLessonStep(state.value)),
    /**
     * Reads the log and opens the section. If the section has been split and the learner had stopped in its second
     * half, this redirects there, unless the URL has a fragment.
     */
    load: (initialFragment: string) =>
      queue.add(async () => {
        const rows = await readStanding(services);
        const fragment = followedFragment ?? initialFragment;
        const secondHalf =
          rows.ok && fragment === '' && findHalfToResume(section, content.sections, rows.value.sections);
        if (secondHalf) navigation.replace(getLessonPath(secondHalf));
        const loggedRows = rows.ok ? rows.value : null;
        const [{ at: destination }] = buildOpening(initialState, fragment, loggedRows);
        openLesson(destination === 0 ? state.value : discardEarlyInput(state.value), fragment, loggedRows);
        return rows;
      }),
    /** Watches the log for progress from other tabs and devices. Returns a function that unsubscribes. */
    watchLog: () =>
      progress.subscribe((kinds) => {
        if (state.value.unsavedCount === 0 && (kinds.has('section') || kinds.has('prompt'))) void catchUp();
      }),
    /** Follows a link to a fragment within this section. */
    followFragment: (fragment: string) => {
      if (!state.value.isLoaded) followedFragment = fragment;
      set(followLessonFragment(state.value, fragment));
    },
    /** Expands or collapses a step's "At work" blocks, or "Go deeper" if `id` is the section's ID. */
    setExpanded: (id: string, isOpen: boolean) => set(setDisclosureExpanded(state.value, id, isOpen)),
    forward: () => void saveTransition(goToNextStep(state.value)),
    back: () => set(goToPreviousStep(state.value)),
    goTo: (stepIndex: number) => set(moveToPosition(state.value, stepIndex)),
    /** Tracks which part of an article is in view, without saving it. */
    setVisiblePart: (partIndex: number) => void saveTransition([setVisiblePart(state.value, partIndex)]),
    /** Saves this part of an article as the reading position. */
    saveReadingPart: (partIndex: number) => void saveTransition(saveReadingPart(state.value, partIndex)),
    /** Moves to the recall prompts, or past them if they've been answered in this visit. */
    goToCards: () => void saveTransition(goToCards(state.value)),
    goToEnd: () => set(jumpToEnd(state.value)),
    /** Moves to the first unplayed extra step, or to the first extra step if they've all been played. */
    goToExtraSteps: () => set(moveToPosition(state.value, getNextExtraStepIndex(state.value))),
    /** Starts a retry round with the steps that were missed or revealed. */
    startRetryRound: () => set(startRetryRound(state.value)),
    markKnown: (isKnown: boolean) => void saveTransition(withSplitSectionEvents(setSectionKnown(state.value, isKnown))),
    answerStep: (step: Pick<LessonStep, 'id'>, answer: StepAnswer, hasAnotherTry = false) =>
      void saveTransition(submitStepAnswer(state.value, step, answer, hasAnotherTry)),
    showAnswer: (step: Pick<LessonStep, 'id'>) => void saveTransition(revealStepAnswer(state.value, step)),
    saveDraft: (step: Pick<LessonStep, 'id'>, draft: string | undefined) => set(setStepDraft(state.value, step, draft)),
    askAgain: (step: Pick<LessonStep, 'id'>) => set(reopenStep(state.value, step)),
    setOwnWordsProgress: ({ id }: OwnWords, ownWordsProgress: OwnWordsProgress) =>
      set({ ownWords: { ...state.value.ownWords, [id]: ownWordsProgress } }),
    setQuizProgress: (questions: SectionQuizProgress | null) => set({ questions }),
    revealRecallAnswer: () => set({ cardShownOn: getToday() }),
    hideStaleAnswer: () => set(hideStaleAnswer(state.value, getToday())),
    /**
     * Opens the one-page view, or records the ID of the block at its top ('' for none). Pass `null` to go back to the
     * steps.
     */
    showOnePage: (onePageAt: string | null) => {
      if (onePageAt !== state.value.onePageAt) set({ onePageAt });
    },
    /** Grades a recall prompt. `major` is the card's major revision. */
    gradeRecall: async (cardId: string, major: number, grade: Grade, elapsedMs: number) => {
      const answer = { kind: 'recallAnswered', card: cardId, major, grade, elapsedMs } as const;
      const step = answerRecall(state.value, answer, recallCards.length);
      const isLast = step[0].recalled.length >= recallCards.length;
      await saveTransition(withSplitSectionEvents(step), (writtenEvents) => ({
        ...markRecallSaved(state.value, cardId, buildGradeUndoEvents(writtenEvents)),
        ...(isLast && { isRead: true }),
      }));
    },
    undoRecall: () => void saveTransition(undoRecall(state.value)),
    answerInOwnWords: (question: OwnWords, coveredCount: number, elapsedMs: number) =>
      void saveTransition(
        answerInOwnWords(state.value, question, findRecallCard(question.card), coveredCount, elapsedMs),
      ),
    /** Logs a correct answer in the quiz, so that later draws know that the question has been seen. It grades no card. */
    recordCorrectAnswer: (item: Item) => void saveTransition([state.value, buildQuizAnswerEvent(item, true)]),
    /** Logs a missed quiz question and grades its card `again`, so that the question comes back tomorrow. */
    recordMiss: (item: Item, major: number, elapsedMs: number) =>
      void saveTransition([
        state.value,
        { kind: 'recallAnswered', card: item.card, major, grade: 'again', elapsedMs },
        buildQuizAnswerEvent(item, false),
      ]),
    /** Finishes a section that has no recall prompts left. */
    finish: () => void saveTransition(withSplitSectionEvents(finishSection(state.value)), () => ({ isRead: true })),
    /** Retries the failed write, followed by any that are queued behind it. */
    retry: queue.flush,
  };
}

const isSectionEndEvent = (event: PendingEvent): boolean =>
  event.kind === 'sectionRead' || (event.kind === 'sectionMarked' && event.isKnown);
