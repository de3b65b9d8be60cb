/**
 * Tests the lab's model. The same settings, with the same manual moves at the same positions, must give the same run.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { LabModel } from '#optional/lab/screens/lab-model.ts';
import { listNodeMoves, buildPartitionMoves } from '#optional/lab/rules/lab-moves.ts';
import { createLabRun, RUN_HISTORY_SIZE } from '#optional/lab/rules/lab-run.ts';
import { initialLabSettings, labLimits, type LabSettings } from '#optional/lab/rules/lab-settings.ts';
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

// Constant callbacks. `run.advance` asks whether to continue, and `model.frame` whether the frame is out of time.
const always = () => true;
const never = () => false;

const stepTimes = (model: LabModel, count: number): void => {
  for (let i = 0; i < count; i++) model.step();
};
const getRun = (model: LabModel) => getRunProgress(model).run;

/** Makes the move behind the `verb` button in a node's dialog. */
function actOnNode(model: LabModel, nodeName: string, verb: string): void {
  const { setUp, world } = model.getMoment()!;
  const move = listNodeMoves(setUp, world, setUp.names.indexOf(nodeName)).find((candidate) => candidate.verb === verb);
  if (move === undefined) throw new Error(`“${verb}” is not possible on ${nodeName} now.`);
  model.applyAction(move);
}

/** Plays frames until the run pauses by itself. */
function playUntilPaused(model: LabModel, isOverBudget = never): void {
  for (let frames = 0; model.isPlaying.value; frames++) {
    if (frames > 20_000) throw new Error('The run does not pause by itself.');
    model.frame(16, isOverBudget);
  }
}

test('a link reopens a run with hundreds of manual moves', async () => {
  const model = await openLabModel({ ...initialLabSettings, size: 7 });
  for (let tap = 0; tap < 100; tap++) actOnNode(model, 'A', tap % 2 === 0 ? 'Cut off' : 'Reconnect');
  expect(serialiseRunPosition(getRun(await openOnOtherDevice(model)))).toBe(serialiseRunPosition(getRun(model)));
});

test.each(['raft', 'quorum-register', 'lease-lock'])(
  'a run of %s can be reproduced from its path, whatever the learner did and however often it was stopped',
  async (protocol) => {
    const labConfig = await loadTestLabConfig({ protocol, seed: 3, rounds: 20 });
    // A turn is the time to wait, a number that picks a move, and whether to pick only from pauses and resumes.
    const turn = fc.tuple(fc.integer({ min: 0, max: 120 }), fc.nat(60), fc.boolean());
    await fc.assert(
      fc.property(fc.array(turn, { minLength: 1, maxLength: 8 }), (turns) => {
        const run = createLabRun(labConfig);
        for (const [waitMs, choice, isPause] of turns) {
          const until = run.now() + waitMs;
          // `advance` returns false if it stops at a violation, so keep calling it until the run reaches `until`.
          while (!run.advance(until, always));
          // A paused node makes the others wait, so try pauses more often than a uniform choice would.
          const possibleMoves = listPossibleMoves(labConfig.config, run.world()).filter(
            ({ kind }) => !isPause || kind === 'pause' || kind === 'resume',
          );
          const move = possibleMoves[choice % possibleMoves.length];
          if (move) run.makeMove(move);
        }
        const replayedRun = createLabRun(labConfig, run.currentPath());
        expect(serialiseRunPosition(replayedRun)).toBe(serialiseRunPosition(run));
        for (let i = 0; i < 20; i++) expect(replayedRun.step()).toBe(run.step());
        expect(serialiseRunPosition(replayedRun)).toBe(serialiseRunPosition(run));
      }),
      { numRuns: 25 },
    );
  },
);

test('the learner can turn off message loss, and a link to that moment has it turned off too', async () => {
  const model = await openLabModel({ ...initialLabSettings, loss: 0.5, duplication: 0.5 });
  const countMoves = (kind: string) =>
    getRun(model)
      .history()
      .filter(({ move }) => move.kind === kind).length;
  stepTimes(model, 100);
  model.applyAction({ moves: [], networkFaults: ['loss', 'duplication'] });
  // Let the messages in flight finish first, because it's already decided whether they'll be lost or duplicated.
  stepTimes(model, 60);
  const lostCount = countMoves('drop');
  const duplicatedCount = countMoves('duplicate');
  expect([lostCount > 0, duplicatedCount > 0]).toEqual([true, true]);
  stepTimes(model, 300);
  expect([countMoves('drop'), countMoves('duplicate')]).toEqual([lostCount, duplicatedCount]);
  const linkedModel = await openOnOtherDevice(model);
  for (const labModel of [model, linkedModel]) stepTimes(labModel, 100);
  expect(serialiseRunPosition(getRun(linkedModel))).toBe(serialiseRunPosition(getRun(model)));
  // Go back to before the network was repaired. `made` lists the learner's interventions up to that moment.
  model.seek(50);
  expect(model.getPathToMoment().made).toEqual([]);
});

test('a link to an earlier moment leads to that moment, and not to the latest one', async () => {
  const model = await openLabModel(initialLabSettings);
  stepTimes(model, 60);
  const world = getRun(model).world();
  actOnNode(model, 'B', 'Crash');
  stepTimes(model, 40);
  // The cursor counts from 0, so 59 is the last move before the crash.
  model.seek(59);
  const linkedModel = await openOnOtherDevice(model);
  expect(getRun(linkedModel).world()).toEqual(world);
  expect(linkedModel.cursor.value).toBe(59);
});

test('making a move in the past starts a branch there, and a link contains only that branch', async () => {
  const model = await openLabModel(initialLabSettings);
  stepTimes(model, 60);
  actOnNode(model, 'B', 'Crash');
  stepTimes(model, 40);
  const sharedHistory = getRun(model).history().slice(0, 31);
  model.seek(30);
  actOnNode(model, 'C', 'Crash');
  const run = getRun(model);
  expect(run.history().slice(0, 31)).toEqual(sharedHistory);
  expect(run.history()).toHaveLength(32);
  // Only C's crash is left, because B's is on the abandoned branch.
  expect(run.currentPath().made).toHaveLength(1);
  expect(run.world().nodes.map(({ status }) => status)).toEqual(['up', 'up', 'down', 'up', 'up', 'up']);
  stepTimes(model, 50);
  const linkedModel = await openOnOtherDevice(model);
  expect(linkedModel.error.value).toBeNull();
  expect(serialiseRunPosition(getRun(linkedModel))).toBe(serialiseRunPosition(getRun(model)));
});

test('the history can be replayed move by move, and then the run continues', async () => {
  const model = await openLabModel(initialLabSettings);
  stepTimes(model, 5);
  const originalHistory = [...getRun(model).history()];
  model.seek(1);
  model.play();
  const visitedCursors = [model.cursor.value];
  while (model.isPlaying.value && model.cursor.value < originalHistory.length - 1) {
    model.frame(100, never);
    if (visitedCursors.at(-1) !== model.cursor.value) visitedCursors.push(model.cursor.value);
  }
  expect(visitedCursors).toEqual([1, 2, 3, 4]);
  expect(getRun(model).history()).toEqual(originalHistory);
  expect(model.isPlaying.value).toBe(true);
  for (let frames = 0; frames < 400; frames++) model.frame(16, never);
  expect(getRun(model).history().slice(0, 5)).toEqual(originalHistory);
  expect(getRun(model).moveCount()).toBeGreaterThan(5);
});

test('a run that has ended can be played again', async () => {
  const model = await openLabModel({ protocol: 'request-response', seed: 1, rounds: 1, loss: 0 });
  model.play();
  playUntilPaused(model);
  expect(getRun(model).hasEnded()).toBe(true);
  model.play();
  expect(model.isPlaying.value).toBe(false);
  // A cursor of -1 is the moment before the first move.
  model.seek(-1);
  model.play();
  expect(model.isPlaying.value).toBe(true);
  expect(model.cursor.value).toBe(-1);
  playUntilPaused(model);
  expect(model.cursor.value).toBe(getRun(model).history().length - 1);
});

test('a run in which nothing more can happen continues once the learner makes a move', async () => {
  const model = await openLabModel({ protocol: 'request-response', seed: 1, rounds: 1, loss: 0 });
  model.step();
  actOnNode(model, 'Shop', 'Pause');
  stepTimes(model, 20);
  const { run } = getRunProgress(model);
  expect(run.hasEnded()).toBe(true);
  const moveCountBefore = run.moveCount();
  actOnNode(model, 'Shop', 'Resume');
  expect(run.hasEnded()).toBe(false);
  stepTimes(model, 1);
  // The Resume, plus one step.
  expect(run.moveCount()).toBe(moveCountBefore + 2);
});

test('the network can be split between any nodes', async () => {
  const model = await openLabModel(initialLabSettings);
  const { setUp } = getRunProgress(model);
  const side = [0, 3, 5];
  model.applyAction({ moves: buildPartitionMoves(setUp, getRun(model).world(), side) });
  for (const nodeA of setUp.order) {
    for (const nodeB of setUp.order) {
      expect(isLinkCut(getRun(model).world(), nodeA, nodeB)).toBe(side.includes(nodeA) !== side.includes(nodeB));
    }
  }
  expect(getRun(model).countEvents()).toBe(1);
});

test('playback lingers on each event for long enough to read it, and reaches the same events as Next step', async () => {
  const playingModel = await openLabModel(initialLabSettings);
  const steppingModel = await openLabModel(initialLabSettings);
  const getLastEventText = (model: LabModel) =>
    getRun(model)
      .history()
      .findLast(({ event }) => event)?.event?.text;
  playingModel.play();
  for (let eventCount = 1; eventCount <= 8; eventCount++) {
    let frames = 0;
    for (; getRun(playingModel).countEvents() < eventCount; frames++) playingModel.frame(20, never);
    steppingModel.nextEvent();
    expect(getLastEventText(playingModel)).toBe(getLastEventText(steppingModel));
    // At 20 ms per frame, that's more than a second.
    expect(frames).toBeGreaterThan(50);
  }
  steppingModel.previousEvent();
  steppingModel.nextEvent();
  expect(steppingModel.cursor.value).toBe(getRun(playingModel).history().length - 1);
});

test('Next step gives up on a cluster that has settled, and says so', async () => {
  const model = await openLabModel({ protocol: 'heartbeats', seed: 1, loss: 0, duplication: 0 });
  model.nextEvent();
  expect(model.isQuiet.value).toBe(true);
  actOnNode(model, 'B', 'Crash');
  model.nextEvent();
  expect(model.isQuiet.value).toBe(false);
  expect(getRun(model).history().at(-1)?.event?.text).toContain('suspects B');
});

test('a link from an older version of the lab shows a notice, and starts the run from the beginning', async () => {
  const model = await openLabModel(initialLabSettings);
  stepTimes(model, 20);
  const { position, ...settings } = model.getSettingsForMoment();
  // `end` is a digest of the world that the link leads to, so a wrong one looks like a link from another version.
  const staleLinkModel = await openLabModel({ ...settings, position: { ...position!, end: '00000000' } });
  expect(staleLinkModel.error.value).toMatch(/incomplete.*lab has changed/);
  expect(getRun(staleLinkModel).moveCount()).toBe(0);
});

test('a link to a moment that’s never reached doesn’t make the lab hang', async () => {
  const settings: LabSettings = { protocol: 'request-response', seed: 1, rounds: 1, loss: 0 };
  const model = await openLabModel(settings);
  model.step();
  actOnNode(model, 'Shop', 'Pause');
  const { made } = getRun(model).currentPath();
  const staleLinkModel = await openLabModel({ ...settings, position: { steps: 9_999_999, made, end: '00000000' } });
  expect(staleLinkModel.error.value).toMatch(/or the lab has changed/);
});

/** A lock without the fencing tokens that protect the store. With some seeds, that violates mutual exclusion. */
const brokenLockSettings: LabSettings = { protocol: 'lease-lock', broken: 'noFencingToken', seed: 1 };

test('the lab finds another run that goes wrong without the rule, and plays it from the start up to the violation', async () => {
  const model = await openLabModel(brokenLockSettings);
  await model.findHarmfulRun(never, async () => {});
  const { run, setUp } = getRunProgress(model);
  const violation = run.violation();
  expect(violation?.invariant).toBe('Mutual exclusion at the store');
  expect(model.settings.value).toMatchObject({ ...brokenLockSettings, seed: setUp.settings.seed });
  expect(model.settings.value.seed).toBeGreaterThan(brokenLockSettings.seed);
  expect(model.cursor.value).toBe(-1);
  model.play();
  playUntilPaused(model);
  expect(model.cursor.value).toBe(run.history().length - 1);
  expect(serialiseRunPosition(getRun(await openOnOtherDevice(model)))).toBe(serialiseRunPosition(run));
  const firstSeed = model.settings.value.seed;
  await model.findHarmfulRun(never, async () => {});
  expect(model.settings.value.seed).toBeGreaterThan(firstSeed);
});

test('the lab says so if no other run goes wrong, unless the learner has changed the settings in the meantime', async () => {
  const safeSettings: LabSettings = { protocol: 'request-response', seed: 1, rounds: 1 };
  const model = await openLabModel(safeSettings);
  await model.findHarmfulRun(never, async () => {});
  expect(model.error.value).toMatch(/^The lab tried other runs, but none/);
  expect(model.isSearching.value).toBe(false);
  const interruptedModel = await openLabModel(safeSettings);
  await interruptedModel.findHarmfulRun(always, async () => interruptedModel.startRun({ ...safeSettings, seed: 9 }));
  expect(interruptedModel.error.value).toBeNull();
  expect(interruptedModel.isSearching.value).toBe(false);
  expect(interruptedModel.settings.value.seed).toBe(9);
});

test('a link includes the question, and making a move after the answer hands the run over to the learner', async () => {
  const question = {
    ...sampleWhatIf,
    faults: [...sampleWhatIf.faults, { at: 500, move: 'Cut the link between A and C' }],
  };
  const model = await openLabModel(initialLabSettings);
  model.ask(question);
  expect(getRun(model).now()).toBe(300);
  expect(model.isPlaying.value).toBe(false);
  // The question isn't answered until the learner guesses, however long the cluster runs.
  model.play();
  for (let frames = 0; frames < 2000; frames++) model.frame(50, never);
  expect(model.activeWhatIf.value).toEqual({ whatIf: question, guess: null, isAnswered: false });
  model.submitGuess('no', true);
  playUntilPaused(model);
  expect(model.activeWhatIf.value).toEqual({ whatIf: question, guess: 'no', isAnswered: true });
  expect(getRun(model).now()).toBe(900);
  expect(model.getSettingsForMoment()).toMatchObject({ ask: sampleWhatIf.id });
  model.submitGuess('yes', true);
  for (let frames = 0; frames < 20; frames++) model.frame(16, never);
  actOnNode(model, 'C', 'Crash');
  expect(model.activeWhatIf.value).toBeNull();
});

test('in a long run, a link or a move at the oldest moment in the history starts from that moment', async () => {
  const model = await openLabModel(initialLabSettings);
  stepTimes(model, 2 * RUN_HISTORY_SIZE + 10);
  model.seek(-1);
  const { at, world } = model.getMoment()!;
  expect(at).toBeGreaterThan(0);
  const linkedMoment = (await openOnOtherDevice(model)).getMoment();
  expect([linkedMoment?.at, linkedMoment?.world]).toEqual([at, world]);
  actOnNode(model, 'B', 'Crash');
  expect(model.getMoment()?.at).toBe(at);
});

test('a link keeps its time between two moves, even after the latest time that a setting can have', async () => {
  const model = await openLabModel({ protocol: 'request-response', seed: 1 });
  getRun(model).advance(labLimits.at[1] + 5, always);
  model.pause();
  expect((await openOnOtherDevice(model)).getMoment()?.at).toBe(labLimits.at[1] + 5);
});
