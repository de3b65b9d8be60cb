import { expect, test } from 'vitest';
import { failed, ok } from '#base/result.ts';
import type { Run } from '#content/figures/figure.ts';
import { expandRuns, type RunSimulation } from '#authoring/parse/expand-runs.ts';

const run: Run = {
  nodes: [
    { id: 'n0', name: 'A' },
    { id: 'n1', name: 'B' },
  ],
  events: [
    { kind: 'crash', at: 4, node: 'n0', text: 'A crashes.' },
    { kind: 'restart', at: 8, node: 'n0', text: 'A starts again.' },
  ],
};
const runSimulation: RunSimulation = ({ protocol }) =>
  protocol === 'raft' ? ok(run) : failed({ path: 'protocol', reason: `there is no protocol ${protocol}` });
const script = { protocol: 'raft', moves: ['Crash A', 'Restart A'] };

function check(json: unknown, expected: ReturnType<typeof expandRuns>) {
  expect(expandRuns(json, runSimulation)).toEqual(expected);
}

test('a simulation gets its nodes and events beside it, wherever it is in the file', () => {
  check(
    { blocks: [{ id: 'cut', simulation: script, again: { title: 'Again', simulation: script } }] },
    ok({
      blocks: [{ id: 'cut', simulation: script, ...run, again: { title: 'Again', simulation: script, ...run } }],
    }),
  );
});

test('written lanes and events become the nodes and events that earlier releases wrote', () => {
  const lanes = run.nodes.map(({ id, name }) => ({ id, label: name }));
  const link = { from: 'n0', to: 'n1' };
  const label = 'x';
  const until = 9;
  const pairs = [
    [
      { ...link, label, arrives: 2, state: 'lost' },
      { kind: 'message', ...link, label, arrives: 2, isLost: true },
    ],
    [
      { ...link, label, arrives: 2, state: 'waiting' },
      { kind: 'message', ...link, label, arrives: 2, isUnderWay: true },
    ],
    [
      { ...link, until, state: 'cut' },
      { kind: 'cut', until, between: ['n0', 'n1'] },
    ],
    [
      { at: 'n0', label, tone: 'bad' },
      { kind: 'local', node: 'n0', label, tone: 'bad' },
    ],
    [
      { at: 'n0', label, until, hasCrown: true },
      { kind: 'span', node: 'n0', label, until, isInCharge: true },
    ],
    [
      { at: 'n0', state: 'down' },
      { kind: 'crash', node: 'n0' },
    ],
    [
      { at: 'n0', clock: '12:05' },
      { kind: 'clock', node: 'n0', shows: '12:05' },
    ],
  ];
  const events = pairs.map(([written]) => ({ time: 1, text: 'It happens.', ...written }));
  const drawn = pairs.map(([, event]) => ({ at: 1, text: 'It happens.', ...event }));
  check({ run: { lanes, events } }, ok({ run: { nodes: run.nodes, events: drawn } }));
  const reason = expect.stringContaining('Did you mean “lost”?') as string;
  const misspelt = events.with(0, { ...events[0]!, state: 'lots' } as (typeof events)[number]);
  check({ run: { lanes, events: misspelt } }, failed([{ path: 'run.events[0].state', reason }]));
});

test('everything else stays as the author wrote it', () => {
  const written = { id: 'a', list: [1, 'two', null, { run }, { add: { lanes: [], events: [] } }] };
  check(written, ok(written));
});

test('a simulation that cannot be run is reported with its place', () => {
  check(
    { blocks: [{}, { simulation: { ...script, protocol: 'rafts' } }] },
    failed([{ path: 'blocks[1].simulation.protocol', reason: 'there is no protocol rafts' }]),
  );
});

test('a simulation needs either moves or a seed', () => {
  check(
    { simulation: { protocol: 'raft' } },
    failed([{ path: 'simulation', reason: 'a run has either moves or a seed' }]),
  );
});

test('an author may not write the events of a simulation by hand', () => {
  check(
    { simulation: script, events: [] },
    failed([
      { path: 'simulation', reason: 'a simulation adds its lanes and events itself, so do not write them here' },
    ]),
  );
});
