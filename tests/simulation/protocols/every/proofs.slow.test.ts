import { describe, expect, it } from 'vitest';
import { checkProofEvidence, findProofEvidence } from '#authoring/prove/evidence.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import type { ProtocolExample } from '#simulation/protocols/kit/catalog-entry.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';
import { getExpectations } from './expectations.ts';
import { findInvariantViolation } from '../../../support/protocol-runs.ts';
import { formatTranscript } from '../../../support/transcript.ts';

/** A phone can search this many worlds in a few seconds. */
const MOST_WORLDS = 50_000;

const searchForHarm = (example: ProtocolExample<AnyProtocol>) =>
  search(systemOf(example.config, example.within), (world) => findInvariantViolation(example, world) !== null, {
    limit: MOST_WORLDS,
    ...(example.withoutIdlePackets && { representative: example.withoutIdlePackets }),
  });

/** Tells the shortest run that breaks an invariant. Empty if the search has tried everything and found none. */
function harmfulRun(example: ProtocolExample<AnyProtocol>): string {
  const result = searchForHarm(example);
  if (result.kind === 'impossible') return '';
  if (result.kind === 'unknown') {
    return `The example has more than ${MOST_WORLDS} worlds. Allow fewer faults or requests, or limit it with \`within\`.`;
  }
  const { config } = example;
  const last = result.path.reduce((world, move) => applyMove(config, world, move), initialWorld(config));
  return `${formatTranscript(
    config,
    result.path.map((move) => ({ move })),
  )}This breaks an invariant. ${findInvariantViolation(example, last)}`;
}

describe.each(sampleUntilRelease(Object.entries(protocolCatalog), 4))('%s', async (id, load) => {
  const entry = await load();
  const { example, brokenRules } = entry;
  const { rulesNotSearched = [] } = getExpectations(id);
  const searched = Object.keys(brokenRules).filter((rule) => !rulesNotSearched.includes(rule));

  it('keeps its invariants in an example that is small enough for a phone to prove it', () => {
    expect(harmfulRun(example())).toBe('');
  });

  it('can do its job within the bounds of that proof, and breaks within them if it is weakened', () => {
    const claim = { entry, variation: {}, example: example() };
    expect(checkProofEvidence(claim, findProofEvidence(claim))).toEqual([]);
  });

  it.each(searched)('can break an invariant if a rule is missing: %s', (rule) => {
    const { kind, states } = searchForHarm(example(rule));
    const advice = 'Allow the fault that the rule protects against, or give the example an invariant that it breaks.';
    expect(kind, `Nothing breaks without ${rule} in the ${states} worlds that were searched. ${advice}`).toBe('found');
  });
});
