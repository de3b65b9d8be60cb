/**
 * Takes the course from the files that authors write to the files that pages load, one step after the other: parse,
 * lint, prove, compile. Each step has a folder of its own beside this file. `release/` comes last, once a version of the
 * course is ready to publish.
 */
import { createHash } from 'node:crypto';
import { blocksOf } from '#content/lessons/blocks.ts';
import { actionOf } from './actions.ts';
import { families } from '#study/drills/catalog.ts';
import { contentPath } from '#device/services/content/http-content.ts';
import { compile } from './compile/compile.ts';
import { allSections, issuesThatApply, type Course } from './course.ts';
import { certainIssues, despiteGaps } from './parse-gaps.ts';
import { hueRules } from './hues.ts';
import { withSeverity, type ContentIssue } from './issue.ts';
import { lintCourse } from './lint/lint-course.ts';
import { typoWarnings } from './lint/warnings.ts';
import { parse, type Draft, type Parsed } from './parse/parse.ts';
import type { ContentFile } from './parse/parse-json.ts';
import { readContent } from './parse/read-content.ts';
import { runSimulation } from './parse/run-simulation.ts';
import { puzzleIssues } from './prove/puzzle-issues.ts';
import { verdictOn, type Findings } from './verdict.ts';

export interface CompiledCourse {
  readonly files: readonly CompiledFile[];
  /** The CSS for the course's own colours. */
  readonly styles: string;
}

export interface BuiltContent extends CompiledCourse, Findings {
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

export const NOT_COMPILED: CompiledCourse = { files: [], styles: '' };

/** Compiles even a course with issues, as far as that is possible, so that an author can look at a draft. */
export function buildContent(root: string, written: readonly ContentFile[] = readContent(root)): BuiltContent {
  const parsed = parsedContent(written);
  const findings = findingsOf(parsed);
  if (!parsed.ok) return { ...findings, ...NOT_COMPILED, usesLab: true };
  const course = parsed.value;
  // The compiler may throw on broken content, and then the issues explain the problem better than its stack trace.
  const isBroken = verdictOn(findings, 'serve').mustStop;
  const compiled = isBroken ? despiteGaps(() => compiledCourse(course)) : compiledCourse(course);
  return { course, ...findings, ...(compiled ?? NOT_COMPILED), usesLab: usesLab(course) };
}

export const parsedContent = (written: readonly ContentFile[]): Parsed => parse(written, runSimulation, families);

/** If some files do not fit their schemas, the rules still look at all that could be read of them. */
export function issuesOf(parsed: Parsed): readonly ContentIssue[] {
  if (parsed.ok) return issuesIn({ course: parsed.value, gaps: [] });
  const { error, draft } = parsed;
  return [...error, ...((draft && despiteGaps(() => issuesIn(draft))) ?? [])];
}

export function findingsOf(parsed: Parsed): Findings {
  const course = parsed.ok ? parsed.value : parsed.draft?.course;
  return { issues: issuesOf(parsed), warnings: (course && despiteGaps(() => typoWarnings(course))) ?? [] };
}

const issuesIn = ({ course, gaps }: Draft): readonly ContentIssue[] => [
  ...issuesThatApply(course, lintCourse(course, gaps)),
  ...withSeverity(
    'broken',
    certainIssues(() => puzzleIssues(course), 'entry', gaps),
  ),
];

export const compiledCourse = (course: Course): CompiledCourse => ({
  files: [...compile(course)].map(([name, value]) => compiledFile(name, value)),
  styles: hueRules(course.track.value.hues ?? []),
});

function usesLab(course: Course): boolean {
  const { puzzles, whatIfs, drills, records, referencePages, designs, outages } = course;
  if ([puzzles, whatIfs, drills, records, referencePages, designs, outages].some((list) => list.length > 0)) {
    return true;
  }
  const hasMapOrRing = allSections(course).some(({ value }) =>
    blocksOf(value).some(({ kind }) => kind === 'models' || kind === 'hash-ring'),
  );
  const steps = allSections(course).flatMap(({ value }) => value.steps ?? []);
  if (steps.some(({ ask }) => ask && actionOf(ask).usesSimulator)) return true;
  // A simulated run can stand in a figure, a question, a card or the first question of the track.
  return hasMapOrRing || JSON.stringify(course).includes('"simulation":{');
}

function compiledFile(name: string, value: object): CompiledFile {
  const json = JSON.stringify(value);
  const hash = createHash('sha256').update(json).digest('hex').slice(0, 8);
  return { name, hash, url: contentPath(name, hash), json };
}
