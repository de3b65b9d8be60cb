/**
 * Defines every kind of file in a course: its path within the course's folder, its schema, and how to extract its
 * entries.
 */
import type * as z from 'zod';
import { cardsFile } from '#content/questions/card.ts';
import { caseFile } from '#content/questions/case.ts';
import { checkFile } from '#content/questions/check-file.ts';
import { designText } from '#content/simulations/design.ts';
import { drillsFile } from '#content/questions/drills.ts';
import type { Item } from '#content/questions/item.ts';
import { ledger, tombstonesFile } from '#content/ledger.ts';
import { outage } from '#content/outages/outage.ts';
import { puzzle } from '#content/puzzles/puzzle.ts';
import { recordFile } from '#content/figures/record.ts';
import { referencePage } from '#content/reference/reference-page.ts';
import { section, type Section } from '#content/lessons/section.ts';
import { conceptsFile } from '#content/reference/concept.ts';
import { sourcesFile } from '#content/reference/source.ts';
import { moduleFile, questionsFile } from '#content/track.ts';
import { whatIfsFile } from '#content/simulations/what-if.ts';
import { workedExamplesFile } from '#content/reference/worked-example.ts';
import { issueAt, issueIf, withRemedy, locateChild, type ContentIssue, type Located } from '../issue.ts';
import { queuesFile } from '../queue/queues-file.ts';
import { resolveStepAnswers } from './resolve-step-answers.ts';
import { checkQueueClaims, checkQueueResults, stripQueueClaims } from './queue-results.ts';
import type { FileEntries, ContentFileFormat, ParseContext } from './parse-file.ts';
import { trackFile } from './track-schema.ts';
import { expandTwins } from './twins.ts';

export interface FileFormatWithPath<Value, Entry> extends ContentFileFormat<Value, Entry> {
  /** Matches the paths of this format's files, relative to the course's folder. */
  readonly path: RegExp;
}

const defineFormat = <Value, Entry>(
  path: RegExp,
  schema: ContentFileFormat<Value, Entry>['schema'],
  extractEntries: ContentFileFormat<Value, Entry>['extractEntries'],
): FileFormatWithPath<Value, Entry> => ({ path, schema, extractEntries });

const toSingleEntry = <Value>(file: Located<Value>): FileEntries<Value> => ({ entries: [file] });

export const contentFileFormats = {
  track: defineFormat(/^track\.json$/, trackFile, toSingleEntry),
  module: defineFormat(/^modules\/[^/]+\/module\.json$/, moduleFile, (file) => ({
    entries: [file],
    issues: checkModuleFolder(file, file.value.id, 'id'),
  })),
  section: defineFormat(/^modules\/[^/]+\/sections\/[^/]+\.json$/, section, extractSection),
  cards: defineFormat(/^modules\/[^/]+\/cards\/[^/]+\.json$/, cardsFile, (file) => ({
    entries: extractList(file, 'cards').entries,
    issues: checkModuleFolder(file, file.value.module),
  })),
  check: defineFormat(/^modules\/[^/]+\/check\/[^/]+\.json$/, checkFile, extractItems),
  case: defineFormat(/^cases\/[^/]+\.json$/, caseFile, toSingleEntry),
  concepts: defineFormat(/^concepts(\/[^/]+)?\.json$/, conceptsFile, (file) => extractList(file, 'concepts')),
  questions: defineFormat(/^questions\.json$/, questionsFile, (file) => extractList(file, 'questions')),
  design: defineFormat(/^designs\/[^/]+\.json$/, designText, toSingleEntry),
  drills: defineFormat(/^drills\.json$/, drillsFile, (file) => extractList(file, 'drills')),
  outage: defineFormat(/^outages\/[^/]+\.json$/, outage, toSingleEntry),
  puzzle: defineFormat(/^puzzles\/[^/]+\.json$/, puzzle, toSingleEntry),
  queues: defineFormat(/^queues\.json$/, queuesFile, (file) => {
    const { entries } = extractList(file, 'queues');
    return { entries, issues: checkQueueResults(entries) };
  }),
  record: defineFormat(/^records\/[^/]+\.json$/, recordFile, toSingleEntry),
  referencePage: defineFormat(/^reference\/[^/]+\.json$/, referencePage, toSingleEntry),
  sources: defineFormat(/^sources\/[^/]+\.json$/, sourcesFile, (file) => extractList(file, 'sources')),
  tombstones: defineFormat(/^tombstones\.json$/, tombstonesFile, (file) => extractList(file, 'tombstones')),
  released: defineFormat(/^released\.json$/, ledger, toSingleEntry),
  workedExamples: defineFormat(/^worked-examples\.json$/, workedExamplesFile, (file) =>
    extractList(file, 'workedExamples'),
  ),
  whatIfs: defineFormat(/^what-ifs\.json$/, whatIfsFile, (file) => extractList(file, 'whatIfs')),
};

/**
 * Checks a section's claims about queues and removes them, then uses the simulator to mark its steps' correct answers.
 */
function extractSection(file: Located<Section>, { queues, runSimulation }: ParseContext): FileEntries<Section> {
  const folderIssues = checkModuleFolder(file, file.value.module);
  if (!file.value.steps) return { entries: [file], issues: folderIssues };
  const { steps, errors } = resolveStepAnswers(file.value.steps.map(stripQueueClaims), runSimulation);
  return {
    entries: [{ ...file, value: { ...file.value, steps } }],
    issues: [
      ...(queues ? checkQueueClaims(file, queues) : []),
      ...errors.map(({ path, reason }) => issueAt(file, path, reason)),
      ...folderIssues,
    ],
  };
}

/**
 * Expands each question into its item and twin. If that fails, the question is kept as written, so that the rest of it
 * still gets linted.
 */
function extractItems(file: Located<z.infer<typeof checkFile>>, { runSimulation }: ParseContext): FileEntries<Item> {
  const expansions = extractList(file, 'items').entries.map((source) => ({
    source,
    items: expandTwins(source, runSimulation),
  }));
  return {
    entries: expansions.flatMap(({ source, items }) => (items.ok ? items.value : [source as Located<Item>])),
    issues: [
      ...expansions.flatMap(({ items }) => (items.ok ? [] : items.error)),
      ...checkModuleFolder(file, file.value.module),
    ],
  };
}

/** Returns one entry for each element of the file's list at `key`. */
function extractList<Key extends string, Value>(
  file: Located<{ readonly [List in Key]: readonly Value[] }>,
  key: Key,
): FileEntries<Value> {
  return { entries: file.value[key].map((value, index) => locateChild(file, `${key}[${index}]`, value)) };
}

/** Checks that the module ID in the file matches the folder that the file is in. */
function checkModuleFolder(file: Located<unknown>, moduleId: string, key = 'module'): readonly ContentIssue[] {
  const folder = /^(?:.*\/)?modules\/([^/]+)\/./.exec(file.file)?.[1];
  const reason = `the file says ${moduleId} but is in the folder of ${folder}`;
  return withRemedy(`Write "${folder}" here, or move the file.`, issueIf(folder !== moduleId, file, key, reason));
}
