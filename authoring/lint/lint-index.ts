import type { Card } from '#content/questions/card.ts';
import { allCards, allSections, type Course } from '../course.ts';
import type { ContentIssue, Located } from '../issue.ts';
import { indexParagraphs, type TeachingParagraph } from '../paragraphs.ts';
import type { RecordedRun } from '#content/figures/record.ts';
import type { Section } from '#content/lessons/section.ts';
import type { Concept } from '#content/reference/concept.ts';

/** The course's content, indexed by ID. It's built once and shared by all the rules. */
export interface LintIndex {
  readonly cards: ReadonlyMap<string, Card>;
  readonly sections: ReadonlyMap<string, Section>;
  readonly concepts: ReadonlyMap<string, Concept>;
  /** The IDs of the questions to ask, from `questions.json`. These aren't the items in checks. */
  readonly questions: ReadonlySet<string>;
  /** The runs that were recorded on real servers. */
  readonly records: ReadonlyMap<string, RecordedRun>;
  readonly sources: ReadonlySet<string>;
  readonly modules: ReadonlySet<string>;
  /** Keyed by reference, such as `<section>#<step>`. */
  readonly paragraphs: ReadonlyMap<string, TeachingParagraph>;
}

/**
 * A rule that a course must satisfy. Rules are pure functions, so the same course always gives the same issues in the
 * same order.
 */
export type LintRule = (course: Course, lintIndex: LintIndex) => readonly ContentIssue[];

export function buildLintIndex(course: Course): LintIndex {
  return {
    cards: indexById(allCards(course)),
    sections: indexById(allSections(course)),
    concepts: indexById(course.concepts),
    questions: new Set(indexById(course.questions).keys()),
    records: indexById(course.records),
    sources: new Set(indexById(course.sources).keys()),
    modules: new Set(indexById(course.modules.map((courseModule) => courseModule.module)).keys()),
    paragraphs: indexParagraphs(course),
  };
}

function indexById<Value extends { readonly id: string }>(
  entries: readonly Located<Value>[],
): ReadonlyMap<string, Value> {
  return new Map(entries.map((entry) => [entry.value.id, entry.value]));
}

/**
 * Returns the modules that aren't just outlines. The rules about sections, minutes and question banks only apply to
 * these.
 */
export const listCompleteModules = (course: Course): Course['modules'] =>
  course.modules.filter((courseModule) => courseModule.module.value.status === 'complete');
