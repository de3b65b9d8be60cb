/** These tests use the lab's comparison to answer questions that engineers have asked. */
import { expect, test } from 'vitest';
import { listLabChanges } from '#optional/lab/rules/comparison/lab-changes.ts';
import { toComparisonSettings } from '#optional/lab/rules/comparison/comparison-link.ts';
import { listComparisonCaveats, summariseComparison } from '#optional/lab/rules/comparison/comparison-text.ts';
import { findNodesInCharge } from '#optional/lab/rules/comparison/lanes.ts';
import { captureOriginalRun } from '#optional/lab/rules/comparison/original-run.ts';
import { getFirstFaultMark, type LabTimeline } from '#optional/lab/rules/comparison/timeline.ts';
import { toHealMoves } from '#optional/lab/rules/cut-links.ts';
import { buildPartitionMoves } from '#optional/lab/rules/lab-moves.ts';
import { RUN_HISTORY_SIZE } from '#optional/lab/rules/lab-run.ts';
import { serialiseLabSettings } from '#optional/lab/rules/settings-params.ts';
import { getDefaultLabSettings, initialLabSettings, healthyNetwork } from '#optional/lab/rules/lab-settings.ts';
import { advanceRunTo } from '#optional/lab/rules/start-run.ts';
import type { LabModel } from '#optional/lab/screens/lab-model.ts';
import { getLabNarration } from '#optional/lab/screens/narration.tsx';
import { parseLabFragment } from '#optional/lab/screens/settings-link.ts';
import {
  openLabModel,
  openOnOtherDevice,
  serialiseRunPosition,
  getRunProgress,
} from '#tests/optional/lab/screens/open-lab.ts';
import { rerunWithChange, findComparedTotal } from './rerun.ts';

/** Cuts the named nodes off from all the others. */
function partition(model: LabModel, ...sideNames: readonly string[]): void {
  const { setUp, run } = getRunProgress(model);
  model.applyAction({
    moves: buildPartitionMoves(
      setUp,
      run.world(),
      sideNames.map((name) => setUp.names.indexOf(name)),
    ),
  });
}

/**
 * Opens a run of five servers led by B, in which the named server is cut off at 900 ms. The run has then been advanced
 * to 2,000 ms.
 */
async function openWithCutOffServer(name: string): Promise<LabModel> {
  const model = await openLabModel({ ...initialLabSettings, time: 900 });
  partition(model, name);
  advanceRunTo(getRunProgress(model).run, 2000);
  return model;
}

/** Opens a run in which follower D was cut off at 900 ms, and has just been reconnected at 2,000 ms. */
async function openWithReturningFollower(): Promise<LabModel> {
  const model = await openWithCutOffServer('D');
  model.applyAction({ moves: toHealMoves(getRunProgress(model).run.world().cuts) });
  return model;
}

/** Opens a run of four servers in two data centres, which are cut off from each other after the first commit. */
async function openWithEvenSplit(): Promise<LabModel> {
  const model = await openLabModel({ ...initialLabSettings, size: 4 });
  while (
    !getRunProgress(model)
      .run.world()
      .history.some(({ kind }) => kind === 'returned')
  ) {
    model.step();
  }
  partition(model, 'Client', 'A', 'B');
  return model;
}

/** Returns the description of each lane's last segment. */
const listFinalClauses = ({ lanes }: LabTimeline): readonly string[] =>
  lanes.map(({ segments }) => segments.at(-1)?.clause ?? '');
/** Matches a displayed total that doesn't start with 0. */
const NON_ZERO = expect.stringMatching(/^[1-9]/);
const UNABLE_TO_COMMIT = 'Unable to commit a write';

test('with Pre-Vote, a follower that returns does not depose the leader', async () => {
  const comparison = rerunWithChange(await openWithReturningFollower(), 'Turn on Pre-Vote');
  expect(findComparedTotal(comparison, 'Leaders that stepped down')).toEqual(['1', '0']);
  expect(findComparedTotal(comparison, UNABLE_TO_COMMIT)).toEqual([expect.stringMatching(/^[1-9]\d+ ms$/), '0 ms']);
  const { sentence, cause } = summariseComparison(comparison);
  expect(sentence).toMatch(/unable to commit.*from \d+ ms to 0 ms\.$/);
  expect(cause).toMatch(
    /^At 2,0\d\d ms the runs diverge for \d+ ms\. In your run, the cluster can’t commit\. In the changed run, the cluster can commit\./,
  );
  expect(listComparisonCaveats(comparison)).toEqual([]);
});

test('the first election doesn’t count towards the outage that an early fault causes', async () => {
  const model = await openLabModel({ ...initialLabSettings, time: 250 });
  partition(model, 'D');
  advanceRunTo(getRunProgress(model).run, 2000);
  model.applyAction({ moves: toHealMoves(getRunProgress(model).run.world().cuts) });
  const comparison = rerunWithChange(model, 'Turn on Pre-Vote');
  expect(comparison.span[0]).toBe(0);
  expect(findComparedTotal(comparison, UNABLE_TO_COMMIT)).toEqual([NON_ZERO, '0 ms']);
});

test('customers who give up sooner don’t count as faster responses', async () => {
  const model = await openLabModel(getDefaultLabSettings('busy-server'));
  model.nextEvent();
  const comparison = rerunWithChange(model, 'Seconds that a customer waits: 4 instead of 7');
  expect(summariseComparison(comparison).sentence).toMatch(/^The number of successful requests falls from 4 to 0\./);
  expect(findComparedTotal(comparison, 'Rejected or timed out')).toEqual(['2', '6']);
  expect(findComparedTotal(comparison, 'Slowest success')).toEqual([undefined, undefined]);
});

test('CheckQuorum does not keep a returning follower from deposing the leader, and the headline says why', async () => {
  expect(
    summariseComparison(rerunWithChange(await openWithReturningFollower(), 'Turn on CheckQuorum')).sentence,
  ).toMatch(
    /^The result is (about )?the same: the time spent unable to commit a write is .* You need Pre-Vote to stop/,
  );
});

test('on a slow network, the headline for a longer timeout reports the time spent unable to commit', async () => {
  const model = await openLabModel({ ...initialLabSettings, latency: [100, 100] });
  const comparison = rerunWithChange(model, 'Longest election timeout: 600 ms instead of 300 ms');
  const [originalTotal, changedTotal] = findComparedTotal(comparison, UNABLE_TO_COMMIT);
  expect(summariseComparison(comparison).sentence).toContain(`falls from ${originalTotal} to ${changedTotal}`);
});

test('if the follower behind a cut link has the full log, Pre-Vote only keeps the leader together with CheckQuorum', async () => {
  // The client has finished, so no log falls behind.
  const model = await openLabModel({ ...initialLabSettings, size: 3, rounds: 1, time: 900 });
  model.applyAction({ moves: [{ kind: 'cut', between: [1, 2] }] });
  const countStepDowns = (name: string) => findComparedTotal(rerunWithChange(model, name), 'Leaders that stepped down');
  expect(countStepDowns('Turn on Pre-Vote')).toEqual([NON_ZERO, NON_ZERO]);
  expect(countStepDowns('Turn on Pre-Vote and CheckQuorum')).toEqual([NON_ZERO, '0']);
});

test('six servers do not survive an even split, but five do if the new server is on the client’s side', async () => {
  const model = await openWithEvenSplit();
  const sixServers = rerunWithChange(model, 'Servers: 6 instead of 4', 'A', 'C');
  expect(listFinalClauses(sixServers.changed)).toEqual(['the cluster can’t commit']);
  expect(findComparedTotal(sixServers, 'Successful requests')).toEqual(['1', '1']);
  expect(listComparisonCaveats(sixServers)).toEqual([
    'E is on the same side as the client, A and B.',
    'F is on the same side as C and D.',
  ]);
  expect(listFinalClauses(rerunWithChange(model, 'Servers: 5 instead of 4', 'A').changed)).toEqual([
    'the cluster can commit',
  ]);
  expect(listFinalClauses(rerunWithChange(model, 'Servers: 5 instead of 4', 'C').changed)).toEqual([
    'no client can reach the majority’s leader',
  ]);
});

test('a cluster without a majority cannot commit, whether or not its leader steps down', async () => {
  const comparison = rerunWithChange(await openWithEvenSplit(), 'Turn on CheckQuorum');
  const [originalTotal, changedTotal] = findComparedTotal(comparison, UNABLE_TO_COMMIT);
  expect(findComparedTotal(comparison, 'Leaders that stepped down')).toEqual(['0', '1']);
  expect(originalTotal).toMatch(/^1,\d{3} ms$/);
  expect(changedTotal).toBe(originalTotal);
  expect(summariseComparison(comparison).sentence).toMatch(new RegExp(`${originalTotal} in both runs.*CheckQuorum`));
});

test('a failed quorum write stays on the same replicas without write-back', async () => {
  const model = await openLabModel({
    protocol: 'quorum-register',
    size: 5,
    options: { r: 3, w: 3 },
    seed: 1,
    ...healthyNetwork,
  });
  for (let taps = 0; taps < 5; taps++) model.nextEvent();
  partition(model, 'Client 1');
  const { own, changed } = rerunWithChange(model, 'Turn off “A read writes its value back before it returns”');
  const listWritesBeforeFault = ({ lanes }: LabTimeline) =>
    lanes.flatMap(({ name, segments }) =>
      segments.flatMap(({ at, label }) => (label === 'x' && at <= getFirstFaultMark(own).at ? [[name, at]] : [])),
    );
  expect(listWritesBeforeFault(own).map(([name]) => name)).toEqual(['B', 'D']);
  expect(listWritesBeforeFault(changed)).toEqual(listWritesBeforeFault(own));
  expect(listFinalClauses(changed)).toEqual(expect.arrayContaining(['B holds x', 'D holds x']));
});

test('after the leader crashes, the same server times out first with and without Pre-Vote', async () => {
  let sameWinnerCount = 0;
  for (let seed = 1; seed <= 10; seed++) {
    const model = await openLabModel({ ...initialLabSettings, size: 3, rounds: 1, seed, time: 900 });
    const { setUp, run } = getRunProgress(model);
    model.applyAction({ moves: findNodesInCharge(setUp, run.world()).map((node) => ({ kind: 'crash', node })) });
    const { own, changed } = rerunWithChange(model, 'Turn on Pre-Vote');
    if (own.takeovers.at(-1)?.name === changed.takeovers.at(-1)?.name) sameWinnerCount++;
  }
  // By chance alone, about five of the ten would match. Two timers that nearly tie can still elect different leaders.
  expect(sameWinnerCount).toBeGreaterThanOrEqual(9);
});

test('a message that the learner has dropped is also dropped if the changed run sends it later', async () => {
  const model = await openLabModel({ ...initialLabSettings, size: 3 });
  model.step();
  const [packet] = getRunProgress(model).run.world().network;
  model.applyAction({ moves: [{ kind: 'drop', packet: packet! }] });
  const comparison = rerunWithChange(model, 'Turn on Pre-Vote');
  model.watchComparedRun(comparison, 'changed', { at: 0, steps: 20 });
  const droppedPackets = getRunProgress(model)
    .run.history()
    .flatMap(({ move }) => (move.kind === 'drop' ? [move.packet] : []));
  expect(droppedPackets).toEqual([packet]);
  expect(comparison.missedMoveCount).toBe(0);
});

test('in a larger cluster, the fault still hits the leader, and cuts it off from the new servers too', async () => {
  const model = await openWithCutOffServer('B');
  const comparison = rerunWithChange(model, 'Servers: 7 instead of 5', 'A', 'A');
  model.watchComparedRun(comparison, 'changed', getFirstFaultMark(comparison.changed));
  const { setUp, run } = getRunProgress(model);
  expect(findNodesInCharge(setUp, run.world())).toEqual([1]);
  // B is cut off from the six other servers and the client.
  expect(run.world().cuts).toHaveLength(7);
});

test('a smaller cluster is only offered if it still has every node that a fault targets', async () => {
  const listOfferedSizes = async (name: string) =>
    listLabChanges(captureOriginalRun(getRunProgress(await openWithCutOffServer(name)))).flatMap(
      ({ settingsOverride }) => settingsOverride.size ?? [],
    );
  expect(await listOfferedSizes('B')).toEqual([3, 4, 6, 7]);
  expect(await listOfferedSizes('D')).toEqual([4, 6, 7]);
});

test('the comparison warns if a fault happens before the changed run has elected its leader', async () => {
  const model = await openLabModel(initialLabSettings);
  const { setUp, run } = getRunProgress(model);
  while (run.countEvents('takesCharge') === 0) run.step();
  model.applyAction({ moves: findNodesInCharge(setUp, run.world()).map((node) => ({ kind: 'crash', node })) });
  const comparison = rerunWithChange(model, 'Shortest election timeout: 300 ms instead of 150 ms');
  expect(summariseComparison(comparison).sentence).toMatch(/^This comparison isn’t fair/);
  expect(listComparisonCaveats(comparison)).toEqual([
    'The first fault hits nodes in different roles, because B is in charge in your run at that time, and nobody is in the changed run.',
  ]);
});

test('a link contains the original run and the change, and opens the same comparison', async () => {
  const comparison = rerunWithChange(
    await openOnOtherDevice(await openWithEvenSplit()),
    'Servers: 6 instead of 4',
    'A',
    'C',
  );
  const link = serialiseLabSettings(toComparisonSettings(comparison));
  expect(link).toMatch(/&size=4&.*&change=size~6&joins=0-2$/);
  const linkedModel = await openLabModel(parseLabFragment(link)!);
  expect(linkedModel.isComparisonLinked.value).toBe(true);
  const { own, changed, span } = comparison;
  expect(linkedModel.comparison.value).toMatchObject({ own, changed, span });
});

test.each([
  'change=nothing',
  'change=size~6',
  'change=size~6&joins=0-77',
  'change=size~6&joins=a-b',
  'change=size~9&joins=0',
])('a link with %s opens the run without the change, and says so', async (change) => {
  const model = await openLabModel(parseLabFragment(`protocol=raft&size=4&seed=1&${change}`)!);
  expect(model.error.value).toContain('can’t be applied');
  expect(model.comparison.value).toBeNull();
  // The link's four servers, plus the client.
  expect(getRunProgress(model).setUp.names).toHaveLength(5);
});

test('a link to a moment in the changed run opens it, even after the learner has continued that run', async () => {
  const model = await openWithReturningFollower();
  const comparison = rerunWithChange(model, 'Turn on Pre-Vote');
  model.watchComparedRun(comparison, 'changed', getFirstFaultMark(comparison.changed));
  model.applyAction({ moves: [{ kind: 'crash', node: 0 }] });
  advanceRunTo(getRunProgress(model).run, 2500);
  const linkedModel = await openOnOtherDevice(model);
  expect(linkedModel.error.value).toBeNull();
  expect(getRunProgress(linkedModel).run.world().cuts).toEqual([]);
  expect(serialiseRunPosition(getRunProgress(linkedModel).run)).toBe(serialiseRunPosition(getRunProgress(model).run));
});

test('opening an early moment of the learner’s own run keeps their later moves', async () => {
  const model = await openWithReturningFollower();
  const originalPosition = serialiseRunPosition(getRunProgress(model).run);
  const comparison = rerunWithChange(model, 'Turn on Pre-Vote');
  model.watchComparedRun(comparison, 'changed', getFirstFaultMark(comparison.changed));
  model.watchComparedRun(comparison, 'own', getFirstFaultMark(comparison.own));
  expect(getLabNarration(model)).toMatch(/^D is cut off\./);
  expect(serialiseRunPosition(getRunProgress(model).run)).toBe(originalPosition);
});

test('a moment that has dropped out of a long run’s history can still be opened', async () => {
  const model = await openWithCutOffServer('D');
  while (getRunProgress(model).run.moveCount() <= 2 * RUN_HISTORY_SIZE) getRunProgress(model).run.step();
  const comparison = rerunWithChange(model, 'Turn on CheckQuorum');
  model.watchComparedRun(comparison, 'own', getFirstFaultMark(comparison.own));
  expect(getLabNarration(model)).toMatch(/^D is cut off\./);
});
