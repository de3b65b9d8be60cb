import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseLabFragment } from '#optional/lab/screens/settings-link.ts';
import { serialiseLabSettings } from '#optional/lab/rules/settings-params.ts';
import { labFaultKinds, type LabSettings } from '#optional/lab/rules/lab-settings.ts';

// Generators (fast-check arbitraries) for the settings that a link can hold.
// JavaScript writes a number as small as `TINY` with an exponent.
const TINY = 0.000_000_15;
const time = fc.integer({ min: -99, max: 1000 }).map((tenths) => (tenths < 0 ? TINY : tenths / 10));
const timeRange = fc.tuple(time, time).map(([a, b]) => [Math.min(a, b), Math.max(a, b)] as const);
const probability = fc.integer({ min: -9, max: 90 }).map((hundredths) => (hundredths < 0 ? TINY : hundredths / 100));
const node = fc.integer({ min: 0, max: 3 });
const fault = fc
  .record(
    { at: time, kind: fc.constantFrom(...labFaultKinds), node, other: node },
    { requiredKeys: ['at', 'kind', 'node'] },
  )
  .filter((candidate) => candidate.other !== candidate.node);

const position = fc.record({
  steps: fc.nat(),
  end: fc.integer({ min: 0, max: 0xffffffff }).map((digest) => digest.toString(16).padStart(8, '0')),
  made: fc.array(
    fc.oneof(
      fc.record({ after: fc.nat(), index: fc.nat() }),
      fc.record({ after: fc.nat(), repaired: fc.constantFrom('loss', 'duplication') }),
    ),
    { maxLength: 9 },
  ),
});

const labSettings = fc.record(
  {
    protocol: fc.constantFrom('raft', 'quorum-register'),
    broken: fc.constant('noWriteBack'),
    size: fc.integer({ min: 1, max: 9 }),
    options: fc.constantFrom({ r: 2 }, { r: 1, writesBack: false }),
    seed: fc.maxSafeNat(),
    latency: timeRange,
    loss: probability,
    duplication: probability,
    thinkTime: timeRange,
    clients: fc.integer({ min: 0, max: 8 }),
    rounds: fc.integer({ min: 1, max: 99 }),
    clockRates: fc.array(fc.constantFrom(0.5, 1, 2), { minLength: 1, maxLength: 5 }),
    faults: fc.array(fault, { maxLength: 100, size: 'max' }),
    requests: fc.array(fc.array(fc.constantFrom('x', 7, { kind: 'write', value: 'ü & é' }), { maxLength: 3 }), {
      maxLength: 3,
    }),
    names: fc.array(fc.constantFrom('Anna', 'Shop & Co', 'Zürich'), { maxLength: 3 }),
    position,
  },
  { requiredKeys: ['protocol', 'seed'] },
);

test('settings survive a round trip through a link unchanged', async () => {
  await fc.assert(
    fc.property(labSettings, (settings) => {
      expect(parseLabFragment(serialiseLabSettings(settings as LabSettings))).toEqual(settings);
    }),
  );
});

test('a link is readable, and needs no escaping in a URL', () => {
  const link = serialiseLabSettings({
    protocol: 'raft',
    size: 5,
    seed: 7,
    latency: [5, 15],
    faults: [
      { at: 400, kind: 'crash', node: 0 },
      { at: 800.5, kind: 'cut', node: 0, other: 1 },
    ],
    position: {
      steps: 120,
      end: '9f86d081',
      made: [
        { after: 40, index: 3 },
        { after: 95, index: 0 },
      ],
    },
  });
  expect(link).toBe(
    'protocol=raft&size=5&seed=7&latency=5-15&faults=400~crash~0_800.5~cut~0~1&at=120.9f86d081.40~3_95~0',
  );
});

test.each([
  ['', undefined],
  ['#seed=3', undefined],
  ['#protocol=raft', { protocol: 'raft', seed: 1 }],
  ['#protocol=raft&seed=-4&loss=7&latency=9-2&size=2.5', { protocol: 'raft', seed: 1 }],
  ['#protocol=raft&faults=400~explode~0', { protocol: 'raft', seed: 1 }],
  ['#protocol=raft&faults=400~cut~1~1', { protocol: 'raft', seed: 1 }],
  ['#protocol=raft&at=12.zz', { protocol: 'raft', seed: 1, position: { steps: 0, end: '', made: [] } }],
  ['#protocol=raft&at=12.9f86d081.4~', { protocol: 'raft', seed: 1, position: { steps: 0, end: '', made: [] } }],
  ['#protocol=raft&script=[1]&told=[{"at":-1,"move":"x"}]&names={}', { protocol: 'raft', seed: 1 }],
  ['#protocol=raft&options=[1]&clocks=fast', { protocol: 'raft', seed: 1 }],
])('invalid settings in %j are ignored', (fragment, expected) => {
  expect(parseLabFragment(fragment)).toEqual(expected);
});
