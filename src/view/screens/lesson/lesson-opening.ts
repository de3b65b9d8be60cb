/** The transitions that open a section and follow a link within it. Arriving somewhere never saves the place. */
import { getLessonBlocks, isArticle, findStepByBlockId, type Lesson } from '#content/lessons/lesson.ts';
import { getBlockPrediction } from '#content/lessons/blocks.ts';
import { hasStepVerdict } from '#content/lessons/step-answers.ts';
import { toSectionLogKey } from '#content/lessons/section-log-key.ts';
import { SUMMARY_ID } from '#content/lessons/summary.ts';
import { getPlayedSteps } from '#study/progress/course/played-steps.ts';
import type { PromptRow, SectionRow } from '#study/progress/projections/rows.ts';
import { sourceAnchor } from '#view/ui/text/source-anchor.ts';
import { buildFirstTryEvents, getStepPromptKey } from './lesson-answers.ts';
import { moveToPosition, saveLessonPosition, setAtWorkExpanded } from './lesson-navigation.ts';
import { needsOnePageView, findFragmentPosition, getResumePosition } from './lesson-positions.ts';
import {
  getStepRecord,
  REVEALED_ANSWER,
  updateStepRecord,
  type LessonTransition,
  type LessonState,
  type StepRecord,
  type StepRecords,
} from './lesson-state.ts';

export interface LessonRows {
  readonly sections: readonly SectionRow[];
  readonly prompts: readonly PromptRow[];
}

/** Opens the section at what the fragment names, or else at the saved place. One that was read starts from the beginning. */
export function openSection(state: LessonState, fragment: string, rows: LessonRows): LessonTransition {
  const logged = applyLessonRows(state, rows);
  if (state.hasNavigated) return withEarlyTries(state, { ...logged, savedAt: state.savedAt });
  const opened = { ...reveal(logged, fragment), at: findFragmentPosition(logged, fragment) ?? logged.savedAt ?? 0 };
  // A prerendered page shows the first step, and a tap on it does not count for somebody who is on the way to another.
  if (!state.isLoaded && opened.at !== state.at && !isArticle(state.section)) return [opened];
  return withEarlyTries(state, opened);
}

/** The state as the log has it. */
export function applyLessonRows(state: LessonState, { sections, prompts }: LessonRows): LessonState {
  const { section } = state;
  const idsWhere = (matches: (row: SectionRow) => boolean) => sections.filter(matches).map((row) => row.section);
  const row = sections.find((each) => each.section === section.id);
  const logged = loggedRecords(section, prompts, row?.isRead === true);
  return {
    ...state,
    records: state.isLoaded ? withOwnWork(logged, state.records) : logged,
    isRead: state.isRead || row?.isRead === true,
    markedKnown: [
      ...state.markedKnown,
      ...idsWhere((each) => each.isSkipped === true && each.module === section.module),
    ],
    readBefore: idsWhere((each) => each.isRead),
    savedAt: row && !row.isRead ? getResumePosition(section, row, logged) : null,
    isLoaded: true,
  };
}

/** Takes in what another tab or device has saved, without changing anything on the page that's being read. */
export function mergeRemoteProgress(state: LessonState, logged: LessonState): LessonState {
  let merged = { ...state, savedAt: logged.savedAt };
  for (const [id, { firstTry }] of Object.entries(logged.records)) {
    if (firstTry) merged = updateStepRecord(merged, id, { firstTry });
  }
  return merged;
}

function loggedRecords(section: Lesson, prompts: readonly PromptRow[], isRead: boolean): StepRecords {
  const answers = new Map(prompts.map(({ prompt, choice, isRight }) => [prompt, { choice, isRight }]));
  const played = getPlayedSteps(prompts);
  const isPlayed = (id: string): boolean => played.has(toSectionLogKey(section, id));
  const hasPlayedExtra = section.steps.slice(section.mainSteps).every(({ id }) => isPlayed(id));
  const records: Record<string, StepRecord> = {};
  for (const block of getLessonBlocks(section)) {
    const answer = answers.get(toSectionLogKey(section, block.id));
    if (answer && block.kind === 'own-words') records[block.id] = { answer };
    if (answer && getBlockPrediction(block)) records[block.id] = { answer, firstTry: answer };
  }
  for (const [index, step] of section.steps.entries()) {
    // Whoever plays the main steps or the extra ones for a second time is asked again.
    const isAskedAgain = index < section.mainSteps ? isRead : hasPlayedExtra;
    const firstTry = isAskedAgain ? undefined : answers.get(getStepPromptKey(section, step));
    if (firstTry) records[step.id] = { answer: firstTry, firstTry };
    if (isPlayed(step.id)) records[step.id] = { ...records[step.id], isPlayed: true };
  }
  return records;
}

/** What the reader has done on this visit comes before the log, except that the log knows the first try. */
function withOwnWork(logged: StepRecords, own: StepRecords): StepRecords {
  const records = { ...logged };
  for (const [id, record] of Object.entries(own)) {
    records[id] = { ...logged[id], ...record, firstTry: logged[id]?.firstTry ?? record.firstTry };
  }
  return records;
}

/** Until the log has been read, nobody knows whether an answer is a first try, so it is only stored now. */
function withEarlyTries(before: LessonState, opened: LessonState): LessonTransition {
  if (before.isLoaded) return [opened];
  const tries = Object.entries(before.records).flatMap(([id, { firstTry }]) =>
    firstTry && !getStepRecord(opened, id).firstTry ? buildFirstTryEvents(before.section, { id }, firstTry) : [],
  );
  const state = { ...opened, records: withOwnWork(opened.records, before.records) };
  return tries.length > 0 ? saveLessonPosition(state, ...tries) : [state];
}

/** Follows a link to a part of the open section. If the fragment names none, the browser handles the link. */
export function followLessonFragment(state: LessonState, fragment: string): LessonState {
  // The one page has every step, and the ending lists its own sources, so the browser scrolls there.
  const isBack = fragment === '' || (state.at === 'end' && fragment === SUMMARY_ID);
  if (state.onePageAt !== null && !isBack) return state;
  if (state.at === 'end' && fragment.startsWith(sourceAnchor(''))) return state;
  // Whoever has looked up the answer to a question at the section's end goes back to that question.
  if (fragment === '' && state.questions && state.onePageAt === null) return moveToPosition(state, 'questions');
  const place = findFragmentPosition(state, fragment);
  return reveal(place === null ? { ...state, onePageAt: null } : moveToPosition(state, place), fragment);
}

/** Removes whatever hides a block, because whoever follows a link to it wants to read it. Looking it up is no miss. */
function reveal(state: LessonState, block: string): LessonState {
  if (needsOnePageView(state.section, block)) return { ...state, onePageAt: '' };
  const step = findStepByBlockId(state.section, block);
  if (!step) return state;
  if (step.page?.atWork?.some(({ id }) => id === block)) return setAtWorkExpanded(state, step.id, true);
  // An article's questions hide none of its text, so they stay open.
  if (!hasStepVerdict(step) || step.isGuess) return state;
  return updateStepRecord(state, step.id, { answer: getStepRecord(state, step.id).answer ?? REVEALED_ANSWER });
}
