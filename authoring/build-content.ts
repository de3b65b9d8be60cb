/**
 * Takes the course from the files that authors write to the files that pages load, one step after the other: parse,
 * lint, prove, compile. Each step has a folder of its own beside this file. `release/` comes last, once a version of the
 * course is ready to publish.
 */
import { createHash } from 'node:crypto';
import { getSectionBlocks } from '#content/lessons/blocks.ts';
import { getActionAuthoring } from './actions.ts';
import { drillFamilies } from '#study/drills/catalog.ts';
import { contentPath } from '#device/services/content/http-content.ts';
import { compileFiles } from './compile/compile.ts';
import { allSections, filterApplicableIssues, type Course } from './course.ts';
import { findReliableIssues, tryDespiteParseGaps } from './parse-gaps.ts';
import { generateHueCss } from './hues.ts';
import { withSeverity, type ContentIssue } from './issue.ts';
import { lintCourse } from './lint/lint-course.ts';
import { findTypoWarnings } from './lint/warnings.ts';
import { parseCourse, type PartialCourse, type CourseParseResult } from './parse/parse.ts';
import type { ContentFile } from './parse/parse-json.ts';
import { readContent } from './parse/read-content.ts';
import { runSimulation } from './parse/run-simulation.ts';
import { checkAllPuzzleGames } from './prove/puzzle-issues.ts';
import { decideBuildVerdict, type ContentFindings } from './verdict.ts';

export interface CompiledCourse {
  readonly files: readonly CompiledFile[];
  /** The CSS for the course's own colours. */
  readonly styles: string;
}

export interface BuiltContent extends CompiledCourse, ContentFindings {
  /** Absent if the files cannot even be parsed. */
  readonly course?: Course;
  /** Whether the course needs any of the code about distributed systems: protocols, puzzles, drills or recorded runs. */
  readonly usesLab: boolean;
}

/** One file of the compiled content, as it is served. */
export interface CompiledFile {
  readonly name: string;
  /** Of the text. */
  readonly hash: string;
  /** Relative to the base path. It contains the hash, so it changes exactly when the text does. */
  readonly url: string;
  readonly json: string;
}

export const EMPTY_COMPILED_COURSE: CompiledCourse = { files: [], styles: '' };

/** Compiles even a course with issues, as far as that is possible, so that an author can look at a draft. */
export function buildContent(root: string, written: readonly ContentFile[] = readContent(root)): BuiltContent {
  const parsed = parseContent(written);
  const findings = collectFindings(parsed);
  if (!parsed.ok) return { ...findings, ...EMPTY_COMPILED_COURSE, usesLab: true };
  const course = parsed.value;
  // The compiler may throw on broken content, and then the issues explain the problem better than its stack trace.
  const isBroken = decideBuildVerdict(findings, 'serve').mustStop;
  const compiled = isBroken ? tryDespiteParseGaps(() => compileCourse(course)) : compileCourse(course);
  return { course, ...findings, ...(compiled ?? EMPTY_COMPILED_COURSE), usesLab: usesLab(course) };
}

export const parseContent = (written: readonly ContentFile[]): CourseParseResult =>
  parseCourse(written, runSimulation, drillFamilies);

/** If some files do not fit their schemas, the rules still look at all that could be read of them. */
export function findContentIssues(parsed: CourseParseResult): readonly ContentIssue[] {
  if (parsed.ok) return issuesIn({ course: parsed.value, gaps: [] });
  const { error, draft } = parsed;
  return [...error, ...((draft && tryDespiteParseGaps(() => issuesIn(draft))) ?? [])];
}

export function collectFindings(parsed: CourseParseResult): ContentFindings {
  const course = parsed.ok ? parsed.value : parsed.draft?.course;
  return {
    issues: findContentIssues(parsed),
    warnings: (course && tryDespiteParseGaps(() => findTypoWarnings(course))) ?? [],
  };
}

const issuesIn = ({ course, gaps }: PartialCourse): readonly ContentIssue[] => [
  ...filterApplicableIssues(course, lintCourse(course, gaps)),
  ...withSeverity(
    'broken',
    findReliableIssues(() => checkAllPuzzleGames(course), 'entry', gaps),
  ),
];

export const compileCourse = (course: Course): CompiledCourse => ({
  files: [...compileFiles(course)].map(([name, value]) => compiledFile(name, value)),
  styles: generateHueCss(course.track.value.hues ?? []),
});

function usesLab(course: Course): boolean {
  const { puzzles, whatIfs, drills, records, referencePages, designs, outages } = course;
  if ([puzzles, whatIfs, drills, records, referencePages, designs, outages].some((list) => list.length > 0)) {
    return true;
  }
  const hasMapOrRing = allSections(course).some(({ value }) =>
    getSectionBlocks(value).some(({ kind }) => kind === 'models' || kind === 'hash-ring'),
  );
  const steps = allSections(course).flatMap(({ value }) => value.steps ?? []);
  if (steps.some(({ ask }) => ask && getActionAuthoring(ask).usesSimulator)) return true;
  // A simulated run can stand in a figure, a question, a card or the first question of the track.
  return hasMapOrRing || JSON.stringify(course).includes('"simulation":{');
}

function compiledFile(name: string, value: object): CompiledFile {
  const json = JSON.stringify(value);
  const hash = createHash('sha256').update(json).digest('hex').slice(0, 8);
  return { name, hash, url: contentPath(name, hash), json };
}
