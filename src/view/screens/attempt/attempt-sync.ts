/** Keeps the screen's state in step with the log, which another tab or device can change at any time. */
import { assessmentRules } from '#study/assessment/assessment.ts';
import { findOpenAttempt, type DatedAttempt } from '#study/assessment/attempt.ts';
import { mergeAttempt } from '#study/assessment/merge-attempt.ts';
import { replaceRemovedItems } from '#study/assessment/substitutes.ts';
import { canHideAttempt } from '#study/progress/course/case-attempts.ts';
import { hasLapsed } from '#study/progress/course/list-attempts.ts';
import { hasSectionsLeft } from '#study/progress/course/section-done-day.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import { toStudyDay, type Instant } from '#study/scheduling/study-day.ts';
import type { Services } from '#device/services/services.ts';
import { readAttempts } from '#device/services/study/read-attempts.ts';
import { createProgressReader } from '#view/features/page/progress-reader.ts';
import {
  askNextItem,
  closeAttempt,
  showContinuedAttempt,
  withAttempt,
  type AttemptState,
  type AttemptTransition,
} from './attempt-state.ts';

interface AttemptStore {
  readonly state: { readonly value: AttemptState };
  readonly set: (change: Partial<AttemptState>) => void;
  readonly apply: (transition: AttemptTransition) => void;
}

export interface AttemptSync {
  /** Reads every attempt, and what the learner has read and seen. Then it updates the attempt on screen. */
  readonly refresh: () => Promise<void>;
  /** Keeps the state in sync with the log after the first `refresh`. Returns a function that stops watching. */
  readonly watch: () => () => void;
  /** Replaces the attempt on screen with the log's. Call it when the log has refused an answer. */
  readonly adoptStored: () => Promise<void>;
  /** Whether the attempt has lapsed by now, going by the last read. */
  readonly isLapsed: (attempt: DatedAttempt) => boolean;
}

export function createAttemptSync(services: Services, { state, set, apply }: AttemptStore): AttemptSync {
  let isAdoptionPending = false;
  let lastHistory = state.value.quizHistory;
  // The first read is left to `refresh`, because the questions must be there before it.
  let hasStarted = false;
  const read = async () => {
    if (!hasStarted) return null;
    const shownId = state.value.attempt?.attempt;
    const journal = state.value.error ? services.journal : undefined;
    const stored = await readAttempts(services, state.value.assessment, { includedId: shownId, journal });
    return { shownId, stored };
  };
  const show = (result: Awaited<ReturnType<typeof read>>): void => {
    if (!result) return;
    const { shownId, stored } = result;
    const { assessment, attempt: shown, attempts: knownAttempts, unsavedCount } = state.value;
    // The learner can make an attempt even if the log can't be read. A notice explains the error.
    if (!stored.ok) return set({ attempts: knownAttempts ?? [], error: stored.error });
    // The log is behind the screen. The pending write will change it, and cause another read.
    if (unsavedCount > 0) return;
    if (shown && shown.attempt !== shownId) return void refresh();
    const { standing, quizHistory, questionHistory } = stored.value;
    lastHistory = quizHistory;
    const attempts = stored.value.attempts.map((row) => replaceRemovedItems(row, assessment));
    // A read that works says nothing about the answers that are still waiting to be written.
    const error = services.journal.entries().length > 0 ? state.value.error : null;
    const nextState = { ...state.value, attempts, quizHistory, questionHistory, error };
    if (!shown) return set({ ...nextState, ...describeReading(standing) });
    const shouldAdopt = isAdoptionPending;
    isAdoptionPending = false;
    const transition = updateShownAttempt(nextState, shown, shouldAdopt, services.clock.now());
    if (transition) apply(transition);
  };
  const { reload, watch } = createProgressReader(services.progress, {
    kinds: ['check', 'quiz', 'seenQuestions', 'practice'],
    read,
    show,
  });
  const refresh = (): Promise<void> => {
    hasStarted = true;
    return reload();
  };

  return {
    refresh,
    watch,
    isLapsed: (attempt) => hasLapsed(lastHistory, attempt, toStudyDay(services.clock.now())),
    adoptStored: () => {
      isAdoptionPending = true;
      return refresh();
    },
  };
}

/**
 * `state.attempts` has just been read from the log. With `shouldAdopt`, its answers replace those on screen. Returns
 * `null` if the attempt simply goes on, so that an answer doesn't render the screen again.
 */
function updateShownAttempt(
  state: AttemptState,
  shown: DatedAttempt,
  shouldAdopt: boolean,
  now: Instant,
): AttemptTransition | null {
  const attempts = state.attempts ?? [];
  const stored = attempts.find(({ attempt }) => attempt === shown.attempt);
  if (!stored && canHideAttempt(attempts, state.assessment)) return [{ ...state, attempts: [shown, ...attempts] }];
  // The attempt has been deleted, as by "Delete everything" in another tab.
  if (!stored) return [closeAttempt(state, null)];
  if (!shown.result && hasLapsed(state.quizHistory, shown, toStudyDay(now))) return [closeAttempt(state, 'lapsed')];
  const isReplaced = !shown.result && !stored.result && stored !== findOpenAttempt(attempts);
  if (isReplaced && assessmentRules[state.assessment.kind].canRestart) return [closeAttempt(state, 'replaced')];
  if (shouldAdopt) return askNextItem({ ...withAttempt(state, stored), interruption: 'continued' }, now);
  const merged = mergeAttempt(shown, stored, state.assessment);
  if (merged !== shown) return showContinuedAttempt(state, merged, now);
  // The score is the same, but only the log's version says whether it counts.
  return stored.result && [{ ...state, attempt: stored }];
}

function describeReading({ modules, sections, known, passed }: Standing): Partial<AttemptState> {
  return {
    passedModules: passed,
    knownSections: known,
    hasSectionsLeft: hasSectionsLeft({ modules, known }),
    readSections: new Set(sections.filter(({ isRead }) => isRead).map(({ section }) => section)),
  };
}
