/** What holds for the comparisons of every protocol. */
import { expect, test } from 'vitest';
import { createRandom } from '#base/random.ts';
import { listLabChanges } from '#simulation/lab/comparison/lab-changes.ts';
import { compareRuns } from '#simulation/lab/comparison/compare.ts';
import { listTimelineEntries, summariseComparison } from '#simulation/lab/comparison/comparison-text.ts';
import { captureOriginalRun } from '#simulation/lab/comparison/original-run.ts';
import { createLabRun, emptyRunPath } from '#simulation/lab/lab-run.ts';
import type { LabConfig } from '#simulation/lab/lab-config.ts';
import type { RunPath } from '#simulation/lab/lab-settings.ts';
import { advanceRunTo, type StartedRun } from '#simulation/lab/start-run.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import { loadTestLabConfig } from '#tests/view/screens/lab/open-lab.ts';
import { sampleCases, chooseSweepSize } from '#tests/support/sweep.ts';

/** A run on a bad network, in which a reader has made any moves at any moments. */
async function meddledWith(protocol: string, seed: number): Promise<StartedRun> {
  const random = createRandom(seed);
  const below = (count: number): number => Math.floor(random() * count);
  const faults = [
    { at: below(20), kind: 'pause', node: 0 },
    { at: 20 + below(20), kind: 'resume', node: 0 },
  ] as const;
  const setUp = await loadTestLabConfig({ protocol, seed, rounds: 2, loss: 0.1, duplication: 0.1, faults });
  const run = createLabRun(setUp);
  for (let round = 0; round < 8; round++) {
    for (let left = below(6); left > 0; left--) run.step();
    const possible = listPossibleMoves(setUp.config, run.world());
    const move = possible[below(possible.length)];
    if (move) run.makeMove(move);
    if (below(8) === 0) run.repairNetwork('loss');
  }
  return { setUp, run };
}

function transcript(setUp: LabConfig, past: RunPath, until: number): readonly string[] {
  const lines: string[] = [];
  advanceRunTo(
    createLabRun(setUp, past, ({ at, move }) => lines.push(`${at} ${JSON.stringify(move)}`)),
    until,
  );
  return lines;
}

const protocols = Object.keys(protocolCatalog);

test.each(protocols)('in %s, changing nothing gives the same run, move for move', async (protocol) => {
  for (let seed = 1; seed <= chooseSweepSize(2, 25); seed++) {
    const original = captureOriginalRun(await meddledWith(protocol, seed));
    const { setUp, past, until } = original;
    const comparison = compareRuns(original, { id: '', name: '', group: 'switch', part: {}, setUp, added: [] });
    expect(transcript(comparison.setUp, emptyRunPath, until), `seed ${seed}`).toEqual(transcript(setUp, past, until));
    expect(comparison, `seed ${seed}`).toMatchObject({ parting: null, otherRoles: null, missedMoves: 0 });
  }
});

test.each(protocols)('the changes that %s offers keep the fault, and can be told', async (protocol) => {
  const setUp = await loadTestLabConfig({ protocol, seed: 1, rounds: 1, loss: 0, duplication: 0 });
  const run = createLabRun(setUp);
  for (let made = 0; made < 5; made++) run.step();
  run.makeMove({ kind: 'crash', node: 0 });
  const original = captureOriginalRun({ setUp, run });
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
    const words = [
      summariseComparison(comparison).sentence,
      ...listTimelineEntries(comparison, 'changed').map(({ text }) => text),
    ];
    expect(words.join(' '), change.name).toMatch(/ crashes/);
    expect(words.join(' '), change.name).not.toMatch(/undefined|NaN|“”|, [.;]/);
  }
});
