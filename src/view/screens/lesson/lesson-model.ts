/** Runs the transitions of a lesson, and reads and writes the log and the record of the visit for them. */
import { computed } from '@preact/signals';
import { selectMainStepItems } from '#study/assessment/main-items.ts';
import { getItemSectionId } from '#study/assessment/mixed-draw.ts';
import type { Item } from '#content/questions/item.ts';
import type { OwnWords } from '#content/lessons/own-words.ts';
import type { Lesson } from '#content/lessons/lesson.ts';
import type { Step } from '#content/lessons/step.ts';
import type { ProgressEvent } from '#study/progress/log/event.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { openVisitRecord } from '#device/services/device/visits.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import type { Services } from '#device/services/services.ts';
import { buildGradeUndoEvents } from '#view/features/cards/grade-undo-events.ts';
import { buildSplitSectionEvents } from '#view/features/modules/split-section-events.ts';
import { createWriteQueue } from '#view/features/saving/write-queue.ts';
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
  setAtWorkExpanded,
} from './lesson-navigation.ts';
import {
  openSection,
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
  type LessonTransition,
  type OwnWordsProgress,
  type SectionQuizProgress,
  type StepAnswer,
} from './lesson-state.ts';
import { restoreLessonVisit, toLessonVisit, type LessonVisit } from './lesson-visit.ts';

export type LessonModel = ReturnType<typeof createLessonModel>;

export function createLessonModel(services: Services, content: LessonContent, section: Lesson) {
  const { progress, navigation } = services;
  const today = (): StudyDay => toStudyDay(services.clock.now());
  const cardWithId = (id: string) => content.recallCards.find((card) => card.id === id);
  const recallCards = section.recall.flatMap((id) => cardWithId(id) ?? []);
  const items = content.bank
    ? selectMainStepItems(content.bank).filter((item) => getItemSectionId(item) === section.id)
    : [];
  const unloaded = createInitialLessonState(section, items.length > 0);
  const { state, set } = createModelState(unloaded);

  const record = openVisitRecord<LessonVisit>(navigation, `section ${section.id}`, [section, items, recallCards]);
  let keptJson = '';
  state.subscribe((now) => {
    // Without an ending, the reader is on the way to the page of the summary.
    if (!now.isLoaded || (now.at === 'end' && !hasLessonEnded(now))) return;
    const visit = toLessonVisit(now);
    const json = JSON.stringify(visit);
    if (json !== keptJson) record.save(visit);
    keptJson = json;
  });

  /** If something cannot be written, the screen says so, and the learner can read on. */
  const queue = createWriteQueue(services, (error) => {
    if (error !== state.value.error) set({ error });
  });

  let writing = 0;
  const write = async (
    [next, ...events]: LessonTransition,
    onWritten?: (written: readonly ProgressEvent[]) => void,
  ) => {
    const wasUnread = !state.value.readBefore.includes(section.id);
    state.value = next;
    if (events.length === 0) return;
    const ended = wasUnread && events.some(endsSection) ? [section.id] : [];
    writing++;
    await queue.write(
      [...events, ...buildSplitSectionEvents([...content.summary.sections, ...content.summary.deeper], ended)],
      (written) => {
        writing--;
        onWritten?.(written);
      },
    );
  };
  const apply = (change: LessonTransition) => void write(change);

  const withPlace = ({ sections, prompts }: LessonRows): LessonRows => ({
    sections: migrateSplitSectionRows(section, content.sections, sections),
    prompts,
  });

  const open = (from: typeof unloaded, fragment: string, rows: LessonRows | null): void => {
    const [opened, ...events] = openSection(from, fragment, withPlace(rows ?? { sections: [], prompts: [] }));
    const restored = restoreLessonVisit(opened, record.read(), {
      fragment,
      isReturn: record.isReturn(),
      isLogReadable: rows !== null,
    });
    // Arriving leaves the record as it is, until the reader does something.
    if (events.length === 0 && !from.hasNavigated) keptJson = JSON.stringify(toLessonVisit(restored));
    apply([hideStaleAnswer(restored, today()), ...events]);
  };

  /** If another tab or device has gone on with the section, this one catches up, so that it overwrites nothing. */
  const catchUp = async () => {
    const rows = await readStanding(services);
    if (!rows.ok || writing > 0) return;
    const { savedAt, records, isRead, isLoaded } = state.value;
    const logged = applyLessonRows(unloaded, withPlace(rows.value));
    const hasMoved = !isRead && logged.savedAt !== null && logged.savedAt !== savedAt;
    const hasAnswered = Object.entries(logged.records).some(([id, { firstTry }]) => firstTry && !records[id]?.firstTry);
    if (!isLoaded || !(hasMoved || hasAnswered)) return;
    if (isInArticle(state.value)) set(mergeRemoteProgress(state.value, logged));
    else open(unloaded, '', rows.value);
  };

  return {
    state,
    recallCards,
    items,
    step: computed(() => getCurrentLessonStep(state.value)),
    load: (fragment: string) =>
      queue.add(async () => {
        const rows = await readStanding(services);
        const half = rows.ok && fragment === '' && findHalfToResume(section, content.sections, rows.value.sections);
        if (half) navigation.replace(getLessonPath(half));
        open(state.value, fragment, rows.ok ? rows.value : null);
        return rows;
      }),
    /** Returns a function that stops this. */
    followLog: () =>
      progress.subscribe((kinds) => {
        if (writing === 0 && (kinds.has('section') || kinds.has('prompt'))) void catchUp();
      }),
    showBlock: (fragment: string) => set(followLessonFragment(state.value, fragment)),
    unfold: (screen: string, isOpen: boolean) => set(setAtWorkExpanded(state.value, screen, isOpen)),
    forward: () => apply(goToNextStep(state.value)),
    back: () => set(goToPreviousStep(state.value)),
    goTo: (step: number) => set(moveToPosition(state.value, step)),
    scrollToPart: (part: number) => apply([setVisiblePart(state.value, part)]),
    readPart: (part: number) => apply(saveReadingPart(state.value, part)),
    goToCards: () => apply(goToCards(state.value)),
    goToEnd: () => set(jumpToEnd(state.value)),
    playExtra: () => set(moveToPosition(state.value, getNextExtraStepIndex(state.value))),
    repeatMissed: () => set(startRetryRound(state.value)),
    markKnown: (isKnown: boolean) => apply(setSectionKnown(state.value, isKnown)),
    answerStep: (step: Pick<Step, 'id'>, answer: StepAnswer, hasAnotherTry = false) =>
      apply(submitStepAnswer(state.value, step, answer, hasAnotherTry)),
    showAnswer: (step: Pick<Step, 'id'>) => apply(revealStepAnswer(state.value, step)),
    keepDraft: (step: Pick<Step, 'id'>, draft: string | undefined) => set(setStepDraft(state.value, step, draft)),
    askAgain: (step: Step) => set(reopenStep(state.value, step)),
    workInOwnWords: ({ id }: OwnWords, work: OwnWordsProgress) =>
      set({ ownWords: { ...state.value.ownWords, [id]: work } }),
    workOnQuestions: (questions: SectionQuizProgress | null) => set({ questions }),
    showCard: () => set({ cardShownOn: today() }),
    hideOldAnswer: () => set(hideStaleAnswer(state.value, today())),
    showOnePage: (onePageAt: string | null) => {
      if (onePageAt !== state.value.onePageAt) set({ onePageAt });
    },
    recall: (card: string, major: number, grade: Grade, elapsedMs: number) => {
      const answer = { kind: 'recallAnswered', card, major, grade, elapsedMs } as const;
      const change = answerRecall(state.value, answer, recallCards.length);
      const isLast = change[0].recalled.length >= recallCards.length;
      return write(change, (written) => {
        set({ ...markRecallSaved(state.value, card, buildGradeUndoEvents(written)), ...(isLast && { isRead: true }) });
      });
    },
    undoRecall: () => apply(undoRecall(state.value)),
    answerInOwnWords: (question: OwnWords, had: number, elapsedMs: number) =>
      apply(answerInOwnWords(state.value, question, cardWithId(question.card), had, elapsedMs)),
    /** Brings a missed question back tomorrow. */
    missed: ({ id, card }: Item, major: number, elapsedMs: number) =>
      void queue.write([
        { kind: 'recallAnswered', card, major, grade: 'again', elapsedMs },
        { kind: 'questionAnswered', item: id, module: section.module, card, isRight: false },
      ]),
    /** Ends a section that has nothing more to recall. */
    finish: () => void write(finishSection(state.value), () => set({ isRead: true })),
    /** Tries the failed write again, and then everything that waits behind it. */
    retry: queue.flush,
  };
}

const endsSection = (event: PendingEvent): boolean =>
  event.kind === 'sectionRead' || (event.kind === 'sectionMarked' && event.isKnown);
