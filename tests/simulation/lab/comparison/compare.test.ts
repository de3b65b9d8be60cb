/** Questions that engineers have asked, put to the lab's comparison. */
import { expect, test } from 'vitest';
import { changesOf } from '#simulation/lab/comparison/lab-changes.ts';
import { comparisonSettings } from '#simulation/lab/comparison/comparison-link.ts';
import { caveatsOf, findingOf } from '#simulation/lab/comparison/comparison-text.ts';
import { inCharge } from '#simulation/lab/comparison/lanes.ts';
import { originalOf } from '#simulation/lab/comparison/original-run.ts';
import { firstFaultOf, type Timeline } from '#simulation/lab/comparison/timeline.ts';
import { healing } from '#simulation/lab/cut-links.ts';
import { splitting } from '#simulation/lab/lab-moves.ts';
import { KEPT } from '#simulation/lab/lab-run.ts';
import { linkText } from '#simulation/lab/settings-params.ts';
import { defaultSettings, firstSettings, healthyNetwork } from '#simulation/lab/lab-settings.ts';
import { takeTo } from '#simulation/lab/start-run.ts';
import type { LabModel } from '#view/screens/lab/lab-model.ts';
import { narrationOf } from '#view/screens/lab/narration.tsx';
import { settingsIn } from '#view/screens/lab/settings-link.ts';
import { modelOf, openedElsewhere, positionOf, progressOf } from '#tests/view/screens/lab/open-lab.ts';
import { again, total } from './rerun.ts';

function split(model: LabModel, ...side: readonly string[]): void {
  const { setUp, run } = progressOf(model);
  model.act({
    moves: splitting(
      setUp,
      run.world(),
      side.map((name) => setUp.names.indexOf(name)),
    ),
  });
}

/** Five servers with the leader B, of which the reader has cut one off for a while. */
async function withCutOff(name: string): Promise<LabModel> {
  const model = await modelOf({ ...firstSettings, time: 900 });
  split(model, name);
  takeTo(progressOf(model).run, 2000);
  return model;
}

async function withReturningFollower(): Promise<LabModel> {
  const model = await withCutOff('D');
  model.act({ moves: healing(progressOf(model).run.world().cuts) });
  return model;
}

/** Four servers in two data centres, which lose each other after the first commit. */
async function withEvenSplit(): Promise<LabModel> {
  const model = await modelOf({ ...firstSettings, size: 4 });
  while (
    !progressOf(model)
      .run.world()
      .history.some(({ kind }) => kind === 'returned')
  ) {
    model.step();
  }
  split(model, 'Client', 'A', 'B');
  return model;
}

const endsOf = ({ lanes }: Timeline): readonly string[] => lanes.map(({ stretches }) => stretches.at(-1)?.clause ?? '');
const SOME = expect.stringMatching(/^[1-9]/);
const UNABLE = 'Unable to commit a write';

test('with Pre-Vote, a follower that returns does not depose the leader', async () => {
  const comparison = again(await withReturningFollower(), 'Turn on Pre-Vote');
  expect(total(comparison, 'Leaders that stepped down')).toEqual(['1', '0']);
  expect(total(comparison, UNABLE)).toEqual([expect.stringMatching(/^[1-9]\d+ ms$/), '0 ms']);
  const { sentence, cause } = findingOf(comparison);
  expect(sentence).toMatch(/^The time spent unable to commit a write falls from \d+ ms to 0 ms\.$/);
  expect(cause).toMatch(
    /^At 2,0\d\d ms the runs diverge for \d+ ms\. In your run, the cluster can’t commit\. In the changed run, the cluster can commit\./,
  );
  expect(caveatsOf(comparison)).toEqual([]);
});

test('the first election doesn’t count towards the outage that an early fault causes', async () => {
  const model = await modelOf({ ...firstSettings, time: 250 });
  split(model, 'D');
  takeTo(progressOf(model).run, 2000);
  model.act({ moves: healing(progressOf(model).run.world().cuts) });
  const comparison = again(model, 'Turn on Pre-Vote');
  expect(comparison.span[0]).toBe(0);
  expect(total(comparison, UNABLE)).toEqual([SOME, '0 ms']);
});

test('customers who give up sooner don’t count as faster responses', async () => {
  const model = await modelOf(defaultSettings('busy-server'));
  model.nextEvent();
  const comparison = again(model, 'Seconds that a customer waits: 4 instead of 7');
  expect(findingOf(comparison).sentence).toMatch(/^The number of successful requests falls from 4 to 0\./);
  expect(total(comparison, 'Rejected or timed out')).toEqual(['2', '6']);
  expect(total(comparison, 'Slowest success')).toEqual([undefined, undefined]);
});

test('CheckQuorum does not keep a returning follower from deposing the leader, and the headline says why', async () => {
  expect(findingOf(again(await withReturningFollower(), 'Turn on CheckQuorum')).sentence).toMatch(
    /^The result is (about )?the same: the time spent unable to commit a write is .* You need Pre-Vote to stop/,
  );
});

test('on a slow network, the headline of a longer timeout is the time without commits', async () => {
  const model = await modelOf({ ...firstSettings, latency: [100, 100] });
  const comparison = again(model, 'Longest election timeout: 600 ms instead of 300 ms');
  const [own, changed] = total(comparison, UNABLE);
  expect(findingOf(comparison).sentence).toBe(
    `The time spent unable to commit a write falls from ${own} to ${changed}.`,
  );
});

test('if the follower behind a broken link has the whole log, Pre-Vote keeps the leader only with CheckQuorum', async () => {
  // The client has finished, so no log falls behind.
  const model = await modelOf({ ...firstSettings, size: 3, rounds: 1, time: 900 });
  model.act({ moves: [{ kind: 'cut', between: [1, 2] }] });
  const fallen = (name: string) => total(again(model, name), 'Leaders that stepped down');
  expect(fallen('Turn on Pre-Vote')).toEqual([SOME, SOME]);
  expect(fallen('Turn on Pre-Vote and CheckQuorum')).toEqual([SOME, '0']);
});

test('six servers do not survive an even split, and five do if the new one joins the client', async () => {
  const model = await withEvenSplit();
  const six = again(model, 'Servers: 6 instead of 4', 'A', 'C');
  expect(endsOf(six.changed)).toEqual(['the cluster can’t commit']);
  expect(total(six, 'Successful requests')).toEqual(['1', '1']);
  expect(caveatsOf(six)).toEqual([
    'E is on the same side as the client, A and B.',
    'F is on the same side as C and D.',
  ]);
  expect(endsOf(again(model, 'Servers: 5 instead of 4', 'A').changed)).toEqual(['the cluster can commit']);
  expect(endsOf(again(model, 'Servers: 5 instead of 4', 'C').changed)).toEqual([
    'no client can reach the majority’s leader',
  ]);
});

test('a cluster without a majority cannot commit, whether or not its leader steps down', async () => {
  const comparison = again(await withEvenSplit(), 'Turn on CheckQuorum');
  const [own, changed] = total(comparison, UNABLE);
  expect(total(comparison, 'Leaders that stepped down')).toEqual(['0', '1']);
  expect(own).toMatch(/^1,\d{3} ms$/);
  expect(changed).toBe(own);
  expect(findingOf(comparison).sentence).toContain(
    `is ${own} in both runs. CheckQuorum only removes a leader that can’t commit anyway`,
  );
});

test('a failed quorum write stays on the same replicas without write-back', async () => {
  const model = await modelOf({
    protocol: 'quorum-register',
    size: 5,
    options: { r: 3, w: 3 },
    seed: 1,
    ...healthyNetwork,
  });
  for (let taps = 0; taps < 5; taps++) model.nextEvent();
  split(model, 'Client 1');
  const { own, changed } = again(model, 'Turn off “A read writes its value back before it returns”');
  const written = ({ lanes }: Timeline) =>
    lanes.flatMap(({ name, stretches }) =>
      stretches.flatMap(({ at, label }) => (label === 'x' && at <= firstFaultOf(own).at ? [[name, at]] : [])),
    );
  expect(written(own).map(([name]) => name)).toEqual(['B', 'D']);
  expect(written(changed)).toEqual(written(own));
  expect(endsOf(changed)).toEqual(expect.arrayContaining(['B holds x', 'D holds x']));
});

test('after the crash of the leader, the same server is the first to time out with Pre-Vote too', async () => {
  let same = 0;
  for (let seed = 1; seed <= 10; seed++) {
    const model = await modelOf({ ...firstSettings, size: 3, rounds: 1, seed, time: 900 });
    const { setUp, run } = progressOf(model);
    model.act({ moves: inCharge(setUp, run.world()).map((node) => ({ kind: 'crash', node })) });
    const { own, changed } = again(model, 'Turn on Pre-Vote');
    if (own.crowns.at(-1)?.name === changed.crowns.at(-1)?.name) same++;
  }
  // Chance alone would make that five. Two timers that nearly tie may still end in different elections.
  expect(same).toBeGreaterThanOrEqual(9);
});

test('a message that the reader has lost is also lost if the changed run sends it later', async () => {
  const model = await modelOf({ ...firstSettings, size: 3 });
  model.step();
  const [packet] = progressOf(model).run.world().network;
  model.act({ moves: [{ kind: 'drop', packet: packet! }] });
  const comparison = again(model, 'Turn on Pre-Vote');
  model.watch(comparison, 'changed', { at: 0, steps: 20 });
  const lost = progressOf(model)
    .run.kept()
    .flatMap(({ move }) => (move.kind === 'drop' ? [move.packet] : []));
  expect(lost).toEqual([packet]);
  expect(comparison.missedMoves).toBe(0);
});

test('in a larger cluster, the fault still hits the leader, and cuts it off from the new servers too', async () => {
  const model = await withCutOff('B');
  const comparison = again(model, 'Servers: 7 instead of 5', 'A', 'A');
  model.watch(comparison, 'changed', firstFaultOf(comparison.changed));
  const { setUp, run } = progressOf(model);
  expect(inCharge(setUp, run.world())).toEqual([1]);
  expect(run.world().cuts).toHaveLength(7);
});

test('a smaller cluster is offered only if it still has every node that a fault has singled out', async () => {
  const sizes = async (name: string) =>
    changesOf(originalOf(progressOf(await withCutOff(name)))).flatMap(({ part }) => part.size ?? []);
  expect(await sizes('B')).toEqual([3, 4, 6, 7]);
  expect(await sizes('D')).toEqual([4, 6, 7]);
});

test('the comparison says so if a fault comes before the changed run has its leader', async () => {
  const model = await modelOf(firstSettings);
  const { setUp, run } = progressOf(model);
  while (run.events('takesCharge') === 0) run.step();
  model.act({ moves: inCharge(setUp, run.world()).map((node) => ({ kind: 'crash', node })) });
  const comparison = again(model, 'Shortest election timeout: 300 ms instead of 150 ms');
  expect(findingOf(comparison).sentence).toMatch(/^This comparison isn’t fair/);
  expect(caveatsOf(comparison)).toEqual([
    'The first fault hits nodes in different roles, because B is in charge in your run at that time, and nobody is in the changed run.',
  ]);
});

test('a link holds the original run and the change, and opens the same comparison', async () => {
  const comparison = again(await openedElsewhere(await withEvenSplit()), 'Servers: 6 instead of 4', 'A', 'C');
  const link = linkText(comparisonSettings(comparison));
  expect(link).toMatch(/&size=4&.*&change=size~6&joins=0-2$/);
  const other = await modelOf(settingsIn(link)!);
  expect(other.isComparisonLinked.value).toBe(true);
  const { own, changed, span } = comparison;
  expect(other.comparison.value).toMatchObject({ own, changed, span });
});

test.each([
  'change=nothing',
  'change=size~6',
  'change=size~6&joins=0-77',
  'change=size~6&joins=a-b',
  'change=size~9&joins=0',
])('a link with %s opens the run without the change, and says so', async (change) => {
  const model = await modelOf(settingsIn(`protocol=raft&size=4&seed=1&${change}`)!);
  expect(model.error.value).toBe('The change in this link can’t be applied, so this is the run without it.');
  expect(model.comparison.value).toBeNull();
  expect(progressOf(model).setUp.names).toHaveLength(5);
});

test('a link to a moment of the changed run opens it, also after the reader has gone on in it', async () => {
  const model = await withReturningFollower();
  const comparison = again(model, 'Turn on Pre-Vote');
  model.watch(comparison, 'changed', firstFaultOf(comparison.changed));
  model.act({ moves: [{ kind: 'crash', node: 0 }] });
  takeTo(progressOf(model).run, 2500);
  const other = await openedElsewhere(model);
  expect(other.error.value).toBeNull();
  expect(progressOf(other).run.world().cuts).toEqual([]);
  expect(positionOf(progressOf(other).run)).toBe(positionOf(progressOf(model).run));
});

test('opening an early moment of the reader’s own run keeps their later moves', async () => {
  const model = await withReturningFollower();
  const before = positionOf(progressOf(model).run);
  const comparison = again(model, 'Turn on Pre-Vote');
  model.watch(comparison, 'changed', firstFaultOf(comparison.changed));
  model.watch(comparison, 'own', firstFaultOf(comparison.own));
  expect(narrationOf(model)).toMatch(/^D is cut off\./);
  expect(positionOf(progressOf(model).run)).toBe(before);
});

test('a moment that a long run no longer keeps can still be opened', async () => {
  const model = await withCutOff('D');
  while (progressOf(model).run.count() <= 2 * KEPT) progressOf(model).run.step();
  const comparison = again(model, 'Turn on CheckQuorum');
  model.watch(comparison, 'own', firstFaultOf(comparison.own));
  expect(narrationOf(model)).toMatch(/^D is cut off\./);
});
