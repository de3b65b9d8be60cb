import * as z from 'zod';
import { cardsFile } from '#content/questions/card.ts';
import { checkFile } from '#content/questions/check-file.ts';
import { designText } from '#content/simulations/design.ts';
import { drillsFile } from '#content/questions/drills.ts';
import { legacyOutage } from '#content/outages/legacy-outage.ts';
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
import { legacyPuzzleSchema } from './legacy-formats/legacy-puzzles.ts';
import { authoredRunSchema } from './parse/authored-runs.ts';
import { queuesFile } from './queue/queues-file.ts';
import { WHOLE_QUEUE_QUOTE_PATTERN } from './queue/quotations.ts';

type JsonSchema = z.core.JSONSchema.BaseSchema;

/** Every kind of file that people write, by the name that its `$schema` key refers to. */
const written = {
  track,
  module: moduleFile,
  section,
  cards: cardsFile,
  check: checkFile,
  concepts: conceptsFile,
  questions: questionsFile,
  design: designText,
  drills: drillsFile,
  outage: z.union([outage, legacyOutage]),
  puzzle: z.union([puzzle, legacyPuzzleSchema]),
  queues: queuesFile,
  record: recordFile,
  'reference-page': referencePage,
  sources: sourcesFile,
  tombstones: tombstonesFile,
  'worked-examples': workedExamplesFile,
  'what-ifs': whatIfsFile,
};

/** The JSON Schemas that editors use to complete and check the files, as a map from file name to text. */
export function generateEditorSchemas(): ReadonlyMap<string, string> {
  const texts = Object.entries(written).map(([name, schema]) => {
    const json = z.toJSONSchema(schema, {
      io: 'input',
      override: ({ jsonSchema }) => {
        withWrittenRun(jsonSchema);
        describeKind(jsonSchema);
        if (name === 'section') withQuotedNumbers(jsonSchema);
      },
    });
    return [`${name}.schema.json`, `${JSON.stringify(json, null, 2)}\n`] as const;
  });
  return new Map(texts);
}

/** An author writes either a simulation, or the lanes and events to draw. So the schema requires neither. */
function withWrittenRun(json: JsonSchema): void {
  if (json.properties?.['simulation'] === undefined) return;
  const { nodes: _nodes, ...others } = json.properties;
  json.properties = { ...others, ...z.toJSONSchema(authoredRunSchema, { io: 'input' }).properties };
  json.required = (json.required ?? []).filter((key) => key !== 'nodes' && key !== 'events');
}

/** The numbers of a picture may be quoted from a queue. */
function withQuotedNumbers({ properties = {} }: JsonSchema): void {
  for (const key of ['value', 'values']) {
    const own = properties[key];
    if (typeof own !== 'object' || own.description === undefined) continue;
    const { description, ...numbers } = own;
    properties[key] = { description, anyOf: [numbers, { type: 'string', pattern: WHOLE_QUEUE_QUOTE_PATTERN.source }] };
  }
}

/** The key that tells the members of a union apart means the same everywhere, so their schemas do not describe it. */
function describeKind(json: JsonSchema): void {
  const kind = json.properties?.['kind'];
  if (typeof kind !== 'object' || kind.const === undefined) return;
  kind.description = 'Which kind of thing this is. It decides which other keys belong here.';
}
