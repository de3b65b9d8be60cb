/** The same settings and the same interventions at the same positions always give the same run. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { LabModel } from '#view/screens/lab/lab-model.ts';
import { listNodeMoves, buildPartitionMoves } from '#simulation/lab/lab-moves.ts';
import { createLabRun } from '#simulation/lab/lab-run.ts';
import { initialLabSettings, type LabSettings } from '#simulation/lab/lab-settings.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import { isLinkCut } from '#simulation/simulator/world.ts';
import {
  openLabModel,
  openOnOtherDevice,
  serialiseRunPosition,
  getRunProgress,
  loadTestLabConfig,
  sampleWhatIf,
} from './open-lab.ts';

const always = () => true;
const never = () => false;

const steps = (model: LabModel, count: number): void => {
  for (let made = 0; made < count; made++) model.step();
};
const runOf = (model: LabModel) => getRunProgress(model).run;

/** Does what a button in the dialog of a node does. */
function act(model: LabModel, name: string, verb: string): void {
  const { setUp, world } = model.moment()!;
  const move = listNodeMoves(setUp, world, setUp.names.indexOf(name)).find((each) => each.verb === verb);
  if (move === undefined) throw new Error(`“${verb}” is not possible on ${name} now.`);
  model.act(move);
}

/** Lets frames pass until the run has paused by itself. */
function playToTheEnd(model: LabModel, isLate = never): void {
  for (let frames = 0; model.isPlaying.value; frames++) {
    if (frames > 20_000) throw new Error('The run does not pause by itself.');
    model.frame(16, isLate);
  }
}

test.each(['raft', 'quorum-register', 'lease-lock'])(
  'a run of %s can be repeated from its past, whatever the reader did and however often it stopped',
  async (protocol) => {
    const setUp = await loadTestLabConfig({ protocol, seed: 3, rounds: 20 });
    const turn = fc.tuple(fc.integer({ min: 0, max: 120 }), fc.nat(60), fc.boolean());
    fc.assert(
      fc.property(fc.array(turn, { minLength: 1, maxLength: 8 }), (turns) => {
        const run = createLabRun(setUp);
        for (const [wait, choice, isPause] of turns) {
          const until = run.now() + wait;
          while (!run.advance(until, always));
          // A paused node makes others wait, so pauses are worth trying more often than chance would.
          const possible = listPossibleMoves(setUp.config, run.world()).filter(
            ({ kind }) => !isPause || kind === 'pause' || kind === 'resume',
          );
          const move = possible[choice % possible.length];
          if (move) run.makeMove(move);
        }
        const again = createLabRun(setUp, run.currentPath());
        expect(serialiseRunPosition(again)).toBe(serialiseRunPosition(run));
        for (let made = 0; made < 20; made++) expect(again.step()).toBe(run.step());
        expect(serialiseRunPosition(again)).toBe(serialiseRunPosition(run));
      }),
      { numRuns: 25 },
    );
  },
);

test('a reader can stop the loss of messages, and a link leads to a network that is as reliable', async () => {
  const model = await openLabModel({ ...initialLabSettings, loss: 0.5, duplication: 0.5 });
  const count = (kind: string) =>
    runOf(model)
      .history()
      .filter(({ move }) => move.kind === kind).length;
  steps(model, 100);
  model.act({ moves: [], ends: ['loss', 'duplication'] });
  // The fate of the messages on their way is already decided.
  steps(model, 60);
  const lost = count('drop');
  const copied = count('duplicate');
  expect([lost > 0, copied > 0]).toEqual([true, true]);
  steps(model, 300);
  expect([count('drop'), count('duplicate')]).toEqual([lost, copied]);
  const other = await openOnOtherDevice(model);
  for (const each of [model, other]) steps(each, 100);
  expect(serialiseRunPosition(runOf(other))).toBe(serialiseRunPosition(runOf(model)));
  model.seek(50);
  expect(model.pastHere().made).toEqual([]);
});

test('a link to an earlier moment leads to that moment, and not to the latest one', async () => {
  const model = await openLabModel(initialLabSettings);
  steps(model, 60);
  const world = runOf(model).world();
  act(model, 'B', 'Crash');
  steps(model, 40);
  model.seek(59);
  const other = await openOnOtherDevice(model);
  expect(runOf(other).world()).toEqual(world);
  expect(other.cursor.value).toBe(59);
});

test('whoever acts in the past starts a branch there, and a link contains only that branch', async () => {
  const model = await openLabModel(initialLabSettings);
  steps(model, 60);
  act(model, 'B', 'Crash');
  steps(model, 40);
  const before = runOf(model).history().slice(0, 31);
  model.seek(30);
  act(model, 'C', 'Crash');
  const run = runOf(model);
  expect(run.history().slice(0, 31)).toEqual(before);
  expect(run.history()).toHaveLength(32);
  expect(run.currentPath().made).toHaveLength(1);
  expect(run.world().nodes.map(({ status }) => status)).toEqual(['up', 'up', 'down', 'up', 'up', 'up']);
  steps(model, 50);
  const other = await openOnOtherDevice(model);
  expect(other.error.value).toBeNull();
  expect(serialiseRunPosition(runOf(other))).toBe(serialiseRunPosition(runOf(model)));
});

test('what has happened can be played again, move by move, and then the run goes on', async () => {
  const model = await openLabModel(initialLabSettings);
  steps(model, 5);
  const kept = [...runOf(model).history()];
  model.seek(1);
  model.play();
  const seen = [model.cursor.value];
  while (model.isPlaying.value && model.cursor.value < kept.length - 1) {
    model.frame(100, never);
    if (seen.at(-1) !== model.cursor.value) seen.push(model.cursor.value);
  }
  expect(seen).toEqual([1, 2, 3, 4]);
  expect(runOf(model).history()).toEqual(kept);
  expect(model.isPlaying.value).toBe(true);
  for (let frames = 0; frames < 400; frames++) model.frame(16, never);
  expect(runOf(model).history().slice(0, 5)).toEqual(kept);
  expect(runOf(model).moveCount()).toBeGreaterThan(5);
});

test('a run that has ended can be played again', async () => {
  const model = await openLabModel({ protocol: 'request-response', seed: 1, rounds: 1, loss: 0 });
  model.play();
  playToTheEnd(model);
  expect(runOf(model).hasEnded()).toBe(true);
  model.play();
  expect(model.isPlaying.value).toBe(false);
  model.seek(-1);
  model.play();
  expect(model.isPlaying.value).toBe(true);
  expect(model.cursor.value).toBe(-1);
  playToTheEnd(model);
  expect(model.cursor.value).toBe(runOf(model).history().length - 1);
});

test('a run in which nothing can happen any more goes on once the reader makes a move', async () => {
  const model = await openLabModel({ protocol: 'request-response', seed: 1, rounds: 1, loss: 0 });
  model.step();
  act(model, 'Shop', 'Pause');
  steps(model, 20);
  const { run } = getRunProgress(model);
  expect(run.hasEnded()).toBe(true);
  const count = run.moveCount();
  act(model, 'Shop', 'Resume');
  expect(run.hasEnded()).toBe(false);
  steps(model, 1);
  expect(run.moveCount()).toBe(count + 2);
});

test('the network can be split between any nodes', async () => {
  const model = await openLabModel(initialLabSettings);
  const { setUp } = getRunProgress(model);
  const side = [0, 3, 5];
  model.act({ moves: buildPartitionMoves(setUp, runOf(model).world(), side) });
  for (const one of setUp.order) {
    for (const other of setUp.order) {
      expect(isLinkCut(runOf(model).world(), one, other)).toBe(side.includes(one) !== side.includes(other));
    }
  }
  expect(runOf(model).countEvents()).toBe(1);
});

test('a run that plays stops at each event for long enough to read it, and meets the same events as Next step', async () => {
  const played = await openLabModel(initialLabSettings);
  const jumped = await openLabModel(initialLabSettings);
  const lastEvent = (model: LabModel) =>
    runOf(model)
      .history()
      .findLast(({ event }) => event)?.event?.text;
  played.play();
  for (let event = 1; event <= 8; event++) {
    let frames = 0;
    for (; runOf(played).countEvents() < event; frames++) played.frame(20, never);
    jumped.nextEvent();
    expect(lastEvent(played)).toBe(lastEvent(jumped));
    expect(frames).toBeGreaterThan(50);
  }
  jumped.previousEvent();
  jumped.nextEvent();
  expect(jumped.cursor.value).toBe(runOf(played).history().length - 1);
});

test('Next step gives up on a cluster that has settled, and says so', async () => {
  const model = await openLabModel({ protocol: 'heartbeats', seed: 1, loss: 0, duplication: 0 });
  model.nextEvent();
  expect(model.isQuiet.value).toBe(true);
  act(model, 'B', 'Crash');
  model.nextEvent();
  expect(model.isQuiet.value).toBe(false);
  expect(runOf(model).history().at(-1)?.event?.text).toContain('suspects B');
});

test('a link from an older lab says so, and starts the run from its beginning', async () => {
  const model = await openLabModel(initialLabSettings);
  steps(model, 20);
  const { position, ...settings } = model.settingsHere();
  const stale = await openLabModel({ ...settings, position: { ...position!, end: '00000000' } });
  expect(stale.error.value).toMatch(/^The lab has changed since this link was made/);
  expect(runOf(stale).moveCount()).toBe(0);
});

test('a link to a moment that is never reached does not keep the lab busy for ever', async () => {
  const settings: LabSettings = { protocol: 'request-response', seed: 1, rounds: 1, loss: 0 };
  const model = await openLabModel(settings);
  model.step();
  act(model, 'Shop', 'Pause');
  const { made } = runOf(model).currentPath();
  const stale = await openLabModel({ ...settings, position: { steps: 9_999_999, made, end: '00000000' } });
  expect(stale.error.value).toMatch(/^The lab has changed/);
});

/** A lock without the rule that protects the store. With some seeds, that does harm. */
const broken: LabSettings = { protocol: 'lease-lock', broken: 'noFencingToken', seed: 1 };

test('the lab finds another run that goes wrong without the rule, and plays it from its beginning up to the harm', async () => {
  const model = await openLabModel(broken);
  await model.findHarm(never, async () => {});
  const { run, setUp } = getRunProgress(model);
  const harm = run.violation();
  expect(harm?.invariant).toBe('Mutual exclusion at the store');
  expect(model.settings.value).toMatchObject({ ...broken, seed: setUp.settings.seed });
  expect(model.settings.value.seed).toBeGreaterThan(broken.seed);
  expect(model.cursor.value).toBe(-1);
  model.play();
  playToTheEnd(model);
  expect(model.cursor.value).toBe(run.history().length - 1);
  expect(serialiseRunPosition(runOf(await openOnOtherDevice(model)))).toBe(serialiseRunPosition(run));
  const first = model.settings.value.seed;
  await model.findHarm(never, async () => {});
  expect(model.settings.value.seed).toBeGreaterThan(first);
});

test('if no other run goes wrong the lab says so, but not if the reader has moved on to something else', async () => {
  const sound: LabSettings = { protocol: 'request-response', seed: 1, rounds: 1 };
  const model = await openLabModel(sound);
  await model.findHarm(never, async () => {});
  expect(model.error.value).toMatch(/^The lab tried other runs, but none/);
  expect(model.isSearching.value).toBe(false);
  const other = await openLabModel(sound);
  await other.findHarm(always, async () => other.change({ ...sound, seed: 9 }));
  expect(other.error.value).toBeNull();
  expect(other.isSearching.value).toBe(false);
  expect(other.settings.value.seed).toBe(9);
});

test('a link names the question, and a reader who interferes with the answer takes the run over', async () => {
  const question = {
    ...sampleWhatIf,
    faults: [...sampleWhatIf.faults, { at: 500, move: 'Cut the link between A and C' }],
  };
  const model = await openLabModel(initialLabSettings);
  model.ask(question);
  expect(runOf(model).now()).toBe(300);
  expect(model.isPlaying.value).toBe(false);
  // Without a guess there is no answer, however far the reader lets the cluster run.
  model.play();
  for (let frames = 0; frames < 2000; frames++) model.frame(50, never);
  expect(model.asked.value).toEqual({ whatIf: question, guess: null, isAnswered: false });
  model.guess('no', true);
  playToTheEnd(model);
  expect(model.asked.value).toEqual({ whatIf: question, guess: 'no', isAnswered: true });
  expect(runOf(model).now()).toBe(900);
  expect(model.settingsHere()).toMatchObject({ ask: sampleWhatIf.id });
  model.guess('yes', true);
  for (let frames = 0; frames < 20; frames++) model.frame(16, never);
  act(model, 'C', 'Crash');
  expect(model.asked.value).toBeNull();
});
