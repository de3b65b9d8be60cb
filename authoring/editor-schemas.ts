import * as z from 'zod';
import { cardsFile } from '#content/questions/card.ts';
import { caseFile } from '#content/questions/case.ts';
import { checkFile } from '#content/questions/check-file.ts';
import { designText } from '#content/simulations/design.ts';
import { drillsFile } from '#content/questions/drills.ts';
import { tombstonesFile } from '#content/ledger.ts';
import { outage } from '#content/outages/outage.ts';
import { puzzle } from '#content/puzzles/puzzle.ts';
import { recordFile } from '#content/figures/record.ts';
import { referencePage } from '#content/reference/reference-page.ts';
import { section } from '#content/lessons/section.ts';
import { conceptsFile } from '#content/reference/concept.ts';
import { sourcesFile } from '#content/reference/source.ts';
import { moduleFile, questionsFile, track } from '#content/track.ts';
import { whatIfsFile } from '#content/simulations/what-if.ts';
import { workedExamplesFile } from '#content/reference/worked-example.ts';
import { authoredRunSchema } from './parse/authored-runs.ts';
import { queuesFile } from './queue/queues-file.ts';
import { WHOLE_QUEUE_QUOTE_PATTERN } from './queue/quotations.ts';

type JsonSchema = z.core.JSONSchema.BaseSchema;

/** The schema for each kind of file that authors write, keyed by the name that the file's `$schema` refers to. */
const fileSchemas = {
  track,
  module: moduleFile,
  section,
  cards: cardsFile,
  check: checkFile,
  case: caseFile,
  concepts: conceptsFile,
  questions: questionsFile,
  design: designText,
  drills: drillsFile,
  outage,
  puzzle,
  queues: queuesFile,
  record: recordFile,
  'reference-page': referencePage,
  sources: sourcesFile,
  tombstones: tombstonesFile,
  'worked-examples': workedExamplesFile,
  'what-ifs': whatIfsFile,
};

/** Generates the JSON Schemas that editors use for completion and validation, as a map from file name to text. */
export function generateEditorSchemas(): ReadonlyMap<string, string> {
  const files = Object.entries(fileSchemas).map(([name, schema]) => {
    const json = z.toJSONSchema(schema, {
      io: 'input',
      override: ({ jsonSchema }) => {
        applyAuthoredRunSchema(jsonSchema);
        addKindDescription(jsonSchema);
        if (name === 'section') allowQueueQuotes(jsonSchema);
      },
    });
    return [`${name}.schema.json`, `${JSON.stringify(json, null, 2)}\n`] as const;
  });
  return new Map(files);
}

/** An author writes either a simulation or the lanes and events to draw, so the editor's schema requires neither. */
function applyAuthoredRunSchema(json: JsonSchema): void {
  if (json.properties?.['simulation'] === undefined) return;
  const { nodes: _nodes, ...otherProperties } = json.properties;
  json.properties = { ...otherProperties, ...z.toJSONSchema(authoredRunSchema, { io: 'input' }).properties };
  json.required = (json.required ?? []).filter((key) => key !== 'nodes' && key !== 'events');
}

/**
 * Lets a picture's `value` or `values` be a string that quotes a queue's stored results, instead of literal numbers.
 */
function allowQueueQuotes({ properties = {} }: JsonSchema): void {
  for (const key of ['value', 'values']) {
    const property = properties[key];
    if (typeof property !== 'object' || property.description === undefined) continue;
    const { description, ...numberSchema } = property;
    properties[key] = {
      description,
      anyOf: [numberSchema, { type: 'string', pattern: WHOLE_QUEUE_QUOTE_PATTERN.source }],
    };
  }
}

/** The discriminator `kind` means the same in every union, so it's described here rather than in each schema. */
function addKindDescription(json: JsonSchema): void {
  const kind = json.properties?.['kind'];
  if (typeof kind !== 'object' || kind.const === undefined) return;
  kind.description = 'Which kind of thing this is. It decides which other keys belong here.';
}
