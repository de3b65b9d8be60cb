import fc from 'fast-check';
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

function errorsOf(schema: z.ZodType, json: unknown): readonly string[] {
  const checked = checkSchema(schema, JSON.parse(JSON.stringify(json)));
  return checked.ok ? [] : checked.error.map((error) => formatIssue({ file: '', ...error }));
}

const web = { id: 'web', at: [60, 70], label: 'web' };
const database = { id: 'db', at: [260, 70], label: 'DB' };
const options = [
  { id: 'one-day', text: 'One day' },
  { id: 'two-days', text: 'Two days', isRight: true },
];
const ask = { kind: 'choose', prompt: 'How long?', options };

/** The errors of a section whose first step has these keys. */
function errorsOfStep(keys: object): readonly string[] {
  const { section: sound } = stepsFixture();
  return errorsOf(section, { ...sound, steps: [{ id: 'shop', text: 'Facts.', ask, ...keys }, ...(sound.steps ?? [])] });
}

const pictureWith = (node: object, wires: readonly object[] = []) => ({
  picture: { meaning: 'Two machines.', nodes: [{ ...web, ...node }, database], wires },
});

describe('an author is told about', () => {
  test('a missing key, with what it is for', () => {
    expect(errorsOf(section, { ...stepsFixture().section, concepts: undefined })).toEqual([
      'concepts: “concepts” is missing. It must be a list in [ ] of texts. What it is for: The ids of the concepts that this is about.',
    ]);
  });

  test.for<readonly [string, object, string]>([
    [
      'a missing pair',
      pictureWith({ at: undefined }),
      'steps[0].picture.nodes[0].at: in step “shop”, node “web”: “at” is missing. It must be a pair of numbers, written like [1, 2].',
    ],
    [
      'half a pair',
      pictureWith({ at: [60] }),
      '“at” must be a pair of numbers, written like [1, 2], but it is a list of 1 entry.',
    ],
    [
      'three numbers',
      pictureWith({ at: [1, 2, 3] }),
      '“at” must be a pair of numbers, written like [1, 2], but it is a list of 3 entries.',
    ],
    ['a pair as an object', pictureWith({ at: { x: 1, y: 2 } }), 'but it is an object with “x” and “y”.'],
    ['a number out of range', pictureWith({ at: [400, 70] }), 'entry 1 of “at” must be at most 320, but it is 400'],
    [
      'a number in quotes',
      pictureWith({ at: [60, '70'] }),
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
    ['a wrong value of a few', pictureWith({ state: 'dwon' }), 'Did you mean “down”?'],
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
      pictureWith({}, [{ from: 'web', to: 'D B' }]),
      '“to” is the text “D B”, but an id is lower-case words',
    ],
    ['the point that ends a wire', pictureWith({}, [{ from: 'web', to: [5] }]), '“to” must be a pair of numbers'],
    [
      'an end that is neither',
      pictureWith({}, [{ from: 'web', to: 5 }]),
      '“to” must be a text in quotes, or a pair of numbers',
    ],
  ])('%s', ([, keys, words]) => {
    expect(errorsOfStep(keys)).toEqual([expect.stringContaining(words)]);
  });

  test.for<readonly [unknown, string]>([
    [{ atLeast: 'two', of: 'charges' }, 'atLeast: “atLeast” must be a number, but it is the text “two”.'],
    [{ all: [{ atMost: 1 }] }, 'all[0].of: “of” is missing. It must be a text in quotes.'],
    [{ atleast: 2, of: 'charges' }, 'Did you mean “atLeast”?'],
    [
      { not: {} },
      '“not” must be an object in { } with “all”, or with “any”, or with “not”, or with “atLeast” and “of”, ',
    ],
  ])('only the form of a condition that was meant: %j', ([json, words]) => {
    expect(errorsOf(condition, json)).toEqual([expect.stringContaining(words)]);
  });

  test('a text that is too long, a date, an address, and a key that is no id', () => {
    const schema = z.strictObject({ name: z.string().max(3), day: z.iso.date(), url: z.url() });
    expect(errorsOf(schema, { name: 'four', day: '1 May', url: 'example.org' })).toEqual([
      'name: “name” must have at most 3 characters, but it has 4',
      'day: “day” must be a date, such as 2024-03-31, but it is the text “1 May”.',
      'url: “url” must be a whole address, such as https://example.org/page, but it is the text “example.org”.',
    ]);
    expect(errorsOf(ledger, { 'No Id': {} })).toEqual([
      'No Id: “No Id” cannot be a key here, because an id is lower-case words joined by dashes',
    ]);
  });

  test('a slip inside a simulation, with its step', () => {
    const steps = [{ id: 'crash', ask: { run: { simulation: { protocol: 'raft', moves: 'Crash A' } } } }];
    const parsed = parseCourse(
      [{ path: 'content/a/modules/1.1/sections/a.json', text: JSON.stringify({ steps }) }],
      runSimulation,
    );
    expect(parsed.ok ? [] : parsed.error.map(formatIssue)).toContainEqual(
      expect.stringContaining(
        'steps[0].ask.run.simulation.moves: in step “crash”: “moves” must be a list in [ ] of texts',
      ),
    );
  });
});

const RAW =
  /Invalid|Unrecognized|Too (small|big)|expected \S+, received|no message|another kind of value|undefined|\[object/;

const keysIn = (json: unknown): readonly KeyPath[] =>
  typeof json === 'object' && json !== null
    ? Object.entries(json).flatMap(([name, value]) => {
        const key = Array.isArray(json) ? Number(name) : name;
        return [[key], ...keysIn(value).map((rest) => [key, ...rest])];
      })
    : [];

type Damage = (parent: object, key: PropertyKey) => unknown;

const damages: readonly Damage[] = [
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
    (value): Damage =>
      (parent, key) =>
        Reflect.set(parent, key, value),
  ),
];

test('whatever is damaged in a file of the course, no error is in the words of zod', () => {
  const files = readContent(repositoryRoot).filter(({ path }) => path.endsWith('.json'));
  const kinds = [...new Set(files.map(({ path }) => kindOf(path)))].map((kind) =>
    files.filter(({ path }) => kindOf(path) === kind),
  );
  const anyFile = fc.constantFrom(...kinds).chain((kind) => fc.constantFrom(...kind));
  let refused = 0;
  fc.assert(
    fc.property(anyFile, fc.noBias(fc.nat()), fc.constantFrom(...damages), ({ path, text }, choice, damage) => {
      const json: unknown = JSON.parse(text);
      // The requests and options of a protocol have no schema.
      const all = keysIn(json).filter((keys) => !/\brequests\b|\boptions\.\D/.test(keys.join('.')));
      const keys = all[choice % all.length] ?? [];
      damage(keys.slice(0, -1).reduce(getMember, json) as object, keys.at(-1) ?? '');
      const parsed = parseCourse([{ path, text: JSON.stringify(json) }], runSimulation);
      const lines = (parsed.ok ? [] : parsed.error).filter(({ file }) => file === path).map(formatIssue);
      if (lines.length > 0) refused++;
      expect(lines.filter((line) => RAW.test(line))).toEqual([]);
    }),
    { seed: 1, numRuns: 300, endOnFailure: true },
  );
  expect(refused).toBeGreaterThan(150);
});

/** Such as `cards`, or `track.json`. */
const kindOf = (path: string): string => path.replace(/modules\/[^/]+\//, '').split('/')[2] ?? '';
