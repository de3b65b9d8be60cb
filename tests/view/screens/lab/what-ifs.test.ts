/** The answer to every question of the lab is what its run shows. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { whatIfsFile, type WhatIf } from '#content/simulations/what-if.ts';
import { getLabMoment } from '#simulation/lab/moment.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { findConditionErrors, compileCondition } from '#simulation/puzzles/game-condition.ts';
import { createWorldObservations } from '#simulation/puzzles/world-game.ts';
import type { LabModel } from '#view/screens/lab/lab-model.ts';
import { buildDiagramWindow } from '#view/screens/lab/diagram-window.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import { rerunWithChange, findComparedTotal } from '#tests/simulation/lab/comparison/rerun.ts';
import { openLabModel, getRunProgress } from './open-lab.ts';

const file = join(import.meta.dirname, '../../../../content/distributed-systems/what-ifs.json');
const { whatIfs } = whatIfsFile.parse(JSON.parse(readFileSync(file, 'utf8')));

async function asked(whatIf: WhatIf): Promise<LabModel> {
  const model = await openLabModel({ protocol: whatIf.protocol, seed: 1 });
  model.ask(whatIf);
  return model;
}

/** Plays the answer in frames, as on the screen. */
function playAnswer(model: LabModel, isLate: () => boolean): void {
  for (let frames = 0; model.asked.value?.isAnswered === false; frames++) {
    if (frames > 50_000) throw new Error('The answer never comes.');
    model.frame(50, isLate);
  }
}

const worldOf = (model: LabModel): string => canonicalJson(getRunProgress(model).run.world());

test('each question has a name of its own, and its answer is one of its options', () => {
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
  const model = await asked(whatIf);
  model.guess(whatIf.answer, false);
  const [, read, missed] = /returned (\w), although the write of (\w)/.exec(
    getRunProgress(model).run.violation()!.why,
  )!;
  expect(whatIf.why).toMatch(new RegExp(`read ${read} .* write of ${missed}\\b`));
});

test.each([
  ['is left out with its heartbeat', 'raft-half-failed-link', undefined],
  ['says “ok” if it’s the latest move', 'raft-cut-off-two', 'ok'],
])('in the history, the response to a heartbeat %s', async (_, question, label) => {
  const whatIf = whatIfs.find(({ id }) => id === question)!;
  const model = await asked(whatIf);
  model.guess(whatIf.answer, false);
  const { events } = buildDiagramWindow(getLabMoment(getRunProgress(model), model.cursor.value)).run;
  const labels = events.flatMap((event) => (event.kind === 'message' ? event.label : []));
  expect(labels.findLast((each) => each === 'stored' || each === 'ok')).toBe(label);
});

describe.each(whatIfs.map((whatIf) => [whatIf.id, whatIf] as const))('%s:', (_, whatIf) => {
  test('the run shows what the answer says', async () => {
    const model = await asked(whatIf);
    expect(model.error.value).toBeNull();
    model.guess(whatIf.answer, false);
    const { run, setUp } = getRunProgress(model);
    expect(run.now()).toBe(whatIf.until);
    const scope = {
      observations: { ...createWorldObservations(setUp.config), ...setUp.observations },
      invariants: setUp.invariants,
    };
    expect(findConditionErrors(whatIf.shows, scope, run.world())).toEqual([]);
    expect(compileCondition(whatIf.shows, scope)(run.world())).toBe(true);
  });

  test('all of its faults happen, and before the answer', async () => {
    const model = await asked(whatIf);
    const { setUp } = getRunProgress(model);
    expect(setUp.faults).toHaveLength(whatIf.faults.length);
    model.guess(whatIf.answer, false);
    const happened = getRunProgress(model)
      .run.history()
      .map(({ at, move }) => canonicalJson({ at, move }));
    for (const { at, move } of setUp.timed.faults ?? []) expect(happened).toContain(canonicalJson({ at, move }));
  });

  test('the run is the same each time: in one go, in frames, on a slow device, and after the reader has played with it', async () => {
    const model = await asked(whatIf);
    model.guess(whatIf.answer, false);
    const shown = worldOf(model);
    let looks = 0;
    for (const isLate of [() => false, () => ++looks % 3 === 0]) {
      const replayed = await asked(whatIf);
      replayed.guess(whatIf.options[0]!.id, true);
      playAnswer(replayed, isLate);
      expect(replayed.isPlaying.value).toBe(false);
      expect(worldOf(replayed)).toBe(shown);
    }
    const touched = await asked(whatIf);
    for (let made = 0; made < 20; made++) touched.step();
    touched.guess(whatIf.answer, false);
    expect(worldOf(touched)).toBe(shown);
    // So a link needs to name only the question.
    expect(model.settingsHere()).toEqual({ protocol: whatIf.protocol, seed: whatIf.seed, ask: whatIf.id });
  });
});

describe('an answer that names a cure', () => {
  const cured = whatIfs.filter(({ why }) => /\bfix|Compare/.test(why));

  async function steppedDown(whatIf: WhatIf, change: string) {
    const model = await asked(whatIf);
    model.guess(whatIf.answer, false);
    return findComparedTotal(rerunWithChange(model, change), 'Leaders that stepped down');
  }

  test.each(cured)('$id: with that change, no leader steps down any more', async (whatIf) => {
    const [, switches] = /and turn on (.+)\.$/.exec(whatIf.why) ?? [];
    expect(await steppedDown(whatIf, `Turn on ${switches}`)).toEqual([expect.stringMatching(/^[1-9]/), '0']);
  });

  test('is right that Pre-Vote alone does not help against one cut link', async () => {
    const whatIf = cured.find(({ why }) => why.includes('Pre-Vote alone doesn’t'))!;
    const [, changed] = await steppedDown(whatIf, 'Turn on Pre-Vote');
    expect(Number(changed)).toBeGreaterThan(0);
  });
});
