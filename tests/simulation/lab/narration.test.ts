/** The lab says what mattered and why, for every protocol, and draws what the nodes really hold. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { whatIfsFile } from '#content/simulations/what-if.ts';
import { classifyMessage, getNodeSummary } from '#simulation/lab/guides/guide.ts';
import { createLabRun } from '#simulation/lab/lab-run.ts';
import { getNodeCountdown, listInFlightMessages, getLabMoment } from '#simulation/lab/moment.ts';
import { layOutLeaseBars } from '#simulation/lab/pictures/lease-bars.ts';
import { layOutLogGrid } from '#simulation/lab/pictures/log-grid.ts';
import { initialLabSettings, type LabSettings } from '#simulation/lab/lab-settings.ts';
import { advanceRunTo, type StartedRun } from '#simulation/lab/start-run.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { buildDiagramWindow } from '#view/screens/lab/diagram-window.ts';
import { layOutStageMessages, pillSize } from '#view/screens/lab/stage/drawn-messages.ts';
import { getNodeBoundingBoxes, computeNodeAppearances } from '#view/screens/lab/stage/node-appearance.ts';
import { boxesOverlap } from '#view/figures/stage/stage-geometry.ts';
import { loadTestLabConfig } from '#tests/view/screens/lab/open-lab.ts';

const file = new URL('../../../content/distributed-systems/what-ifs.json', import.meta.url);
const { whatIfs } = whatIfsFile.parse(JSON.parse(readFileSync(file, 'utf8')));

async function ran(settings: LabSettings, until: number): Promise<StartedRun> {
  const setUp = await loadTestLabConfig(settings);
  const run = createLabRun(setUp);
  advanceRunTo(run, until);
  return { setUp, run };
}
const answered = (id: string) => {
  const { protocol, system, seed, faults, until } = whatIfs.find((whatIf) => whatIf.id === id)!;
  return ran({ protocol, ...system, seed, told: faults }, until);
};
const told = ({ run }: StartedRun) => run.history().flatMap(({ event }) => event?.text ?? []);
const awayAndBack = (node: number, from: number, until: number): LabSettings => ({
  ...initialLabSettings,
  faults: [
    { at: from, kind: 'cut', node },
    { at: until, kind: 'heal', node },
  ],
});

test.each(Object.keys(protocolCatalog))(
  '%s is told in whole sentences, and its guide names facts that exist',
  async (id) => {
    const runs = await Promise.all(whatIfs.filter(({ protocol }) => protocol === id).map((each) => answered(each.id)));
    const sentences = runs.flatMap(told);
    for (const text of sentences) {
      expect(text).toMatch(/^\S.{8,220}\.$/);
      expect(text).not.toMatch(/undefined|null|NaN|\[object| {2}|\.\.|now has “|[Tt]he the /);
    }
    expect(sentences.filter((text) => /, (so|because) /.test(text))).not.toEqual([]);
    const facts = runs.flatMap(({ setUp, run }) =>
      run
        .history()
        .flatMap(({ world }) => setUp.order.flatMap((node) => getNodeSummary(setUp.config, world, node).facts ?? [])),
    );
    const { guide } = runs[0]!.setUp;
    expect(guide.about).toMatch(/^[A-Z].{30,104}\.$/);
    const filled = new Set(facts.flatMap(({ column }) => column ?? []));
    expect(filled).toEqual(new Set(Object.keys(guide.columns ?? {})));
    const placed = new Set(facts.map(({ column, name }) => `${column} ${name}`));
    expect(Object.entries(guide.columns ?? {}).filter((heading) => !placed.has(heading.join(' ')))).toEqual([]);
  },
);

test('when a server returns with a higher term, the lab says that the leader steps down, and why', async () => {
  const sentences = told(await ran(awayAndBack(2, 600, 3000), 4500));
  expect(
    sentences.filter((text) => /becomes leader|steps down|is cut off|is reconnected/.test(text)).slice(0, 5),
  ).toEqual([
    expect.stringMatching(/^B becomes leader in term 1, because .* voted for it, and 3 of 5 are a majority\.$/),
    expect.stringMatching(/^C is cut off\. B can commit/),
    'C is reconnected.',
    expect.stringMatching(/^B steps down, because it sees C’s higher term: \d+ against its own 1\.$/),
    expect.stringMatching(/^[A-E] becomes leader/),
  ]);
});

test('a leader that learns a higher term from a bystander names the server that began it', async () => {
  const sentences = told(
    await ran({ ...initialLabSettings, faults: [{ at: 900, kind: 'cut', node: 1, other: 2 }] }, 1500),
  );
  expect(sentences.find((text) => text.includes('steps down'))).toMatch(
    /^B steps down, because it sees [ADE]’s higher term 2, from an election that C started\.$/,
  );
});

test('a node that is named by a common noun gets its article, unless the run gives it another name', async () => {
  const shop: LabSettings = { protocol: 'request-response', seed: 1, loss: 0, duplication: 0 };
  expect(told(await ran(shop, 100)).slice(0, 4)).toEqual([
    'The customer pays 20.',
    'The shop charges 20 for try 1, because this payment is new to it.',
    'The shop answers.',
    'The customer stops waiting, because the shop confirms the charge.',
  ]);
  expect(told(await ran({ ...shop, names: ['Stripe', 'Customer'] }, 100))).toContain(
    'The customer stops waiting, because Stripe confirms the charge.',
  );
});

test.each(Object.keys(protocolCatalog))('on a phone, no two nodes or labels of %s cover each other', async (id) => {
  const room = { width: 324, height: 244 };
  const started = await answered(whatIfs.find(({ protocol }) => protocol === id)!.id);
  for (const [index, { event }] of started.run.history().entries()) {
    if (event === null) continue;
    const moment = getLabMoment(started, index);
    const looks = computeNodeAppearances(moment, room);
    const pills = layOutStageMessages(moment, looks, room, true).flatMap(({ at, label }) =>
      label === null ? [] : [[at, pillSize(label)] as const],
    );
    const boxes = [...looks.flatMap(getNodeBoundingBoxes), ...pills];
    const covered = boxes.filter((box, place) => boxes.slice(0, place).some((other) => boxesOverlap(box, other)));
    expect(covered, event.text).toEqual([]);
  }
});

test('the entry of a leader that was cut off is told and shown as overwritten, however long the logs have grown', async () => {
  const cuts = (at: number, kind: 'cut' | 'heal') => [0, 2, 3, 4].map((other) => ({ at, kind, node: 1, other }));
  const started = await ran({ ...initialLabSettings, faults: [...cuts(900, 'cut'), ...cuts(4000, 'heal')] }, 4400);
  const overwrite = told(started).find((text) => text.includes('overwrites'));
  const { columns, rows } = layOutLogGrid(getLabMoment(started, null), 7);
  expect(rows.map(({ overwritten }) => overwritten.size)).toEqual([0, 1, 0, 0, 0]);
  const [index, cell] = [...rows[1]!.overwritten][0]!;
  expect(cell.tag).toBe('1');
  expect(overwrite).toContain(` ${cell.text}`);
  expect(columns).toHaveLength(7);
  expect(columns).toEqual(expect.arrayContaining([index, null, rows[0]!.cells.length]));
});

test('a ring runs down to the moment at which its timer fires, and a message moves on until it arrives', async () => {
  const setUp = await loadTestLabConfig(initialLabSettings);
  const started = { setUp, run: createLabRun(setUp) };
  const lefts = [0, 1, 2, 3, 4].map((node) => getNodeCountdown(getLabMoment(started, null), node)!.left);
  advanceRunTo(started.run, 100);
  expect(getNodeCountdown(getLabMoment(started, null), 0)).toMatchObject({
    name: 'election timer',
    left: lefts[0]! - 100,
  });
  started.run.advanceToEvent(300, () => true);
  expect(started.run.now()).toBe(Math.min(...lefts));
  const ways = () =>
    listInFlightMessages(getLabMoment(started, null)).flatMap(({ packet, progress }) =>
      packet.from === 1 ? progress : [],
    );
  expect(ways()).toEqual([0, 0, 0, 0]);
  advanceRunTo(started.run, started.run.now() + 4);
  for (const way of ways()) expect(way).toBeGreaterThan(0.25);
});

test('a holder that is paused beyond its lease has a bar at the same time as its successor', async () => {
  const { rows, now } = layOutLeaseBars(getLabMoment(await answered('zookeeper-pause'), null));
  const current = rows.map(({ bars }) => bars.filter(({ until }) => until === now).map(({ kind }) => kind));
  expect(current.filter((kinds) => kinds.includes('inCharge')).map((kinds) => kinds.join())).toEqual([
    'inCharge,stopped',
    'inCharge',
  ]);
});

test.each(['raft', 'primary-backup'])('the diagram of %s has no heartbeats and no whole logs', async (protocol) => {
  const started = await ran(
    { protocol, seed: 1, rounds: 50, loss: 0, duplication: 0 },
    protocol === 'raft' ? 2500 : 400,
  );
  const { setUp, run } = started;
  run.advanceToEvent(3000, () => true);
  expect(
    run
      .history()
      .some(({ move, world }) => 'packet' in move && classifyMessage(setUp, world, move.packet) === 'routine'),
  ).toBe(true);
  const labels = buildDiagramWindow(getLabMoment(started, null)).run.events.flatMap((event) =>
    'label' in event ? event.label : [],
  );
  expect(labels).toContainEqual(expect.stringMatching(/^stores x\d+/));
  expect(labels.filter((label) => label === 'heartbeat' || label.length > 32)).toEqual([]);
});
