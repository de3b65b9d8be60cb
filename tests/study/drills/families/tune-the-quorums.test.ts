import { expect, test } from 'vitest';
import { tuneTheQuorums } from '#study/drills/families/tune-the-quorums.ts';
import { createChangeSolver, cassandraHarms } from '../design-solvers.ts';
import { testFamily } from '../family-properties.ts';
import { getCorrectAnswerTexts } from '../guessers.ts';
import { sampleDrill } from '../sample-drill.ts';

testFamily(tuneTheQuorums, createChangeSolver(cassandraHarms));

test('a drill whose answer adds replicas says to repair them, and no other drill does', () => {
  const drills = Array.from({ length: 200 }, (_, seed) => sampleDrill(tuneTheQuorums, 2, seed));
  const drillsAddingReplicas = drills.filter((drill) =>
    getCorrectAnswerTexts(drill).some((text) => /^Keep \w+ replicas/.test(text)),
  );
  expect(drillsAddingReplicas).not.toEqual([]);
  expect(drills.filter((drill) => JSON.stringify(drill).includes('full repair'))).toEqual(drillsAddingReplicas);
});
