/** What the checks of the real course ask, over many attempts of which each follows the one before. */
import { describe, expect, test } from 'vitest';
import { selectMainStepItems } from '#study/assessment/main-items.ts';
import { getItemSectionId } from '#study/assessment/mixed-draw.ts';
import { getOpeningWords } from '#study/assessment/openings.ts';
import type { CheckBank, ConceptPages, ModuleContent } from '#content/compiled.ts';
import type { ItemMetadata } from '#content/questions/item.ts';
import { buildDrillMetadata, parseDrillId } from '#study/assessment/drill-metadata.ts';
import { buildDrillFromHead } from '#study/drills/build-drill.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { findItemMetadata, startAttempt } from '#study/assessment/check-attempt.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { getFullQuestionText } from '#content/questions/question-text.ts';
import { getPinnedFiles } from '#tests/support/pinned-course.ts';

const files = getPinnedFiles();
const compiled = (name: string): unknown => files.get(name);

const drawn = new Map<string, ReturnType<typeof drawChecks>>();

function checksOf(module: string, isRetake: boolean) {
  const key = `${module} ${isRetake}`;
  if (!drawn.has(key)) drawn.set(key, drawChecks(module, isRetake));
  return drawn.get(key)!;
}

function drawChecks(module: string, isRetake: boolean) {
  // The shares of single questions in first attempts are close to their limit, so a smaller sample could exceed it by chance.
  const count = isRetake ? chooseSweepSize(400, 2000) : 2000;
  const bank = compiled(`check-${module}`) as CheckBank;
  const attempts: CheckRow[] = [];
  for (let seed = 0; seed < count; seed++) attempts.unshift(startAttempt(bank, isRetake ? attempts : [], seed, 0));
  return { bank, checks: attempts.map(({ items }) => items.flatMap((id) => findItemMetadata(id, bank) ?? [])) };
}

describe.each([false, true])('when attempts are retakes: %s', (isRetake) => {
  test.each(['5.1', '5.2', '5.3'])('every core section of %s is in at least half of the checks', (module) => {
    const { checks } = checksOf(module, isRetake);
    const { sections } = compiled(`module-${module}`) as ModuleContent;
    expect(sections.length).toBeGreaterThan(5);
    for (const { id } of sections) {
      const asking = checks.filter((items) => items.some((item) => getItemSectionId(item) === id));
      expect(asking.length / checks.length, id).toBeGreaterThanOrEqual(0.5);
    }
  });

  test('every check of 5.2 asks about FLP, and no question about Paxos counts for that objective', () => {
    for (const items of checksOf('5.2', isRetake).checks) {
      const own = items.filter(({ objective }) => objective === 'state-what-flp-forbids');
      expect(own.map(getItemSectionId)).toEqual(['agreeing-on-one-value', 'agreeing-on-one-value']);
      expect(own.some(({ concept }) => concept === 'flp' || concept === 'partial-synchrony')).toBe(true);
    }
  });
});

describe.each(['5.1', '5.2', '5.3'])('in 2,000 first attempts at the check of %s', (module) => {
  const { bank, checks } = checksOf(module, false);

  test('every question on a main step comes, none in more than 40 %, and no other', () => {
    expect(checks.flat().filter(({ teaches }) => teaches in bank.extraSteps)).toEqual([]);
    for (const item of selectMainStepItems(bank)) {
      const share = checks.filter((items) => items.includes(item)).length / checks.length;
      expect(share, item.id).toBeGreaterThan(0);
      expect(share, item.id).toBeLessThanOrEqual(0.4);
    }
  });

  test('none holds both of two twins, and every question names its idea', () => {
    expect(checks.flatMap((items) => items.filter(({ twin }) => items.some(({ id }) => id === twin?.id)))).toEqual([]);
    expect([...bank.items, ...bank.drills].flatMap(({ id, idea }) => (idea ? [] : id))).toEqual([]);
  });

  test('each has a question on every key concept, or a drill on a concept that belongs to it', () => {
    const { concepts } = compiled('concepts') as ConceptPages;
    const keys = concepts.filter((concept) => concept.isKey && concept.module === module).map(({ id }) => id);
    const keyOf = ({ id, concept }: ItemMetadata) =>
      (parseDrillId(id, bank.drills) && concepts.find((each) => each.id === concept)?.below) ?? concept;
    expect(keys.length).toBeGreaterThan(2);
    expect(checks.flatMap((items) => keys.filter((key) => !items.map(keyOf).includes(key)))).toEqual([]);
  });

  test('each has ten questions, of which at most two are drills', () => {
    const drills = checks.map((items) => items.filter(({ id }) => parseDrillId(id, bank.drills)).length);
    expect(drills.filter((count) => count > 2)).toEqual([]);
    expect(checks.filter((items) => new Set(items).size !== 10)).toEqual([]);
  });
});

test('a family that is only for practice is in no new check, but an earlier attempt still finds its drill', () => {
  const { bank, checks } = checksOf('5.1', false);
  const retired = bank.drills.filter(({ isPracticeOnly }) => isPracticeOnly);
  expect(retired.map(({ id }) => id)).toEqual(
    expect.arrayContaining(['time-a-page', 'reconcile-the-pods', 'count-the-charges', 'clear-the-backlog']),
  );
  expect(checks.flat().filter(({ id }) => parseDrillId(id, retired))).toEqual([]);
  for (const family of retired)
    expect(findItemMetadata(`${family.id}/2/7`, bank)).toEqual(buildDrillMetadata(family, 2, 7));
});

test.each(['5.1', '5.2', '5.3'])('no check of %s asks two questions in a row that open alike', (module) => {
  const bank = compiled(`check-${module}`) as CheckBank;
  for (let seed = 0; seed < 40; seed++) {
    const openings = startAttempt(bank, [], seed, 0, buildDrillFromHead)
      .items.flatMap((id) => findItemMetadata(id, bank) ?? [])
      .map((head) =>
        getOpeningWords(getFullQuestionText(bank.items.find((item) => item === head) ?? buildDrillFromHead(head))),
      );
    expect(openings.filter((opening, index) => opening === openings[index - 1])).toEqual([]);
  }
});
