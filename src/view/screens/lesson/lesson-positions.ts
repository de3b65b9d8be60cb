/** Finds the section, and the place in it, that an address or the log names. */
import type { CheckBank, ModuleContent, RecordPages } from '#content/compiled.ts';
import { isArticle, findStepByBlockId, type Lesson, type LessonStep } from '#content/lessons/lesson.ts';
import { hasStepVerdict, findStepById } from '#content/lessons/step-answers.ts';
import { SUMMARY_ID } from '#content/lessons/summary.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { EXTRA_STEPS_FRAGMENT } from '#study/progress/course/played-steps.ts';
import type { SectionRow } from '#study/progress/projections/rows.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { sourceAnchor } from '#view/ui/text/source-anchor.ts';
import type { LessonState, LessonPosition, StepRecords } from './lesson-state.ts';

/** The id of the question about the learner's own system, at the end. */
export const YOUR_SYSTEM_ID = 'your-system';

/** The fragment that shows a section as one page. */
export const ONE_PAGE_ID = 'one-page';

/** What a section needs beside its own text. Only deeper sections have questions at the end. */
export interface LessonContent extends ModuleContent {
  readonly bank?: CheckBank;
  /** Loaded with an article that shows a recorded run, and `null` if that failed. */
  readonly recordPages?: RecordPages | null;
}

export interface LessonData {
  readonly content: LessonContent;
  readonly section: Lesson;
}

export const loadLesson: Screen<LessonData>['load'] = async ({ module, section: id }, content) => {
  const found = await content.module(module ?? '');
  const isDeeper = found?.summary.deeper.some((candidate) => candidate.id === id) === true;
  const read = found && { ...found, ...(isDeeper && (await content.deeper(found.module.id))) };
  const section = read?.sections.find((candidate) => candidate.id === id);
  return read && section ? { content: read, section } : undefined;
};

export const getLessonPath = ({ module, id }: Pick<Lesson, 'module' | 'id'>): string => `/learn/${module}/${id}/`;

/** The page that shows the whole idea to somebody who has not played the section. */
export const getSummaryPath = (section: Lesson): string => `${getLessonPath(section)}summary/`;

export function findFragmentPosition(state: LessonState, fragment: string): LessonPosition | null {
  const step = findStepByBlockId(state.section, fragment);
  if (step) return state.section.steps.indexOf(step);
  if (fragment === EXTRA_STEPS_FRAGMENT && state.section.extraTitle !== undefined) return getNextExtraStepIndex(state);
  if (isArticle(state.section) && namesWholeText(fragment)) return 0;
  return [SUMMARY_ID, YOUR_SYSTEM_ID].includes(fragment) ? 'end' : null;
}

export const listUnplayedExtraSteps = ({ section, records }: LessonState): readonly LessonStep[] =>
  section.steps.slice(section.mainSteps).filter(({ id }) => !records[id]?.isPlayed);

/** Whoever has played all extra steps begins with the first again. */
export function getNextExtraStepIndex(state: LessonState): number {
  const [step] = listUnplayedExtraSteps(state);
  return step ? state.section.steps.indexOf(step) : state.section.mainSteps;
}

const namesWholeText = (fragment: string): boolean => fragment === ONE_PAGE_ID || fragment.startsWith(sourceAnchor(''));

/** Whether a fragment names something that a section of steps only shows on its one page. */
export function needsOnePageView(section: Lesson, fragment: string): boolean {
  if (isArticle(section)) return false;
  return namesWholeText(fragment) || (section.atWork ?? []).some(({ id }) => id === fragment);
}

/**
 * Where the reader of an unfinished section goes on. If the steps have been rearranged since the place was saved, an
 * unanswered main step that used to come later may now stand before it, and then that step comes first.
 */
export function getResumePosition(section: Lesson, row: SectionRow, records: StepRecords): LessonPosition {
  const main = section.steps.slice(0, section.mainSteps);
  const saved = findStepById(main, row.step ?? '');
  const index = saved ? main.indexOf(saved) : main.length;
  if (saved && index === row.stepIndex) return index;
  const isOwed = (step: LessonStep): boolean => {
    if (records[step.id]?.firstTry && row.step !== undefined) return false;
    // A step that asks nothing leaves no answer, so we take it as seen if it has always shared the saved step's screen.
    return step.screen > row.screen || (step.screen === row.screen && (!saved || hasStepVerdict(step)));
  };
  const owed = main.slice(0, index).findIndex(isOwed);
  if (owed >= 0) return owed;
  return saved ? index : 'cards';
}

/**
 * Old links and bookmarks may name a block that has since moved to another section of the module. Returns its new
 * path, if the second half of its section has it now, or exactly one other section.
 */
export async function findMovedBlockPath(content: ContentService, from: Lesson, block: string): Promise<string | null> {
  const has = (section: Lesson) =>
    findStepByBlockId(section, block) !== undefined || section.atWork?.some(({ id }) => id === block);
  if (block === '' || has(from) || block === SUMMARY_ID) return null;
  const files = [content.module(from.module), content.deeper(from.module)];
  const loaded = await Promise.all(files.map((file) => file.catch(nullIfUnavailable)));
  const found = loaded.flatMap((file) => file?.sections.filter(has) ?? []);
  const halves = found.filter(({ splitFrom }) => splitFrom === from.id);
  const [section, another] = halves.length > 0 ? halves : found;
  return section && !another ? `/learn/${from.module}/${section.id}/#${block}` : null;
}

/** The second half of a section that was split, if the reader of `first` belongs there and has not begun it yet. */
export function findHalfToResume(
  first: Lesson,
  sections: readonly Lesson[],
  rows: readonly SectionRow[],
): Lesson | undefined {
  const half = halfWithPlace(first, sections, rows);
  return rows.some(({ section }) => section === half?.id) ? undefined : half;
}

/** The rows as `opened` sees them. A second half takes over the place that has moved to it, and the first is at its last main step. */
export function migrateSplitSectionRows(
  opened: Lesson,
  sections: readonly Lesson[],
  rows: readonly SectionRow[],
): readonly SectionRow[] {
  const last = opened.steps[opened.mainSteps - 1];
  if (last && halfWithPlace(opened, sections, rows)) {
    return rows.map((row) => (row.section === opened.id ? { ...row, step: last.id } : row));
  }
  const first = sections.find(({ id }) => id === opened.splitFrom);
  if (!first || findHalfToResume(first, sections, rows)?.id !== opened.id) return rows;
  return rows.flatMap((row) => (row.section === first.id ? [row, { ...row, section: opened.id }] : [row]));
}

function halfWithPlace(first: Lesson, sections: readonly Lesson[], rows: readonly SectionRow[]): Lesson | undefined {
  const row = rows.find(({ section }) => section === first.id);
  // Only the place at the cards has an index without a step, and its number may be that of a step in the second half.
  if (!row || row.isRead || (row.step === undefined && row.stepIndex !== undefined)) return undefined;
  const parts = [first, ...sections.filter(({ splitFrom }) => splitFrom === first.id)];
  const found =
    parts.find(({ steps }) => findStepById(steps, row.step ?? '')) ??
    parts.find(({ steps }) => steps.some(({ screen }) => screen === row.screen));
  return found === first ? undefined : found;
}

/** The key concepts whose cards end this section. */
export const listEndingConcepts = ({ content, section }: LessonData): ModuleContent['conceptCards'] =>
  content.conceptCards.filter((concept) => concept.section === section.id);
