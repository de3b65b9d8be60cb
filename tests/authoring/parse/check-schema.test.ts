import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import * as z from 'zod';
import { formatIssue } from '#authoring/issue.ts';
import { checkSchema } from '#authoring/parse/check-schema.ts';
import { parseCourse } from '#authoring/parse/parse.ts';
import { readContent } from '#authoring/parse/read-content.ts';
import { runSimulation } from '#authoring/parse/run-simulation.ts';
import { getMember, type KeyPath } from '#authoring/parse/inspect-schema.ts';
import { ledger } from '#content/ledger.ts';
import { condition } from '#content/puzzles/puzzle-system.ts';
import { section } from '#content/lessons/section.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { stepsFixture } from '../steps-fixture.ts';

function findSchemaErrors(schema: z.ZodType, json: unknown): readonly string[] {
  const result = checkSchema(schema, JSON.parse(JSON.stringify(json)));
  return result.ok ? [] : result.error.map((error) => formatIssue({ file: '', ...error }));
}

const webNode = { id: 'web', at: [60, 70], label: 'web' };
const databaseNode = { id: 'db', at: [260, 70], label: 'DB' };
const options = [
  { id: 'one-day', text: 'One day' },
  { id: 'two-days', text: 'Two days', isRight: true },
];
const ask = { kind: 'choose', prompt: 'How long?', options };

/** Returns the schema errors for a section whose first step has `fields` applied to it. */
function findStepErrors(fields: object): readonly string[] {
  const { section: validSection } = stepsFixture();
  return findSchemaErrors(section, {
    ...validSection,
    steps: [{ id: 'shop', text: 'Facts.', ask, ...fields }, ...(validSection.steps ?? [])],
  });
}

const buildPictureFields = (nodeOverrides: object, wires: readonly object[] = []) => ({
  picture: { meaning: 'Two machines.', nodes: [{ ...webNode, ...nodeOverrides }, databaseNode], wires },
});

describe('the error message explains', () => {
  test('a missing key, and what it’s for', () => {
    expect(findSchemaErrors(section, { ...stepsFixture().section, concepts: undefined })).toEqual([
      'concepts: “concepts” is missing. It must be a list in [ ] of texts. What it is for: The ids of the concepts that this is about.',
    ]);
  });

  test.for<readonly [string, object, string]>([
    [
      'a missing pair',
      buildPictureFields({ at: undefined }),
      'steps[0].picture.nodes[0].at: in step “shop”, node “web”: “at” is missing. It must be a pair of numbers, written like [1, 2].',
    ],
    [
      'half a pair',
      buildPictureFields({ at: [60] }),
      '“at” must be a pair of numbers, written like [1, 2], but it is a list of 1 entry.',
    ],
    [
      'three numbers',
      buildPictureFields({ at: [1, 2, 3] }),
      '“at” must be a pair of numbers, written like [1, 2], but it is a list of 3 entries.',
    ],
    ['a pair as an object', buildPictureFields({ at: { x: 1, y: 2 } }), 'but it is an object with “x” and “y”.'],
    [
      'a number out of range',
      buildPictureFields({ at: [400, 70] }),
      'entry 1 of “at” must be at most 320, but it is 400',
    ],
    [
      'a number in quotes',
      buildPictureFields({ at: [60, '70'] }),
      'entry 2 of “at” must be a number, but it is the text “70”.',
    ],
    [
      'a misspelt key, once',
      { ask: { ...ask, prompt: undefined, promt: 'How long?' } },
      'steps[0].ask.promt: in step “shop”: there is no key “promt” here. Did you mean “prompt”?',
    ],
    [
      'a shortened key',
      { ask: { ...ask, options: [{ ...options[0], right: true }, options[1]] } },
      'in step “shop”, option “one-day”: there is no key “right” here. Did you mean “isRight”?',
    ],
    ['an unknown key', { colour: 'red' }, 'there is no key “colour” here. The keys are “id”, '],
    ['a misspelt kind', { ask: { ...ask, kind: 'chose' } }, 'but it is the text “chose”. Did you mean “choose”?'],
    ['a missing kind', { ask: { ...ask, kind: undefined } }, '“kind” is missing. It must be “choose”, “point”, '],
    [
      'a text in place of an action',
      { ask: 'How long?' },
      '“ask” must be an object in { } with the key “kind”, but it is the text “How long?”.',
    ],
    ['a wrong value of a few', buildPictureFields({ state: 'dwon' }), 'Did you mean “down”?'],
    [
      'false for a flag',
      { ask: { ...ask, isOrdered: false } },
      '“isOrdered” must be true or left out, but it is false.',
    ],
    [
      'a list that is too short',
      { ask: { ...ask, options: [options[0]] } },
      '“options” must have at least 2 entries, but it has 1',
    ],
    ['an empty text', { why: '' }, '“why” must not be empty'],
    [
      'an id with spaces',
      { id: 'The Shop' },
      '“id” is the text “The Shop”, but an id is lower-case words joined by dashes',
    ],
    [
      'the id that ends a wire',
      buildPictureFields({}, [{ from: 'web', to: 'D B' }]),
      '“to” is the text “D B”, but an id is lower-case words',
    ],
    [
      'the point that ends a wire',
      buildPictureFields({}, [{ from: 'web', to: [5] }]),
      '“to” must be a pair of numbers',
    ],
    [
      'an end that is neither',
      buildPictureFields({}, [{ from: 'web', to: 5 }]),
      '“to” must be a text in quotes, or a pair of numbers',
    ],
  ])('%s', ([, fields, message]) => {
    expect(findStepErrors(fields)).toEqual([expect.stringContaining(message)]);
  });

  test.for<readonly [unknown, string]>([
    [{ atLeast: 'two', of: 'charges' }, 'atLeast: “atLeast” must be a number, but it is the text “two”.'],
    [{ all: [{ atMost: 1 }] }, 'all[0].of: “of” is missing. It must be a text in quotes.'],
    [{ atleast: 2, of: 'charges' }, 'Did you mean “atLeast”?'],
    [
      { not: {} },
      '“not” must be an object in { } with “all”, or with “any”, or with “not”, or with “atLeast” and “of”, ',
    ],
  ])('only the intended form of a condition: %j', ([json, message]) => {
    expect(findSchemaErrors(condition, json)).toEqual([expect.stringContaining(message)]);
  });

  test('a string that’s too long, an invalid date, an invalid URL, and a key that isn’t an ID', () => {
    const schema = z.strictObject({ name: z.string().max(3), day: z.iso.date(), url: z.url() });
    expect(findSchemaErrors(schema, { name: 'four', day: '1 May', url: 'example.org' })).toEqual([
      'name: “name” must have at most 3 characters, but it has 4',
      'day: “day” must be a date, such as 2024-03-31, but it is the text “1 May”.',
      'url: “url” must be a whole address, such as https://example.org/page, but it is the text “example.org”.',
    ]);
    expect(findSchemaErrors(ledger, { 'No Id': {} })).toEqual([
      'No Id: “No Id” cannot be a key here, because an id is lower-case words joined by dashes',
    ]);
  });

  test('a mistake inside a simulation, and which step it’s in', () => {
    const steps = [{ id: 'crash', ask: { run: { simulation: { protocol: 'raft', moves: 'Crash A' } } } }];
    const result = parseCourse(
      [{ path: 'content/a/modules/1.1/sections/a.json', text: JSON.stringify({ steps }) }],
      runSimulation,
    );
    expect(result.ok ? [] : result.error.map(formatIssue)).toContainEqual(
      expect.stringMatching(/steps\[0]\.ask\.run\.simulation\.moves: .*“crash”.*must be a list/),
    );
  });
});

/** Matches Zod's default messages, and other text that suggests an error has no proper wording. */
const RAW_ERROR_PATTERN =
  /Invalid|Unrecognized|Too (small|big)|expected \S+, received|no message|another kind of value|undefined|\[object/;

/** Returns the path of every nested value. For example, `{ a: [1] }` gives `['a']` and `['a', 0]`. */
const listKeyPaths = (json: unknown): readonly KeyPath[] =>
  typeof json === 'object' && json !== null
    ? Object.entries(json).flatMap(([name, value]) => {
        const key = Array.isArray(json) ? Number(name) : name;
        return [[key], ...listKeyPaths(value).map((subPath) => [key, ...subPath])];
      })
    : [];

type Corruption = (parent: object, key: PropertyKey) => unknown;

/** Ways to corrupt a key: delete it, misspell it, wrap its value in an array, or replace its value. */
const corruptions: readonly Corruption[] = [
  (parent, key) => (Array.isArray(parent) ? parent.splice(Number(key), 1) : Reflect.deleteProperty(parent, key)),
  (parent, key) =>
    Reflect.set(parent, `${String(key)}s`, getMember(parent, key)) && Reflect.deleteProperty(parent, key),
  (parent, key) => Reflect.set(parent, key, [getMember(parent, key)]),
  ...[
    null,
    true,
    false,
    -1,
    0.5,
    1e30,
    '',
    'Two Words',
    'x'.repeat(300),
    [],
    [1],
    [1, 2, 3],
    ['a', 'b'],
    {},
    { kind: 'odd' },
  ].map(
    (value): Corruption =>
      (parent, key) =>
        Reflect.set(parent, key, value),
  ),
];

test('however a course file is corrupted, no error uses Zod’s default wording', async () => {
  const files = readContent(repositoryRoot).filter(({ path }) => path.endsWith('.json'));
  // Group the files so that a kind with only one file is as likely to be picked as a kind with many.
  const filesByKind = [...new Set(files.map(({ path }) => getFileKind(path)))].map((kind) =>
    files.filter(({ path }) => getFileKind(path) === kind),
  );
  const anyFile = fc.constantFrom(...filesByKind).chain((filesOfKind) => fc.constantFrom(...filesOfKind));
  let rejectedCount = 0;
  await fc.assert(
    fc.property(
      anyFile,
      fc.noBias(fc.nat()),
      fc.constantFrom(...corruptions),
      ({ path, text }, pathChoice, corrupt) => {
        const json: unknown = JSON.parse(text);
        // Skip a protocol's requests and options, because they have no schema.
        const keyPaths = listKeyPaths(json).filter(
          (candidate) => !/\brequests\b|\boptions\.\D/.test(candidate.join('.')),
        );
        const keyPath = keyPaths[pathChoice % keyPaths.length] ?? [];
        corrupt(keyPath.slice(0, -1).reduce(getMember, json) as object, keyPath.at(-1) ?? '');
        const result = parseCourse([{ path, text: JSON.stringify(json) }], runSimulation);
        const messages = (result.ok ? [] : result.error).filter(({ file }) => file === path).map(formatIssue);
        if (messages.length > 0) rejectedCount++;
        expect(messages.filter((message) => RAW_ERROR_PATTERN.test(message))).toEqual([]);
      },
    ),
    { seed: 1, numRuns: 300, endOnFailure: true },
  );
  // Some corruptions leave a file valid, so check that more than half of the 300 runs produced errors to inspect.
  expect(rejectedCount).toBeGreaterThan(150);
});

/** Returns the kind of content that a file holds, such as `cards` or `track.json`. */
const getFileKind = (path: string): string => path.replace(/modules\/[^/]+\//, '').split('/')[2] ?? '';
