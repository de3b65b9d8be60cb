/**
 * The content pipeline, which turns the authors' files into the files that the app loads: parse, lint, prove, compile.
 * Each stage has its own folder next to this file. `release/` runs last, once a version of the course is ready to
 * publish.
 */
import { createHash } from 'node:crypto';
import { drillFamilies } from '#study/drills/catalog.ts';
import { contentPath } from '#device/services/content/http-content.ts';
import { compileFiles } from './compile/compile.ts';
import { usesLab } from './compile/uses-lab.ts';
import { filterApplicableIssues, type Course } from './course.ts';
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
  /** Absent if parsing failed. */
  readonly course?: Course;
  /**
   * Whether the course needs any of the distributed-systems code: protocols, puzzles, drills or recorded runs. It's
   * also true if parsing failed.
   */
  readonly usesLab: boolean;
}

/** A compiled content file, in the form in which it's served. */
export interface CompiledFile {
  readonly name: string;
  /** A hash of `json`. */
  readonly hash: string;
  /** Relative to the base path. It contains the hash, so it changes exactly when `json` does. */
  readonly url: string;
  readonly json: string;
}

export const EMPTY_COMPILED_COURSE: CompiledCourse = { files: [], styles: '' };

/** Compiles as much as possible even if the course has issues, so that an author can preview a draft. */
export function buildContent(root: string, sourceFiles: readonly ContentFile[] = readContent(root)): BuiltContent {
  const parsed = parseContent(sourceFiles);
  const findings = collectFindings(parsed);
  if (!parsed.ok) return { ...findings, ...EMPTY_COMPILED_COURSE, usesLab: true };
  const course = parsed.value;
  // The compiler may throw on broken content, and then the issues explain the problem better than its stack trace.
  const isBroken = decideBuildVerdict(findings, 'serve').mustStop;
  const compiled = isBroken ? tryDespiteParseGaps(() => compileCourse(course)) : compileCourse(course);
  return { course, ...findings, ...(compiled ?? EMPTY_COMPILED_COURSE), usesLab: usesLab(course) };
}

export const parseContent = (sourceFiles: readonly ContentFile[]): CourseParseResult =>
  parseCourse(sourceFiles, runSimulation, drillFamilies);

/** If some files don't match their schemas, the lint rules still run on the parts that could be parsed. */
export function findContentIssues(parsed: CourseParseResult): readonly ContentIssue[] {
  if (parsed.ok) return checkCourse({ course: parsed.value, gaps: [] });
  const { error, draft } = parsed;
  return [...error, ...((draft && tryDespiteParseGaps(() => checkCourse(draft))) ?? [])];
}

export function collectFindings(parsed: CourseParseResult): ContentFindings {
  const course = parsed.ok ? parsed.value : parsed.draft?.course;
  return {
    issues: findContentIssues(parsed),
    warnings: (course && tryDespiteParseGaps(() => findTypoWarnings(course))) ?? [],
  };
}

/** Lints the course and checks its puzzles. `gaps` are the parts of its files that couldn't be parsed. */
const checkCourse = ({ course, gaps }: PartialCourse): readonly ContentIssue[] => [
  ...filterApplicableIssues(course, lintCourse(course, gaps)),
  ...withSeverity(
    'broken',
    findReliableIssues(() => checkAllPuzzleGames(course), 'entry', gaps),
  ),
];

export const compileCourse = (course: Course): CompiledCourse => ({
  files: [...compileFiles(course)].map(([name, value]) => toCompiledFile(name, value)),
  styles: generateHueCss(course.track.value.hues ?? []),
});

function toCompiledFile(name: string, value: object): CompiledFile {
  const json = JSON.stringify(value);
  const hash = createHash('sha256').update(json).digest('hex').slice(0, 8);
  return { name, hash, url: contentPath(name, hash), json };
}
