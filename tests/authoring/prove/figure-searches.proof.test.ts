/** Reruns the figures' searches, in the same way as the learner's device or `npm run prove`. */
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
const hasStoredAnswer = ({ simulation }: FigureClaim): boolean => findStoredAnswer(simulation) !== undefined;
const dedupeClaims = (claimList: readonly FigureClaim[]) => [
  ...new Map(claimList.map((claim) => [computeClaimFingerprint(claim), claim])).values(),
];
const storedClaims = dedupeClaims(claims.filter(hasStoredAnswer));
const onDeviceClaims = dedupeClaims(claims.filter((claim) => !hasStoredAnswer(claim)));

// An answer is only stored if its search is slow, so the sample size is 0: these only run in a full sweep or before a
// release.
test.each(sampleUntilRelease(storedClaims, 0))(
  'the stored answer in $section matches a fresh search ($key)',
  (claim) => {
    const { kind, states } = results[claim.key]!;
    expect(searchExample(claim.example, createViolationTest(claim.example), states + 1)).toMatchObject({
      kind: kind === 'holds' ? 'impossible' : 'found',
      states,
    });
  },
);

test.each(sampleUntilRelease(onDeviceClaims, 4, ({ key }) => results[key]!.states <= 3_000))(
  'a phone can answer the question in $section by itself ($key)',
  async ({ key, simulation }) => {
    const request = {
      ...simulation,
      shown: listFigureMoves(simulation),
      limit: MAX_DEVICE_SEARCH_WORLDS,
    } as ProtocolSearchRequest;
    const { kind, states } = results[key]!;
    expect(await searchProtocol(request, { report: () => {} })).toMatchObject(
      kind === 'holds'
        ? { kind, states, hasFewerFaults: false }
        : { kind, ...(simulation.breaks !== undefined && { invariant: simulation.breaks }) },
    );
  },
);
