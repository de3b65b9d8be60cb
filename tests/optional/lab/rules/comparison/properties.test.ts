/** Properties that hold for the comparisons of every protocol. */
import { expect, test } from 'vitest';
import { createRandom } from '#base/random.ts';
import { listLabChanges } from '#optional/lab/rules/comparison/lab-changes.ts';
import { compareRuns } from '#optional/lab/rules/comparison/compare.ts';
import { listTimelineEntries, summariseComparison } from '#optional/lab/rules/comparison/comparison-text.ts';
import { captureOriginalRun } from '#optional/lab/rules/comparison/original-run.ts';
import { createLabRun, emptyRunPath } from '#optional/lab/rules/lab-run.ts';
import type { LabConfig } from '#optional/lab/rules/lab-config.ts';
import type { RunPath } from '#optional/lab/rules/lab-settings.ts';
import { advanceRunTo, type StartedRun } from '#optional/lab/rules/start-run.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import { loadTestLabConfig } from '#tests/optional/lab/screens/open-lab.ts';
import { sampleCases, chooseSweepSize } from '#tests/support/sweep.ts';

/** Creates a run on an unreliable network, in which a learner has made random moves at random times. */
async function createRunWithRandomMoves(protocol: string, seed: number): Promise<StartedRun> {
  const random = createRandom(seed);
  const randomBelow = (count: number): number => Math.floor(random() * count);
  const faults = [
    { at: randomBelow(20), kind: 'pause', node: 0 },
    { at: 20 + randomBelow(20), kind: 'resume', node: 0 },
  ] as const;
  const labConfig = await loadTestLabConfig({ protocol, seed, rounds: 2, loss: 0.1, duplication: 0.1, faults });
  const run = createLabRun(labConfig);
  for (let round = 0; round < 8; round++) {
    for (let stepsLeft = randomBelow(6); stepsLeft > 0; stepsLeft--) run.step();
    const possibleMoves = listPossibleMoves(labConfig.config, run.world());
    const move = possibleMoves[randomBelow(possibleMoves.length)];
    if (move) run.makeMove(move);
    if (randomBelow(8) === 0) run.repairNetwork('loss');
  }
  return { setUp: labConfig, run };
}

function recordTranscript(labConfig: LabConfig, path: RunPath, until: number): readonly string[] {
  const lines: string[] = [];
  advanceRunTo(
    createLabRun(labConfig, path, ({ at, move }) => lines.push(`${at} ${JSON.stringify(move)}`)),
    until,
  );
  return lines;
}

const protocols = Object.keys(protocolCatalog);

test.each(protocols)('in %s, an empty change gives the same run, move for move', async (protocol) => {
  for (let seed = 1; seed <= chooseSweepSize(2, 25); seed++) {
    const original = captureOriginalRun(await createRunWithRandomMoves(protocol, seed));
    const { setUp, path, until } = original;
    const comparison = compareRuns(original, {
      id: '',
      name: '',
      group: 'switch',
      settingsOverride: {},
      setUp,
      added: [],
    });
    expect(recordTranscript(comparison.setUp, emptyRunPath, until), `seed ${seed}`).toEqual(
      recordTranscript(setUp, path, until),
    );
    expect(comparison, `seed ${seed}`).toMatchObject({ divergence: null, roleMismatch: null, missedMoveCount: 0 });
  }
});

test.each(protocols)('every change that %s offers keeps the fault, and can be described', async (protocol) => {
  const labConfig = await loadTestLabConfig({ protocol, seed: 1, rounds: 1, loss: 0, duplication: 0 });
  const run = createLabRun(labConfig);
  for (let moveCount = 0; moveCount < 5; moveCount++) run.step();
  run.makeMove({ kind: 'crash', node: 0 });
  const original = captureOriginalRun({ setUp: labConfig, run });
  const changes = listLabChanges(original);
  expect(changes.length).toBeGreaterThan(1);
  expect(new Set(changes.map(({ id }) => id)).size).toBe(changes.length);
  for (const change of sampleCases(changes, 3)) {
    const comparison = compareRuns(
      original,
      change,
      change.added.map(() => 0),
    );
    expect(
      comparison.changed.faults.map(({ at }) => at),
      change.name,
    ).toEqual([run.now()]);
    expect(comparison.changed.end.nodes[0]?.status, change.name).toBe('down');
    expect(comparison.span[0], change.name).toBeLessThan(comparison.span[1]);
    const texts = [
      summariseComparison(comparison).sentence,
      ...listTimelineEntries(comparison, 'changed').map(({ text }) => text),
    ];
    expect(texts.join(' '), change.name).toMatch(/ crashes/);
    expect(texts.join(' '), change.name).not.toMatch(/undefined|NaN|“”|, [.;]/);
  }
});
