import type { Card } from '#content/questions/card.ts';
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
import type { OutageFile } from './legacy-formats/outage-file.ts';
import type { ContentIssue, Located } from './issue.ts';

export interface CourseModule {
  readonly module: Located<Module>;
  /** The core, in reading order. */
  readonly sections: readonly Located<Section>[];
  /** The optional sections after the core. */
  readonly deeper: readonly Located<Section>[];
  readonly cards: readonly Located<Card>[];
  /** The questions of the check, which main steps teach. */
  readonly items: readonly Located<Item>[];
  /** The questions on the extra steps of the core. */
  readonly extraItems: readonly Located<Item>[];
  /** The questions at the end of deeper sections. */
  readonly deeperItems: readonly Located<Item>[];
}

/** Everything in the files of one track. It is well formed, but its references may still lead nowhere. */
export interface Course {
  readonly track: Located<Track>;
  /** In the order of the learning path. */
  readonly modules: readonly CourseModule[];
  readonly concepts: readonly Located<Concept>[];
  readonly questions: readonly Located<SourceQuestion>[];
  readonly workedExamples: readonly Located<WorkedExample>[];
  readonly whatIfs: readonly Located<WhatIf>[];
  /** The families of drills, in the order of `drills.json`, each with the title that its code gives it. */
  readonly drills: readonly Located<DrillFamilySummary>[];
  /** Sorted by number. */
  readonly puzzles: readonly Located<Puzzle>[];
  /** Runs on real servers, sorted by system and title. */
  readonly records: readonly Located<RecordedRun>[];
  /** Sorted by name. */
  readonly referencePages: readonly Located<ReferencePage>[];
  /** The prose of the design models. */
  readonly designs: readonly Located<DesignText>[];
  readonly outages: readonly Located<OutageFile>[];
  readonly sources: readonly Located<Source>[];
  readonly tombstones: readonly Located<Tombstone>[];
  readonly ledger: Located<Ledger>;
  /** The JSON of each file by its path, without the runs, facts and defaults that parsing fills in. */
  readonly writtenFiles: ReadonlyMap<string, unknown>;
  /** What was written but is not part of the course: misnamed files, and the earlier values of repeated keys. */
  readonly ignored: readonly ContentIssue[];
}

/** The core sections of a module, and then the deeper ones. */
export const listModuleSections = ({ sections, deeper }: CourseModule): readonly Located<Section>[] => [
  ...sections,
  ...deeper,
];
export const listModuleItems = ({ items, extraItems, deeperItems }: CourseModule): readonly Located<Item>[] => [
  ...items,
  ...extraItems,
  ...deeperItems,
];

/** Where to report an issue with a module's questions as a whole. */
export const getCheckFolderLocation = ({ module }: CourseModule): Located<null> => ({
  value: null,
  file: module.file.replace(/module\.json$/, 'check/'),
  path: '',
});

export const allSections = (course: Course): readonly Located<Section>[] => course.modules.flatMap(listModuleSections);
export const allCards = (course: Course): readonly Located<Card>[] => course.modules.flatMap((each) => each.cards);
export const allItems = (course: Course): readonly Located<Item>[] => course.modules.flatMap(listModuleItems);

/** Leaves out the house style, unless the course has opted in to it. */
export const filterApplicableIssues = ({ track }: Course, issues: readonly ContentIssue[]): readonly ContentIssue[] =>
  track.value.isStrict ? issues : issues.filter(({ severity }) => severity !== 'style');
