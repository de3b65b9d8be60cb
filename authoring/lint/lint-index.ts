import type { Card } from '#content/questions/card.ts';
import { allCards, allSections, type Course } from '../course.ts';
import type { ContentIssue, Located } from '../issue.ts';
import { indexParagraphs, type TeachingParagraph } from '../paragraphs.ts';
import type { RecordedRun } from '#content/figures/record.ts';
import type { Section } from '#content/lessons/section.ts';
import type { Concept } from '#content/reference/concept.ts';

/** Everything in a course by id. It is computed once and used by all rules. */
export interface LintIndex {
  readonly cards: ReadonlyMap<string, Card>;
  readonly sections: ReadonlyMap<string, Section>;
  readonly concepts: ReadonlyMap<string, Concept>;
  readonly questions: ReadonlySet<string>;
  readonly records: ReadonlyMap<string, RecordedRun>;
  readonly sources: ReadonlySet<string>;
  readonly modules: ReadonlySet<string>;
  readonly paragraphs: ReadonlyMap<string, TeachingParagraph>;
}

/**
 * A rule that a course must satisfy. Rules are pure functions: the same course gives the same issues, in the same
 * order.
 */
export type LintRule = (course: Course, known: LintIndex) => readonly ContentIssue[];

export function buildLintIndex(course: Course): LintIndex {
  return {
    cards: byId(allCards(course)),
    sections: byId(allSections(course)),
    concepts: byId(course.concepts),
    questions: new Set(byId(course.questions).keys()),
    records: byId(course.records),
    sources: new Set(byId(course.sources).keys()),
    modules: new Set(byId(course.modules.map((each) => each.module)).keys()),
    paragraphs: indexParagraphs(course),
  };
}

function byId<Value extends { readonly id: string }>(things: readonly Located<Value>[]): ReadonlyMap<string, Value> {
  return new Map(things.map((thing) => [thing.value.id, thing.value]));
}

/** The modules that can be read. The rules about sections, minutes and banks only apply to these. */
export const listCompleteModules = (course: Course): Course['modules'] =>
  course.modules.filter((each) => each.module.value.status === 'complete');
