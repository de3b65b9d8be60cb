import type { Card } from '#content/questions/card.ts';
import type { SourceCase } from '#content/questions/case.ts';
import type { DrillFamilySummary } from '#content/compiled.ts';
import type { DesignText } from '#content/simulations/design.ts';
import type { Item } from '#content/questions/item.ts';
import type { Ledger, Tombstone } from '#content/ledger.ts';
import type { Puzzle } from '#content/puzzles/puzzle.ts';
import type { RecordedRun } from '#content/figures/record.ts';
import type { ReferencePage } from '#content/reference/reference-page.ts';
import type { Section } from '#content/lessons/section.ts';
import type { Concept } from '#content/reference/concept.ts';
import type { Source } from '#content/reference/source.ts';
import type { Module, SourceQuestion, Track } from '#content/track.ts';
import type { WhatIf } from '#content/simulations/what-if.ts';
import type { WorkedExample } from '#content/reference/worked-example.ts';
import type { Outage } from '#content/outages/outage.ts';
import type { ContentIssue, Located } from './issue.ts';

export interface CourseModule {
  readonly module: Located<Module>;
  /** The core sections, in reading order. */
  readonly sections: readonly Located<Section>[];
  /** The optional sections after the core. */
  readonly deeper: readonly Located<Section>[];
  readonly cards: readonly Located<Card>[];
  /** The questions in the module's check, which are all taught by main steps. */
  readonly items: readonly Located<Item>[];
  /** The questions on the core sections' extra steps. */
  readonly extraItems: readonly Located<Item>[];
  /** The questions at the end of deeper sections. */
  readonly deeperItems: readonly Located<Item>[];
}

/** The parsed contents of a course's files. It matches the schemas, but may still have dangling references. */
export interface Course {
  /** The course-wide settings, from `track.json`. */
  readonly track: Located<Track>;
  /** In the order of the learning path. */
  readonly modules: readonly CourseModule[];
  readonly concepts: readonly Located<Concept>[];
  /** The "Questions to ask" about a design. The questions in checks are each module's `items`. */
  readonly questions: readonly Located<SourceQuestion>[];
  /** One entry for each pair of cases. `cases.ts` expands a pair into its two designs. */
  readonly cases: readonly Located<SourceCase>[];
  readonly workedExamples: readonly Located<WorkedExample>[];
  /** Prediction questions that are played in the lab. */
  readonly whatIfs: readonly Located<WhatIf>[];
  /** The drill families, in the order of `drills.json`. Their titles come from their code. */
  readonly drills: readonly Located<DrillFamilySummary>[];
  /** Sorted by number. */
  readonly puzzles: readonly Located<Puzzle>[];
  /** Runs recorded on real servers, sorted by system and title. */
  readonly records: readonly Located<RecordedRun>[];
  /** Sorted by name. */
  readonly referencePages: readonly Located<ReferencePage>[];
  /** The text that accompanies the design models. */
  readonly designs: readonly Located<DesignText>[];
  readonly outages: readonly Located<Outage>[];
  readonly sources: readonly Located<Source>[];
  /** Entries for released IDs that have since been removed. */
  readonly tombstones: readonly Located<Tombstone>[];
  /** The record of what has been released, from `released.json`. */
  readonly ledger: Located<Ledger>;
  /** Each file's JSON as the author wrote it, keyed by path, without the runs, facts and defaults that parsing adds. */
  readonly writtenFiles: ReadonlyMap<string, unknown>;
  /** Issues about content that parsing ignored: misnamed files, and the earlier values of duplicate keys. */
  readonly ignored: readonly ContentIssue[];
}

/** Returns a module's core sections, followed by its deeper sections. */
export const listModuleSections = ({ sections, deeper }: CourseModule): readonly Located<Section>[] => [
  ...sections,
  ...deeper,
];
export const listModuleItems = ({ items, extraItems, deeperItems }: CourseModule): readonly Located<Item>[] => [
  ...items,
  ...extraItems,
  ...deeperItems,
];

/** Returns the location for issues that concern a module's question bank as a whole. */
export const getCheckFolderLocation = ({ module }: CourseModule): Located<null> => ({
  value: null,
  file: module.file.replace(/module\.json$/, 'check/'),
  path: '',
});

export const allSections = (course: Course): readonly Located<Section>[] => course.modules.flatMap(listModuleSections);
export const allCards = (course: Course): readonly Located<Card>[] => course.modules.flatMap((module) => module.cards);
export const allItems = (course: Course): readonly Located<Item>[] => course.modules.flatMap(listModuleItems);

/** Drops house-style issues, unless the course has opted in with `isStrict`. */
export const filterApplicableIssues = ({ track }: Course, issues: readonly ContentIssue[]): readonly ContentIssue[] =>
  track.value.isStrict ? issues : issues.filter(({ severity }) => severity !== 'style');
