/** A drill's explanations, and the line that the results show after a miss, have to support its verdict. */
import { describe, expect, test } from 'vitest';
import type { Item } from '#content/questions/item.ts';
import { getFullQuestionText, getQuestionLabel } from '#content/questions/question-text.ts';
import { buildDrillMetadata, drillLevels, parseDrillId } from '#study/assessment/drill-metadata.ts';
import { buildDrillFromMetadata, generateSituation } from '#study/drills/build-drill.ts';
import { drillFamilies } from '#study/drills/catalog.ts';
import type { DrillSubject } from '#study/drills/designs/subject.ts';
import { cassandraSubject } from '#study/drills/designs/subjects/cassandra.ts';
import { lockSubject } from '#study/drills/designs/subjects/lock.ts';
import { postgresSubject } from '#study/drills/designs/subjects/postgres.ts';
import { retrySubject } from '#study/drills/designs/subjects/retry.ts';
import type { ChangeCase } from '#study/drills/designs/which-change.ts';
import type { FaultCase } from '#study/drills/designs/which-fault.ts';
import { validDrillFamily } from '#tests/authoring/fixture.ts';
import { cassandraHarms, lockHarms, postgresHarms, retryHarms } from './design-solvers.ts';

const FAMILY_IDEA = 'The family’s idea';

function loadDrill(id: string) {
  const { family, level, seed } = parseDrillId(id, drillFamilies)!;
  const metadata = buildDrillMetadata({ ...validDrillFamily(), id: family.id, idea: FAMILY_IDEA }, level, seed);
  return { drill: buildDrillFromMetadata(metadata), situation: generateSituation(family, level, seed) };
}

const listDrills = (familyId: string) =>
  drillLevels.flatMap((level) => Array.from({ length: 200 }, (_, seed) => loadDrill(`${familyId}/${level}/${seed}`)));

const findExplanation = (drill: Item, optionId: string) =>
  (drill.kind === 'single' && drill.options.find(({ id }) => id === optionId)?.why) || '';

test('a key that’s marked before the charge is enough for a lost message, but not for a crash', () => {
  const { drill } = loadDrill('fix-the-retry/2/3993328279');
  expect(findExplanation(drill, 'already-safe')).toMatch(/nothing crashes.*whichever came first.*But .*a crash/);
  expect(findExplanation(drill, 'saved-atomic')).toMatch(/already met.*without this change, a crash/);
  expect(getQuestionLabel(drill)).toMatch(/lost message.*enough to reuse a key/);
});

describe.each<[string, DrillSubject, typeof retryHarms]>([
  ['fix-the-retry', retrySubject, retryHarms],
  ['break-the-retry', retrySubject, retryHarms],
  ['fix-the-lock', lockSubject, lockHarms],
  ['fix-the-failover', postgresSubject, postgresHarms],
  ['break-the-failover', postgresSubject, postgresHarms],
  ['tune-the-quorums', cassandraSubject, cassandraHarms],
])('%s', (familyId, subject, harms) => {
  test('an answer that approves of a configuration warns about a harm exactly if one can still happen', () => {
    for (const { drill, situation } of listDrills(familyId)) {
      const { setUp, right, changes } = situation as FaultCase & Partial<ChangeCase>;
      const approvedConfig = right === null ? setUp : changes?.find(({ id }) => id === right)?.after;
      if (!approvedConfig) continue;
      const risks = Object.entries(harms(approvedConfig)).flatMap(([id, canHappen]) =>
        canHappen ? [`${subject.threats[id]?.risk}.`] : [],
      );
      const warning = / But with these settings, ([^.]*\.)/.exec(findExplanation(drill, right ?? 'already-safe'))?.[1];
      expect(risks.length > 0 ? risks : [undefined], drill.id).toContain(warning);
    }
  });

  test('every drill has its own line for the results', () => {
    expect(listDrills(familyId).filter(({ drill }) => drill.idea === FAMILY_IDEA)).toEqual([]);
  });
});

test.each([
  ['append-entries', /A rejects the message/, /rejects entries/],
  ['paxos-value', /needs one more for a majority/, /until a majority has promised/],
  ['paxos-value', /it can propose its own/, /its own value/],
  ['keep-one-write', /the clocks don’t matter/, /version check/],
  ['reconcile-the-pods', /According to its cache/, /in its cache/],
])('%s: the results match a solution that says %s', (familyId, solutionPattern, ideaPattern) => {
  const drills = listDrills(familyId).map(({ drill }) => drill);
  const matchingDrills = drills.filter(({ solution }) => solutionPattern.test(solution?.text ?? ''));
  expect(matchingDrills).not.toEqual([]);
  expect(drills.filter((drill) => ideaPattern.test(getQuestionLabel(drill)))).toEqual(matchingDrills);
});

describe('a question states the fact that its answer depends on', () => {
  test('a lock drill rules out delays and clock drift, unless it asks about a long pause', () => {
    for (const { drill, situation } of listDrills('fix-the-lock')) {
      if ((situation as ChangeCase).demand.threats.includes('paused-overwrite')) continue;
      expect(getFullQuestionText(drill), drill.id).toMatch(/no pauses, delays.* clock drift/);
    }
  });

  test.each([
    ['break-the-retry', /unique constraint/],
    ['fix-the-retry', /unique constraint/],
    ['compare-vectors', /No replica has accepted two conflicting saves/],
  ])('%s says %s', (familyId, fact) => {
    for (const { drill } of listDrills(familyId)) expect(getFullQuestionText(drill), drill.id).toMatch(fact);
  });
});

test.each([
  ['fix-the-lock/2/101', 'already-safe'],
  ['fix-the-lock/2/303', 'renewal-stops'],
])('%s warns that a delayed write still breaks its unfenced lock', (id, correctOptionId) => {
  expect(findExplanation(loadDrill(id).drill, correctOptionId)).toMatch(/But .*a delayed write could .*overwrite/);
});
