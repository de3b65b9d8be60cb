/** Repeats the search of every figure, as the reader's device does it or as `npm run prove` did. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createViolationTest, searchExample } from '#authoring/prove/evidence.ts';
import { loadFigureClaims, computeClaimFingerprint, type FigureClaim } from '#authoring/prove/figure-claims.ts';
import { readFigureResults } from '#authoring/prove/prove-figures.ts';
import { MAX_DEVICE_SEARCH_WORLDS, listFigureMoves } from '#view/figures/proof/figure-question.ts';
import { findStoredAnswer } from '#view/figures/proof/stored-answer.ts';
import { searchProtocol, type ProtocolSearchRequest } from '#device/workers/protocol-search.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';

const root = join(import.meta.dirname, '../../..');
const results = readFigureResults(root);
const claims = loadFigureClaims(root);
const isStored = ({ simulation }: FigureClaim): boolean => findStoredAnswer(simulation) !== undefined;
const distinct = (some: readonly FigureClaim[]) => [
  ...new Map(some.map((each) => [computeClaimFingerprint(each), each])).values(),
];
const stored = distinct(claims.filter(isStored));
const leftToPhones = distinct(claims.filter((claim) => !isStored(claim)));

// An answer is stored because its search is long, so none of these is cheap enough for a submission.
test.each(sampleUntilRelease(stored, 0))('the stored answer in $section is what a search finds ($key)', (claim) => {
  const { kind, states } = results[claim.key]!;
  expect(searchExample(claim.example, createViolationTest(claim.example), states + 1)).toMatchObject({
    kind: kind === 'holds' ? 'impossible' : 'found',
    states,
  });
});

test.each(sampleUntilRelease(leftToPhones, 4, ({ key }) => results[key]!.states <= 3_000))(
  'a phone settles the question in $section by itself ($key)',
  async ({ key, simulation }) => {
    const steps = searchProtocol({
      ...simulation,
      shown: listFigureMoves(simulation),
      limit: MAX_DEVICE_SEARCH_WORLDS,
    } as ProtocolSearchRequest);
    let step = await steps.next();
    while (!step.done) step = await steps.next();
    const { kind, states } = results[key]!;
    expect(step.value).toMatchObject(
      kind === 'holds'
        ? { kind, states, hasFewerFaults: false }
        : { kind, ...(simulation.breaks !== undefined && { invariant: simulation.breaks }) },
    );
  },
);
