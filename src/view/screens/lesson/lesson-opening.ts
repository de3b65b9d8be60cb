/** State transitions for opening a section and following links within it. Just arriving never saves the position. */
import { getLessonBlocks, isArticle, findStepByBlockId, type Lesson } from '#content/lessons/lesson.ts';
import { getBlockPrediction } from '#content/lessons/blocks.ts';
import { hasStepVerdict } from '#content/lessons/step-answers.ts';
import { toSectionLogKey } from '#content/lessons/section-log-key.ts';
import { SUMMARY_ID } from '#content/lessons/summary.ts';
import { getPlayedSteps } from '#study/progress/course/played-steps.ts';
import type { PromptRow, SectionRow } from '#study/progress/projections/rows.ts';
import { sourceAnchor } from '#view/ui/text/source-anchor.ts';
import type { ScreenTransition } from '#device/services/journal/transition-saver.ts';
import { buildFirstTryEvents, getStepPromptKey } from './lesson-answers.ts';
import { moveToPosition, saveLessonPosition, setDisclosureExpanded } from './lesson-navigation.ts';
import { needsOnePageView, findFragmentPosition, getResumePosition } from './lesson-positions.ts';
import {
  getStepRecord,
  REVEALED_ANSWER,
  updateStepRecord,
  type LessonState,
  type StepRecord,
  type StepRecords,
} from './lesson-state.ts';

export interface LessonRows {
  readonly sections: readonly SectionRow[];
  readonly prompts: readonly PromptRow[];
}

/**
 * Opens the section at the URL fragment's target, or else at the saved position. A section that has already been read
 * starts from the beginning. If the learner has already moved while the log was loading, they stay where they are.
 */
export function openSection(state: LessonState, fragment: string, rows: LessonRows): ScreenTransition<LessonState> {
  const loggedState = applyLessonRows(state, rows);
  if (state.hasNavigated) {
    return state.isLoaded ? [{ ...loggedState, savedAt: state.savedAt }] : logEarlyInput(state, loggedState);
  }
  const openedState = {
    ...revealBlock(loggedState, fragment),
    at: findFragmentPosition(loggedState, fragment) ?? loggedState.savedAt ?? 0,
  };
  return state.isLoaded ? [openedState] : logEarlyInput(state, openedState);
}

/**
 * A section shows its first step until the log has been read. If the learner turns out to be headed elsewhere, this
 * discards what they did there. Skipping the section still counts, and so do an article's answers, which stay on screen.
 */
export function discardEarlyInput(state: LessonState): LessonState {
  if (state.isLoaded || state.isRead) return state;
  return {
    ...state,
    at: 0,
    savedAt: null,
    hasNavigated: false,
    records: isArticle(state.section) ? state.records : {},
  };
}

/** Returns the state with the progress from the log applied. */
export function applyLessonRows(state: LessonState, { sections, prompts }: LessonRows): LessonState {
  const { section } = state;
  const findSectionIds = (predicate: (row: SectionRow) => boolean) =>
    sections.filter(predicate).map((row) => row.section);
  const sectionRow = sections.find((row) => row.section === section.id);
  const loggedRecords = buildLoggedRecords(section, prompts, sectionRow?.isRead === true);
  return {
    ...state,
    records: state.isLoaded ? mergeVisitRecords(loggedRecords, state.records) : loggedRecords,
    isRead: state.isRead || sectionRow?.isRead === true,
    skippedSectionIds: [
      ...state.skippedSectionIds,
      ...findSectionIds((row) => row.isSkipped === true && row.module === section.module),
    ],
    previouslyReadSectionIds: findSectionIds((row) => row.isRead),
    savedAt: sectionRow && !sectionRow.isRead ? getResumePosition(section, sectionRow, loggedRecords) : null,
    isLoaded: true,
  };
}

/** Merges in what another tab or device has saved, without changing anything on the page that's being read. */
export function mergeRemoteProgress(state: LessonState, loggedState: LessonState): LessonState {
  let mergedState = { ...state, savedAt: loggedState.savedAt };
  for (const [id, { firstTry }] of Object.entries(loggedState.records)) {
    if (firstTry) mergedState = updateStepRecord(mergedState, id, { firstTry });
  }
  return mergedState;
}

/** Rebuilds the record of each step and question block from the answers in the log. */
function buildLoggedRecords(section: Lesson, prompts: readonly PromptRow[], isRead: boolean): StepRecords {
  const answers = new Map(prompts.map(({ prompt, choice, isRight }) => [prompt, { choice, isRight }]));
  const playedStepKeys = getPlayedSteps(prompts);
  const isPlayed = (id: string): boolean => playedStepKeys.has(toSectionLogKey(section, id));
  const hasPlayedAllExtraSteps = section.steps.slice(section.mainSteps).every(({ id }) => isPlayed(id));
  const records: Record<string, StepRecord> = {};
  for (const block of getLessonBlocks(section)) {
    const answer = answers.get(toSectionLogKey(section, block.id));
    if (answer && block.kind === 'own-words') records[block.id] = { answer };
    if (answer && getBlockPrediction(block)) records[block.id] = { answer, firstTry: answer };
  }
  for (const [index, step] of section.steps.entries()) {
    // A learner who has already finished the main steps, or played all the extra steps, gets those questions afresh.
    const isAskedAgain = index < section.mainSteps ? isRead : hasPlayedAllExtraSteps;
    const firstTry = isAskedAgain ? undefined : answers.get(getStepPromptKey(section, step));
    if (firstTry) records[step.id] = { answer: firstTry, firstTry };
    if (isPlayed(step.id)) records[step.id] = { ...records[step.id], isPlayed: true };
  }
  return records;
}

/** This visit's records override the log's, except for the first try, where the log wins. */
function mergeVisitRecords(loggedRecords: StepRecords, visitRecords: StepRecords): StepRecords {
  const records = { ...loggedRecords };
  for (const [id, record] of Object.entries(visitRecords)) {
    records[id] = { ...loggedRecords[id], ...record, firstTry: loggedRecords[id]?.firstTry ?? record.firstTry };
  }
  return records;
}

/**
 * Logs the position and the first tries from before the log had loaded, unless the log already has a first try for that
 * step. They had to wait, because only the log can show whether they really were first tries.
 */
function logEarlyInput(previousState: LessonState, openedState: LessonState): ScreenTransition<LessonState> {
  const firstTryEvents = Object.entries(previousState.records).flatMap(([id, { firstTry }]) =>
    firstTry && !getStepRecord(openedState, id).firstTry
      ? buildFirstTryEvents(previousState.section, { id }, firstTry)
      : [],
  );
  const state = { ...openedState, records: mergeVisitRecords(openedState.records, previousState.records) };
  const hasUnsavedPosition = previousState.savedAt !== null;
  return firstTryEvents.length > 0 || hasUnsavedPosition ? saveLessonPosition(state, ...firstTryEvents) : [state];
}

/**
 * Follows a link within the current section. If the fragment doesn't match anything, the position stays the same and
 * the browser handles the link.
 */
export function followLessonFragment(state: LessonState, fragment: string): LessonState {
  // The one-page view contains every step, and the wrap-up lists its own sources, so the browser can just scroll there.
  const isLeavingOnePage = fragment === '' || (state.at === 'end' && fragment === SUMMARY_ID);
  if (state.onePageAt !== null && !isLeavingOnePage) return state;
  if (state.at === 'end' && fragment.startsWith(sourceAnchor(''))) return state;
  // A learner who left the end-of-section quiz to look up an answer returns to the same question.
  if (fragment === '' && state.questions && state.onePageAt === null) return moveToPosition(state, 'questions');
  const position = findFragmentPosition(state, fragment);
  return revealBlock(position === null ? { ...state, onePageAt: null } : moveToPosition(state, position), fragment);
}

/**
 * Makes a linked block visible by opening the one-page view, expanding "At work" or revealing its step's answer.
 * Looking up an answer this way doesn't count as a miss.
 */
function revealBlock(state: LessonState, blockId: string): LessonState {
  if (needsOnePageView(state.section, blockId)) return { ...state, onePageAt: '' };
  const step = findStepByBlockId(state.section, blockId);
  if (!step) return state;
  if (step.page?.atWork?.some(({ id }) => id === blockId)) return setDisclosureExpanded(state, step.id, true);
  // An article's questions don't hide any of its text, so they stay unanswered.
  if (!hasStepVerdict(step) || step.isGuess) return state;
  return updateStepRecord(state, step.id, { answer: getStepRecord(state, step.id).answer ?? REVEALED_ANSWER });
}
