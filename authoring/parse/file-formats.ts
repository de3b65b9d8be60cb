/** Every kind of file in a course: where it belongs inside the folder of its track, and how it is read. */
import * as z from 'zod';
import type { Card } from '#content/questions/card.ts';
import { checkFile } from '#content/questions/check-file.ts';
import { designText } from '#content/simulations/design.ts';
import { drillsFile } from '#content/questions/drills.ts';
import type { Item } from '#content/questions/item.ts';
import { ledger, tombstonesFile } from '#content/ledger.ts';
import type { Puzzle } from '#content/puzzles/puzzle.ts';
import { recordFile } from '#content/figures/record.ts';
import { referencePage } from '#content/reference/reference-page.ts';
import { section, type Section } from '#content/lessons/section.ts';
import { conceptsFile } from '#content/reference/concept.ts';
import { sourcesFile } from '#content/reference/source.ts';
import { moduleFile, questionsFile, track } from '#content/track.ts';
import { whatIfsFile } from '#content/simulations/what-if.ts';
import { workedExamplesFile } from '#content/reference/worked-example.ts';
import { convertLegacyCard, selectCardsSchema, type CardsFile } from '#authoring/legacy-formats/card-figures.ts';
import { convertLegacyConceptMap } from '#authoring/legacy-formats/concept-map.ts';
import { convertLegacyPuzzle, selectPuzzleSchema, type PuzzleFile } from '#authoring/legacy-formats/legacy-puzzles.ts';
import { selectOutageSchema, type OutageFile } from '#authoring/legacy-formats/outage-file.ts';
import { migrateWhatIf } from '#authoring/legacy-wordings/conditions.ts';
import { migratePuzzleWording } from '#authoring/legacy-wordings/games.ts';
import { issueAt, issueIf, withRemedy, locateChild, type ContentIssue, type Located } from '../issue.ts';
import { queuesFile } from '../queue/queues-file.ts';
import { resolveStepAnswers } from './resolve-step-answers.ts';
import { checkQueueClaims, checkQueueResults, stripQueueClaims } from './queue-results.ts';
import type { FileEntries, ContentFileFormat, ParseContext } from './parse-file.ts';
import { expandTwins } from './twins.ts';

export interface FileFormatWithPath<Value, Entry> extends ContentFileFormat<Value, Entry> {
  readonly path: RegExp;
}

const format = <Value, Entry>(
  path: RegExp,
  schema: ContentFileFormat<Value, Entry>['schema'],
  entriesOf: ContentFileFormat<Value, Entry>['entriesOf'],
): FileFormatWithPath<Value, Entry> => ({ path, schema, entriesOf });

const whole = <Value>(file: Located<Value>): FileEntries<Value> => ({ entries: [file] });

export const contentFileFormats = {
  track: format(/^track\.json$/, z.preprocess(convertLegacyConceptMap, track), whole),
  module: format(/^modules\/[^/]+\/module\.json$/, z.preprocess(withoutRetiredKeys, moduleFile), (file) => ({
    entries: [file],
    issues: folderIssues(file, file.value.id, 'id'),
  })),
  section: format(/^modules\/[^/]+\/sections\/[^/]+\.json$/, section, sectionIn),
  cards: format<CardsFile, Card>(/^modules\/[^/]+\/cards\/[^/]+\.json$/, selectCardsSchema, (file) => ({
    entries: listIn(file, 'cards').entries.map((each) => ({ ...each, value: convertLegacyCard(each.value) })),
    issues: folderIssues(file, file.value.module),
  })),
  check: format(/^modules\/[^/]+\/check\/[^/]+\.json$/, checkFile, itemsIn),
  concepts: format(/^concepts(\/[^/]+)?\.json$/, conceptsFile, (file) => listIn(file, 'concepts')),
  questions: format(/^questions\.json$/, questionsFile, (file) => listIn(file, 'questions')),
  design: format(/^designs\/[^/]+\.json$/, designText, whole),
  drills: format(/^drills\.json$/, drillsFile, (file) => listIn(file, 'drills')),
  outage: format<OutageFile, OutageFile>(/^outages\/[^/]+\.json$/, selectOutageSchema, whole),
  puzzle: format<PuzzleFile, Puzzle>(/^puzzles\/[^/]+\.json$/, selectPuzzleSchema, (file) =>
    whole({ ...file, value: migratePuzzleWording(convertLegacyPuzzle(file.value)) }),
  ),
  queues: format(/^queues\.json$/, queuesFile, (file) => {
    const { entries } = listIn(file, 'queues');
    return { entries, issues: checkQueueResults(entries) };
  }),
  record: format(/^records\/[^/]+\.json$/, recordFile, whole),
  referencePage: format(/^reference\/[^/]+\.json$/, referencePage, whole),
  sources: format(/^sources\/[^/]+\.json$/, sourcesFile, (file) => listIn(file, 'sources')),
  tombstones: format(/^tombstones\.json$/, tombstonesFile, (file) => listIn(file, 'tombstones')),
  released: format(/^released\.json$/, ledger, whole),
  workedExamples: format(/^worked-examples\.json$/, workedExamplesFile, (file) => listIn(file, 'workedExamples')),
  whatIfs: format(/^what-ifs\.json$/, whatIfsFile, (file) => ({
    entries: listIn(file, 'whatIfs').entries.map((each) => ({ ...each, value: migrateWhatIf(each.value) })),
  })),
};

/** Earlier releases had `isRewritten` in module.json. It no longer means anything, but files that have it stay valid. */
function withoutRetiredKeys(json: unknown): unknown {
  if (typeof json !== 'object' || json === null || !('isRewritten' in json)) return json;
  const { isRewritten: _retired, ...rest } = json;
  return rest;
}

function sectionIn(file: Located<Section>, { queues, runSimulation }: ParseContext): FileEntries<Section> {
  const misfiled = folderIssues(file, file.value.module);
  if (!file.value.steps) return { entries: [file], issues: misfiled };
  const { steps, errors } = resolveStepAnswers(file.value.steps.map(stripQueueClaims), runSimulation);
  return {
    entries: [{ ...file, value: { ...file.value, steps } }],
    issues: [
      ...(queues ? checkQueueClaims(file, queues) : []),
      ...errors.map(({ path, reason }) => issueAt(file, path, reason)),
      ...misfiled,
    ],
  };
}

/** A question whose answers or twin cannot be worked out stays as it is written, so that the rest of it is checked. */
function itemsIn(file: Located<z.infer<typeof checkFile>>, { runSimulation }: ParseContext): FileEntries<Item> {
  const read = listIn(file, 'items').entries.map((written) => ({
    written,
    items: expandTwins(written, runSimulation),
  }));
  return {
    entries: read.flatMap(({ written, items }) => (items.ok ? items.value : [written as Located<Item>])),
    issues: [...read.flatMap(({ items }) => (items.ok ? [] : items.error)), ...folderIssues(file, file.value.module)],
  };
}

/** The members of the list that a file has under this key. */
function listIn<Key extends string, Value>(
  file: Located<{ readonly [List in Key]: readonly Value[] }>,
  key: Key,
): FileEntries<Value> {
  return { entries: file.value[key].map((value, index) => locateChild(file, `${key}[${index}]`, value)) };
}

function folderIssues(file: Located<unknown>, module: string, key = 'module'): readonly ContentIssue[] {
  const folder = /^(?:.*\/)?modules\/([^/]+)\/./.exec(file.file)?.[1];
  const reason = `the file says ${module} but is in the folder of ${folder}`;
  return withRemedy(`Write "${folder}" here, or move the file.`, issueIf(folder !== module, file, key, reason));
}
