/** Checks that the answer to each of the lab's what-if questions matches what its run shows. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { whatIfsFile, type WhatIf } from '#content/simulations/what-if.ts';
import { getLabMoment } from '#optional/lab/rules/moment.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { findConditionErrors, compileCondition } from '#simulation/puzzles/game-condition.ts';
import { createWorldObservations } from '#simulation/puzzles/world-game.ts';
import type { LabModel } from '#optional/lab/screens/lab-model.ts';
import { buildDiagramWindow } from '#optional/lab/screens/diagram-window.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import { rerunWithChange, findComparedTotal } from '#tests/optional/lab/rules/comparison/rerun.ts';
import { openLabModel, getRunProgress } from './open-lab.ts';

const whatIfsPath = join(import.meta.dirname, '../../../../content/distributed-systems/what-ifs.json');
const { whatIfs } = whatIfsFile.parse(JSON.parse(readFileSync(whatIfsPath, 'utf8')));

async function openWhatIf(whatIf: WhatIf): Promise<LabModel> {
  const model = await openLabModel({ protocol: whatIf.protocol, seed: 1 });
  model.ask(whatIf);
  return model;
}

/**
 * Plays the answer frame by frame, as the screen does. `isOverBudget` says whether the current frame has run out of
 * time.
 */
function playAnswer(model: LabModel, isOverBudget: () => boolean): void {
  for (let frameCount = 0; model.activeWhatIf.value?.isAnswered === false; frameCount++) {
    if (frameCount > 50_000) throw new Error('The answer never comes.');
    model.frame(50, isOverBudget);
  }
}

const serialiseWorld = (model: LabModel): string => canonicalJson(getRunProgress(model).run.world());

test('each question has a unique ID, and its answer is one of its options', () => {
  expect(new Set(whatIfs.map(({ id }) => id)).size).toBe(whatIfs.length);
  for (const { id, answer, options, protocol } of whatIfs) {
    expect(
      options.filter((option) => option.id === answer),
      id,
    ).toHaveLength(1);
    expect(Object.keys(protocolCatalog), id).toContain(protocol);
  }
});

test.each(Object.keys(protocolCatalog))('the lab has three to seven questions about %s', (id) => {
  const { length } = whatIfs.filter(({ protocol }) => protocol === id);
  expect(length).toBeGreaterThanOrEqual(3);
  expect(length).toBeLessThanOrEqual(7);
});

test('the answer about R = W = 1 names the value that was read and the one that was missed', async () => {
  const whatIf = whatIfs.find(({ id }) => id === 'quorum-register-one-is-enough')!;
  const model = await openWhatIf(whatIf);
  // `false` means without motion, so the run jumps straight to the answer.
  model.submitGuess(whatIf.answer, false);
  const [, readValue, missedValue] = /returned (\w), although the write of (\w)/.exec(
    getRunProgress(model).run.violation()!.why,
  )!;
  expect(whatIf.why).toMatch(new RegExp(`read ${readValue} .* write of ${missedValue}\\b`));
});

test.each([
  ['is left out with its heartbeat', 'raft-half-failed-link', undefined],
  ['says “ok” if it’s the latest move', 'raft-cut-off-two', 'ok'],
])('in the history, the response to a heartbeat %s', async (_, whatIfId, expectedLabel) => {
  const whatIf = whatIfs.find(({ id }) => id === whatIfId)!;
  const model = await openWhatIf(whatIf);
  model.submitGuess(whatIf.answer, false);
  const { events } = buildDiagramWindow(getLabMoment(getRunProgress(model), model.cursor.value)).run;
  const labels = events.flatMap((event) => (event.kind === 'message' ? event.label : []));
  expect(labels.findLast((label) => label === 'stored' || label === 'ok')).toBe(expectedLabel);
});

describe.each(whatIfs.map((whatIf) => [whatIf.id, whatIf] as const))('%s:', (_, whatIf) => {
  test('the run shows what the answer says', async () => {
    const model = await openWhatIf(whatIf);
    expect(model.error.value).toBeNull();
    model.submitGuess(whatIf.answer, false);
    const { run, setUp } = getRunProgress(model);
    expect(run.now()).toBe(whatIf.until);
    const scope = {
      observations: { ...createWorldObservations(setUp.config), ...setUp.observations },
      invariants: setUp.invariants,
    };
    expect(findConditionErrors(whatIf.shows, scope, run.world())).toEqual([]);
    expect(compileCondition(whatIf.shows, scope)(run.world())).toBe(true);
  });

  test('all of its faults happen before the answer', async () => {
    const model = await openWhatIf(whatIf);
    const { setUp } = getRunProgress(model);
    expect(setUp.faults).toHaveLength(whatIf.faults.length);
    model.submitGuess(whatIf.answer, false);
    const timedMoves = getRunProgress(model)
      .run.history()
      .map(({ at, move }) => canonicalJson({ at, move }));
    for (const { at, move } of setUp.timed.faults ?? []) expect(timedMoves).toContain(canonicalJson({ at, move }));
  });

  test('the run is the same in one go, frame by frame, on a slow device, and after the learner has stepped through it', async () => {
    const model = await openWhatIf(whatIf);
    model.submitGuess(whatIf.answer, false);
    const expectedWorld = serialiseWorld(model);
    let budgetChecks = 0;
    // First a device that always keeps up, then a slow one that runs out of time at every third check.
    for (const isOverBudget of [() => false, () => ++budgetChecks % 3 === 0]) {
      const replayedModel = await openWhatIf(whatIf);
      replayedModel.submitGuess(whatIf.options[0]!.id, true);
      playAnswer(replayedModel, isOverBudget);
      expect(replayedModel.isPlaying.value).toBe(false);
      expect(serialiseWorld(replayedModel)).toBe(expectedWorld);
    }
    const steppedModel = await openWhatIf(whatIf);
    for (let step = 0; step < 20; step++) steppedModel.step();
    steppedModel.submitGuess(whatIf.answer, false);
    expect(serialiseWorld(steppedModel)).toBe(expectedWorld);
    // Because the run is deterministic, a link only has to name the question.
    expect(model.getSettingsForMoment()).toEqual({ protocol: whatIf.protocol, seed: whatIf.seed, ask: whatIf.id });
  });
});

describe('an answer that suggests a fix', () => {
  const whatIfsWithFix = whatIfs.filter(({ why }) => /\bfix|Compare/.test(why));

  /** Returns the number of leaders that stepped down, as text, without and then with `change`. */
  async function compareStepDowns(whatIf: WhatIf, change: string) {
    const model = await openWhatIf(whatIf);
    model.submitGuess(whatIf.answer, false);
    return findComparedTotal(rerunWithChange(model, change), 'Leaders that stepped down');
  }

  test.each(whatIfsWithFix)('$id: with that change, no leader steps down', async (whatIf) => {
    // The explanation ends by naming the switches to turn on.
    const [, switches] = /and turn on (.+)\.$/.exec(whatIf.why) ?? [];
    expect(await compareStepDowns(whatIf, `Turn on ${switches}`)).toEqual([expect.stringMatching(/^[1-9]/), '0']);
  });

  test('is right that Pre-Vote alone doesn’t help when one link is cut', async () => {
    const whatIf = whatIfsWithFix.find(({ why }) => why.includes('Pre-Vote alone doesn’t'))!;
    const [, stepDownsWithPreVote] = await compareStepDowns(whatIf, 'Turn on Pre-Vote');
    expect(Number(stepDownsWithPreVote)).toBeGreaterThan(0);
  });
});
