/** For every protocol, the lab has to narrate key events with their causes, and draw the nodes' real state. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { whatIfsFile } from '#content/simulations/what-if.ts';
import { classifyMessage, getNodeSummary } from '#optional/lab/rules/guides/guide.ts';
import { createLabRun } from '#optional/lab/rules/lab-run.ts';
import { getNodeCountdown, listInFlightMessages, getLabMoment } from '#optional/lab/rules/moment.ts';
import { layOutLeaseBars } from '#optional/lab/rules/pictures/lease-bars.ts';
import { layOutLogGrid } from '#optional/lab/rules/pictures/log-grid.ts';
import { initialLabSettings, type LabSettings } from '#optional/lab/rules/lab-settings.ts';
import { advanceRunTo, type StartedRun } from '#optional/lab/rules/start-run.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { buildDiagramWindow } from '#optional/lab/screens/diagram-window.ts';
import { layOutStageMessages, estimateMessagePillSize } from '#optional/lab/screens/stage/drawn-messages.ts';
import { getNodeBoundingBoxes, computeNodeAppearances } from '#optional/lab/screens/stage/node-appearance.ts';
import { boxesOverlap } from '#view/figures/board/stage-geometry.ts';
import { loadTestLabConfig } from '#tests/optional/lab/screens/open-lab.ts';

const whatIfsUrl = new URL('../../../../content/distributed-systems/what-ifs.json', import.meta.url);
const { whatIfs } = whatIfsFile.parse(JSON.parse(readFileSync(whatIfsUrl, 'utf8')));

async function runUntil(settings: LabSettings, until: number): Promise<StartedRun> {
  const labConfig = await loadTestLabConfig(settings);
  const run = createLabRun(labConfig);
  advanceRunTo(run, until);
  return { setUp: labConfig, run };
}
const runWhatIf = (id: string) => {
  const { protocol, system, seed, faults, until } = whatIfs.find((whatIf) => whatIf.id === id)!;
  return runUntil({ protocol, ...system, seed, told: faults }, until);
};
const listNarration = ({ run }: StartedRun) => run.history().flatMap(({ event }) => event?.text ?? []);
const withTemporaryCut = (node: number, from: number, until: number): LabSettings => ({
  ...initialLabSettings,
  faults: [
    { at: from, kind: 'cut', node },
    { at: until, kind: 'heal', node },
  ],
});

test.each(Object.keys(protocolCatalog))(
  '%s is narrated in full sentences, and its guide only names facts that exist',
  async (id) => {
    const runs = await Promise.all(
      whatIfs.filter(({ protocol }) => protocol === id).map((whatIf) => runWhatIf(whatIf.id)),
    );
    const sentences = runs.flatMap(listNarration);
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
    const usedColumns = new Set(facts.flatMap(({ column }) => column ?? []));
    expect(usedColumns).toEqual(new Set(Object.keys(guide.columns ?? {})));
    const columnFactPairs = new Set(facts.map(({ column, name }) => `${column} ${name}`));
    expect(Object.entries(guide.columns ?? {}).filter((heading) => !columnFactPairs.has(heading.join(' ')))).toEqual(
      [],
    );
  },
);

test('when a server returns with a higher term, the lab says that the leader steps down, and why', async () => {
  const sentences = listNarration(await runUntil(withTemporaryCut(2, 600, 3000), 4500));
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

test('when a leader learns of a higher term from a third server, the lab names the server that started the election', async () => {
  const sentences = listNarration(
    await runUntil({ ...initialLabSettings, faults: [{ at: 900, kind: 'cut', node: 1, other: 2 }] }, 1500),
  );
  expect(sentences.find((text) => text.includes('steps down'))).toMatch(
    /^B steps down, because it sees [ADE]’s higher term 2, from an election that C started\.$/,
  );
});

test('a node named with a common noun gets an article, unless the run renames it', async () => {
  const shopSettings: LabSettings = { protocol: 'request-response', seed: 1, loss: 0, duplication: 0 };
  expect(listNarration(await runUntil(shopSettings, 100)).slice(0, 4)).toEqual([
    'The customer pays 20.',
    'The shop charges 20 for try 1, because this payment is new to it.',
    'The shop answers.',
    'The customer stops waiting, because the shop confirms the charge.',
  ]);
  expect(listNarration(await runUntil({ ...shopSettings, names: ['Stripe', 'Customer'] }, 100))).toContain(
    'The customer stops waiting, because Stripe confirms the charge.',
  );
});

test.each(Object.keys(protocolCatalog))('on a phone, no two nodes or labels of %s overlap', async (id) => {
  const stageSize = { width: 324, height: 244 };
  const startedRun = await runWhatIf(whatIfs.find(({ protocol }) => protocol === id)!.id);
  for (const [index, { event }] of startedRun.run.history().entries()) {
    if (event === null) continue;
    const moment = getLabMoment(startedRun, index);
    const appearances = computeNodeAppearances(moment, stageSize);
    const pills = layOutStageMessages(moment, appearances, stageSize, true).flatMap(({ at, label }) =>
      label === null ? [] : [[at, estimateMessagePillSize(label)] as const],
    );
    const boxes = [...appearances.flatMap(getNodeBoundingBoxes), ...pills];
    const overlappingBoxes = boxes.filter((box, boxIndex) =>
      boxes.slice(0, boxIndex).some((otherBox) => boxesOverlap(box, otherBox)),
    );
    expect(overlappingBoxes, event.text).toEqual([]);
  }
});

test('a cut-off leader’s entry is narrated and drawn as overwritten, however long the logs have grown', async () => {
  const buildLinkFaults = (at: number, kind: 'cut' | 'heal') =>
    [0, 2, 3, 4].map((other) => ({ at, kind, node: 1, other }));
  const startedRun = await runUntil(
    { ...initialLabSettings, faults: [...buildLinkFaults(900, 'cut'), ...buildLinkFaults(4000, 'heal')] },
    4400,
  );
  const overwriteSentence = listNarration(startedRun).find((text) => text.includes('overwrites'));
  // The grid is limited to seven columns.
  const { columns, rows } = layOutLogGrid(getLabMoment(startedRun, null), 7);
  // Only B, the old leader, has an overwritten entry.
  expect(rows.map(({ overwritten }) => overwritten.size)).toEqual([0, 1, 0, 0, 0]);
  const [index, cell] = [...rows[1]!.overwritten][0]!;
  expect(cell.tag).toBe('1');
  expect(overwriteSentence).toContain(` ${cell.text}`);
  expect(columns).toHaveLength(7);
  expect(columns).toEqual(expect.arrayContaining([index, null, rows[0]!.cells.length]));
});

test('a countdown ring runs down until its timer fires, and a message advances until it arrives', async () => {
  const labConfig = await loadTestLabConfig(initialLabSettings);
  const startedRun = { setUp: labConfig, run: createLabRun(labConfig) };
  const timesLeft = [0, 1, 2, 3, 4].map((node) => getNodeCountdown(getLabMoment(startedRun, null), node)!.left);
  advanceRunTo(startedRun.run, 100);
  expect(getNodeCountdown(getLabMoment(startedRun, null), 0)).toMatchObject({
    name: 'election timer',
    left: timesLeft[0]! - 100,
  });
  startedRun.run.advanceToEvent(300, () => true);
  expect(startedRun.run.now()).toBe(Math.min(...timesLeft));
  const listMessageProgress = () =>
    listInFlightMessages(getLabMoment(startedRun, null)).flatMap(({ packet, progress }) =>
      packet.from === 1 ? progress : [],
    );
  expect(listMessageProgress()).toEqual([0, 0, 0, 0]);
  advanceRunTo(startedRun.run, startedRun.run.now() + 4);
  for (const progress of listMessageProgress()) expect(progress).toBeGreaterThan(0.25);
});

test('a holder that is paused beyond its lease has a bar that overlaps its successor’s', async () => {
  const { rows, now } = layOutLeaseBars(getLabMoment(await runWhatIf('zookeeper-pause'), null));
  const currentBarKinds = rows.map(({ bars }) => bars.filter(({ until }) => until === now).map(({ kind }) => kind));
  expect(currentBarKinds.filter((kinds) => kinds.includes('inCharge')).map((kinds) => kinds.join())).toEqual([
    'inCharge,stopped',
    'inCharge',
  ]);
});

test.each(['raft', 'primary-backup'])('the diagram of %s omits heartbeats and full logs', async (protocol) => {
  const startedRun = await runUntil(
    { protocol, seed: 1, rounds: 50, loss: 0, duplication: 0 },
    protocol === 'raft' ? 2500 : 400,
  );
  const { setUp, run } = startedRun;
  run.advanceToEvent(3000, () => true);
  expect(
    run
      .history()
      .some(({ move, world }) => 'packet' in move && classifyMessage(setUp, world, move.packet) === 'routine'),
  ).toBe(true);
  const labels = buildDiagramWindow(getLabMoment(startedRun, null)).run.events.flatMap((event) =>
    'label' in event ? event.label : [],
  );
  expect(labels).toContainEqual(expect.stringMatching(/^stores x\d+/));
  expect(labels.filter((label) => label === 'heartbeat' || label.length > 32)).toEqual([]);
});
