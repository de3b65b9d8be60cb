/** Runs the transitions of a check, and reads and writes the log for them. */
import { computed } from '@preact/signals';
import type { Confidence } from '#study/assessment/response.ts';
import type { CheckBank, SectionSummary } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { loadDrills } from '#device/services/content/load-drills.ts';
import { openVisitRecord } from '#device/services/device/visits.ts';
import type { Services } from '#device/services/services.ts';
import type { AnswerDraft } from '#view/features/item/answer-draft.ts';
import { buildSplitSectionEvents } from '#view/features/modules/split-section-events.ts';
import { createWriteQueue } from '#view/features/saving/write-queue.ts';
import { loadAndWatch, createModelState } from '#view/features/page/screen-model.ts';
import { findNextItem, findOpenAttempt, startAttempt, replaceRemovedItems } from '#study/assessment/check-attempt.ts';
import { readStanding } from '#device/services/study/read-standing.ts';
import {
  submitCheckAnswer,
  answerVariant,
  askNextItem,
  askVariant,
  enterAttempt,
  updateAnswerDraft,
  getDraftResponse,
  getCheckFragment,
  findCheckItem,
  findOfferedVariant,
  openCheckFragment,
  createInitialCheckState,
  getUsableBank,
  withAttempt,
  type CheckTransition,
  type CheckState,
} from './check-state.ts';
import { isVisitForAttempt, restoreCheckVisit, toCheckVisit, type CheckVisit } from './check-visit.ts';

export type CheckModel = ReturnType<typeof createCheckModel>;

export function createCheckModel(services: Services, bank: CheckBank, sections: readonly SectionSummary[] = []) {
  const { progress, clock } = services;
  const module = bank.module.id;
  const { state, set } = createModelState(createInitialCheckState(bank));
  const queue = createWriteQueue(services, (error) => set({ error }));

  // Only the open question matters, and the visit has a digest of that.
  const record = openVisitRecord<CheckVisit>(services.navigation, `check ${module}`, null);
  state.subscribe((now) => {
    const visit = toCheckVisit(now);
    if (visit) record.save(visit);
  });

  /** The write counts towards `unkept` until it has succeeded. */
  const apply = ([next, ...events]: CheckTransition) => {
    if (events.length === 0) return set(next);
    set({ ...next, unsavedCount: next.unsavedCount + 1 });
    void queue.write(events, (written) => {
      if (state.value.attempt?.attempt === next.attempt?.attempt) set({ unsavedCount: state.value.unsavedCount - 1 });
      if (written.length === 0) void followLog(takeOverStoredAttempt);
    });
  };

  /** Reads the attempt on the screen again, because another tab or device may have gone on with it. */
  const followLog = async (reducer = followStoredAttempt): Promise<void> => {
    const { attempts, attempt } = state.value;
    if (attempts === null) return;
    if (attempt === null) return readAttempts();
    const standing = await readStanding(services);
    const stored = standing.ok && standing.value.checks.find((each) => each.attempt === attempt.attempt);
    // An answer that is still on its way changes the log, and so leads here again.
    if (!stored || state.value.unsavedCount > 0) return;
    if (state.value.attempt?.attempt === attempt.attempt) apply(reducer(state.value, stored, clock.now().at));
  };

  const readAttempts = async () => {
    const [standing, days] = await Promise.all([readStanding(services), progress.rows('day')]);
    // The learner can take a check even if the log cannot be read. A notice explains the error.
    if (!standing.ok) return set({ attempts: [], error: standing.error });
    const { sections: rows, checks, passed } = standing.value;
    const attempts = checks.filter((row) => row.module === module).map((row) => replaceRemovedItems(row, bank));
    set({
      attempts: attempts.toReversed(),
      history: { checks, days: days.ok ? days.value : [] },
      passedModules: passed,
      readSections: new Set(rows.filter(({ isRead }) => isRead).map(({ section }) => section)),
      skippedSections: new Set(rows.filter(({ isSkipped }) => isSkipped).map(({ section }) => section)),
      error: null,
    });
  };

  const follow = (fragment: string) => set(openCheckFragment(state.value, fragment));

  /** False if the next item of the attempt is a drill, and the drills could not be loaded. */
  const canResume = (attempt: CheckRow) =>
    findNextItem(attempt, getUsableBank(state.value))?.id === findNextItem(attempt, bank)?.id;
  const resume = () => {
    const attempt = findOpenAttempt(state.value.attempts ?? []);
    if (!attempt || !canResume(attempt)) return;
    const [next, ...events] = askNextItem({ ...state.value, attempt, unsavedCount: 0 }, clock.now().at);
    apply([restoreCheckVisit(next, record.read()), ...events]);
  };

  /** After Back or a reload, the address names the last answer, or nothing while a question is open. */
  const arrive = (fragment: string) => {
    const visit = record.isReturn() ? record.read() : undefined;
    const wasAsking = fragment === '' && isVisitForAttempt(findOpenAttempt(state.value.attempts ?? []), visit);
    if (fragment === 'continue' || wasAsking) return resume();
    const named = openCheckFragment(state.value, fragment);
    set(named.attempt?.answers.at(-1)?.item === fragment ? restoreCheckVisit(named, visit) : named);
  };

  return {
    state,
    fragment: computed(() => getCheckFragment(state.value)),
    response: computed(() => getDraftResponse(state.value)),
    /** Loads the drills and reads the log, then shows what the fragment of the address names. */
    load: async (fragment: string) => {
      const [drillOf] = await Promise.all([bank.drills.length > 0 ? loadDrills() : null, queue.leftoversWritten]);
      set({ drillOf });
      await readAttempts();
      arrive(fragment);
    },
    /** Follows the log until the function that it returns is called. */
    watch: () => loadAndWatch(progress, followLog, ['check']),
    openFragment: follow,
    itemWithId: (id: string) => findCheckItem(state.value, id),
    missedItems: ({ answers }: CheckRow): readonly Item[] =>
      answers.flatMap(({ item, isRight }) => (isRight ? [] : (findCheckItem(state.value, item) ?? []))),
    answerAgain: ({ id, card }: Item, isRight: boolean) =>
      void queue.write([{ kind: 'questionAnswered', item: id, module, card, isRight }]),
    markKnown: (known: readonly string[]) =>
      void queue.write([
        ...known.map((section) => ({ kind: 'sectionMarked', section, module, isKnown: true }) as const),
        ...buildSplitSectionEvents(sections, known),
      ]),
    /** Starts a new attempt with newly drawn items, and shows the first one. */
    begin: () => {
      const { attempts } = state.value;
      if (attempts === null) return;
      const { drillOf } = state.value;
      const attempt = startAttempt(getUsableBank(state.value), attempts, services.newSeed(), clock.now().at, drillOf);
      void queue.write([{ kind: 'checkStarted', attempt: attempt.attempt, module, items: attempt.items }]);
      apply(enterAttempt(state.value, attempt, clock.now().at));
    },
    canResume,
    resume,
    change: (part: Partial<AnswerDraft>) => set(updateAnswerDraft(state.value, part)),
    answer: (confidence: Confidence) => apply(submitCheckAnswer(state.value, confidence, clock.now().at)),
    variant: () => findOfferedVariant(state.value),
    askVariant: (item: Item) => set(askVariant(state.value, item)),
    answerVariant: () => set(answerVariant(state.value)),
    next: () => {
      if (state.value.open?.given) apply(askNextItem(state.value, clock.now().at));
    },
    retry: async () => {
      await queue.flush();
      if (state.value.error === null && state.value.attempt === null) await readAttempts();
    },
  };
}

/**
 * Brings the screen in line with the log, when another tab or device has gone on with the same attempt.
 * The answers on the screen stay, so that a device whose events arrive late cannot spoil an attempt that goes well.
 * Call this only while every answer on the screen is saved.
 */
function followStoredAttempt(state: CheckState, stored: CheckRow, nowMs: number): CheckTransition {
  const { attempt, open, bank } = state;
  if (attempt?.attempt !== stored.attempt) return [state];
  if (stored.result !== null) {
    return hasSameResult(attempt, stored) ? [state] : takeOverStoredAttempt(state, stored, nowMs);
  }
  const added = stored.answers.filter(({ item }) => !attempt.answers.some((answer) => answer.item === item));
  if (attempt.result !== null || added.length === 0) return [state];
  const next = withAttempt(state, replaceRemovedItems({ ...attempt, answers: [...attempt.answers, ...added] }, bank));
  const isOpenItemAnswered = added.some(({ item }) => item === open?.item.id);
  return isOpenItemAnswered ? askNextItem({ ...next, isContinuedElsewhere: true }, nowMs) : [next];
}

/** Shows the attempt as the log has it: its result, or else its first unanswered item. */
function takeOverStoredAttempt(state: CheckState, stored: CheckRow, nowMs: number): CheckTransition {
  const next = { ...withAttempt(state, replaceRemovedItems(stored, state.bank)), isContinuedElsewhere: true };
  return stored.result === null ? askNextItem(next, nowMs) : [{ ...next, open: null }];
}

function hasSameResult({ result: one }: CheckRow, { result: other }: CheckRow): boolean {
  return one?.right === other?.right && one?.of === other?.of && one?.passed === other?.passed;
}
