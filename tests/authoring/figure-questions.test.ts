/** These tests replay the stored results of the figures' searches. `prove/figure-searches.slow.test.ts` repeats the searches. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadFigureClaims } from '#authoring/prove/figure-claims.ts';
import { readFigureResults, checkFigureResult, buildStoredAnswers } from '#authoring/prove/prove-figures.ts';
import { getProofQuestionText } from '#view/figures/proof/proof-questions.ts';
import { findStoredAnswer } from '#view/figures/proof/stored-answer.ts';

const root = join(import.meta.dirname, '../..');
const claims = loadFigureClaims(root);
const results = readFigureResults(root);
const ADVICE = 'Run `npm run prove -- --figures`.';

test('every protocol that a figure runs has a question of its own for its search', () => {
  const general = getProofQuestionText('');
  expect(claims.filter(({ simulation }) => getProofQuestionText(simulation.protocol) === general)).toEqual([]);
});

test('the question of every figure is settled, and no proof is empty or denies what the reader has just seen', () => {
  const errors = claims.flatMap((claim) =>
    checkFigureResult(claim, results[claim.key]).map((error) => `${claim.section}: ${error}`),
  );
  expect(errors, ADVICE).toEqual([]);
  expect(Object.keys(results), ADVICE).toEqual([...new Set(claims.map(({ key }) => key))]);
});

test('the answers that the app ships are those of the stored results', () => {
  const expected = buildStoredAnswers(claims, results);
  for (const { key, simulation } of claims) expect(findStoredAnswer(simulation), ADVICE).toEqual(expected[key]);
});

const proven = claims.find(({ key, entry }) => entry.id === 'raft' && results[key]?.kind === 'holds')!;

test('a result is stale once the bounds or the protocol have changed', () => {
  const { example, entry } = proven;
  const { protocol } = entry.example('votesAreNotSaved').config;
  for (const changed of [
    { ...example, within: () => true },
    { ...example, config: { ...example.config, protocol } },
  ]) {
    expect(checkFigureResult({ ...proven, example: changed }, results[proven.key])).toEqual([
      'the figure or its protocol has changed since the search',
    ]);
  }
});

test('a figure that has been edited does not get the answer to its old question', () => {
  expect(findStoredAnswer(proven.simulation)).toBeDefined();
  expect(findStoredAnswer({ ...proven.simulation, size: 5 })).toBeUndefined();
});
