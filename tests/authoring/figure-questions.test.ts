/**
 * A learner can ask whether a figure's protocol could ever fail, which a search answers. These tests check the stored
 * results of those searches, and `prove/figure-searches.proof.test.ts` reruns the searches.
 */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadFigureClaims } from '#authoring/prove/figure-claims.ts';
import { readFigureResults, checkFigureResult, buildStoredAnswers } from '#authoring/prove/prove-figures.ts';
import { getProofQuestionText } from '#view/figures/proof/proof-panel.tsx';
import { findStoredAnswer } from '#view/figures/proof/stored-answer.ts';

const root = join(import.meta.dirname, '../..');
const claims = loadFigureClaims(root);
const results = readFigureResults(root);
const FIX_HINT = 'Run `npm run prove -- --figures`.';

test('every protocol used in a figure has its own wording for the search question', () => {
  const genericQuestion = getProofQuestionText('');
  expect(claims.filter(({ simulation }) => getProofQuestionText(simulation.protocol) === genericQuestion)).toEqual([]);
});

test('every figure’s question has a result, and no proof is vacuous or contradicts what the figure shows', () => {
  const errors = claims.flatMap((claim) =>
    checkFigureResult(claim, results[claim.key]).map((error) => `${claim.section}: ${error}`),
  );
  expect(errors, FIX_HINT).toEqual([]);
  expect(Object.keys(results), FIX_HINT).toEqual([...new Set(claims.map(({ key }) => key))]);
});

test('the answers shipped with the app match the stored results', () => {
  const expectedAnswers = buildStoredAnswers(claims, results);
  for (const { key, simulation } of claims) {
    expect(findStoredAnswer(simulation), FIX_HINT).toEqual(expectedAnswers[key]);
  }
});

const provenClaim = claims.find(({ key, entry }) => entry.id === 'raft' && results[key]?.kind === 'holds')!;

test('a result is stale once the bounds or the protocol have changed', () => {
  const { example, entry } = provenClaim;
  const { protocol } = entry.example('votesAreNotSaved').config;
  for (const changedExample of [
    { ...example, within: () => true },
    { ...example, config: { ...example.config, protocol } },
  ]) {
    expect(checkFigureResult({ ...provenClaim, example: changedExample }, results[provenClaim.key])).toEqual([
      'the figure or its protocol has changed since the search',
    ]);
  }
});

test('an edited figure doesn’t get the stored answer to its old question', () => {
  expect(findStoredAnswer(provenClaim.simulation)).toBeDefined();
  expect(findStoredAnswer({ ...provenClaim.simulation, size: 5 })).toBeUndefined();
});
