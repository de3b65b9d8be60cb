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
const MAX_WORLDS = 50_000;

const searchForHarm = (example: ProtocolExample<AnyProtocol>) =>
  search(systemOf(example.config, example.within), (world) => findInvariantViolation(example, world) !== null, {
    limit: MAX_WORLDS,
    ...(example.withoutIdlePackets && { representative: example.withoutIdlePackets }),
  });

/** Describes the shortest run that violates an invariant. Returns '' if an exhaustive search finds none. */
function describeHarmfulRun(example: ProtocolExample<AnyProtocol>): string {
  const result = searchForHarm(example);
  if (result.kind === 'impossible') return '';
  if (result.kind === 'unknown') {
    return `The example has more than ${MAX_WORLDS} worlds. Allow fewer faults or requests, or limit it with \`within\`.`;
  }
  const { config } = example;
  const finalWorld = result.path.reduce((world, move) => applyMove(config, world, move), initialWorld(config));
  return `${formatTranscript(
    config,
    result.path.map((move) => ({ move })),
  )}This breaks an invariant. ${findInvariantViolation(example, finalWorld)}`;
}

describe.each(sampleUntilRelease(Object.entries(protocolCatalog), 4))('%s', async (id, load) => {
  const entry = await load();
  const { example, brokenRules } = entry;
  const { rulesNotSearched = [] } = getExpectations(id);
  const searchedRules = Object.keys(brokenRules).filter((rule) => !rulesNotSearched.includes(rule));

  it('keeps its invariants in an example that is small enough for a phone to prove it', () => {
    expect(describeHarmfulRun(example())).toBe('');
  });

  it('can do its job within the bounds of that proof, and fails within the same bounds if it is weakened', () => {
    const claim = { entry, variation: {}, example: example() };
    expect(checkProofEvidence(claim, findProofEvidence(claim))).toEqual([]);
  });

  it.each(searchedRules)('can violate an invariant if a rule is broken: %s', (rule) => {
    const { kind, states } = searchForHarm(example(rule));
    const advice = 'Allow the fault that the rule protects against, or give the example an invariant that it breaks.';
    expect(kind, `Nothing breaks without ${rule} in the ${states} worlds that were searched. ${advice}`).toBe('found');
  });
});
