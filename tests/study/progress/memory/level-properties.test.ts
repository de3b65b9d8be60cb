/**
 * Property tests for concept levels. Each property is about the effect of one more event on a two-device log that
 * includes merges, undone grades and wrong clocks.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatConceptLevel } from '#view/features/memory/memory-labels.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import {
  computeConceptLevels,
  isRecallLow,
  strengths,
  type ConceptLevel,
} from '#study/progress/memory/concept-level.ts';
import { DAY_MS, toStudyDay } from '#study/scheduling/study-day.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';

const content = fixtureContent(withManyCards(14));
const cards = (await content.deck()).cards.map(({ id }) => id);
const recallGrades = ['hard', 'good', 'good', 'good', 'easy'] as const;
/** The actions that a learner can take. Repeated entries are picked more often. */
const actionKinds = [
  ...recallGrades,
  'again',
  'checkMiss',
  'checkMiss',
  'fail',
  'pass',
  'cardSuspended',
  'cardResumed',
  'undo',
  'merge',
  'merge',
] as const;
type ActionKind = (typeof actionKinds)[number];

const anyVisit = fc.record({
  device: fc.nat(1),
  days: fc.constantFrom(0, 0, 1, 1, 3, 7, 20, 365, -1, -30),
  kind: fc.constantFrom(...actionKinds),
  chosen: fc.subarray(cards, { minLength: 4 }),
});

function createDevice(name: string) {
  let nowMs = Date.UTC(2027, 0, 4, 12);
  let tokenCount = 0;
  const services = {
    content,
    clock: { now: () => ({ at: nowMs, offset: 0 }) },
    progress: createMemoryStore(() => `${name}${++tokenCount}`),
  };
  const events = () => unwrapValue(services.progress.events());
  const buildEvent = async (kind: Exclude<ActionKind, 'merge'>, card: string): Promise<EventBody | undefined> => {
    const attempt = { attempt: `${name}${tokenCount}`, module: '9.1' };
    if (kind === 'cardSuspended' || kind === 'cardResumed') return { kind, card };
    if (kind === 'fail' || kind === 'pass') {
      return { kind: 'checkFinished', ...attempt, right: kind === 'pass' ? 9 : 1, of: 10, passed: kind === 'pass' };
    }
    if (kind === 'undo') {
      const lastGrade = (await events()).findLast(
        (event) => event.kind === 'cardGraded' && 'card' in event && event.card === card,
      );
      return lastGrade && { kind: 'gradeUndone', target: lastGrade.id, card, day: toStudyDay(lastGrade) };
    }
    const gradeEvent = createCardGradedEvent(
      await unwrapValue(previewGrades(services, card, 1)),
      kind === 'checkMiss' ? 'again' : kind,
      'review',
      0,
    );
    if (kind !== 'checkMiss') return gradeEvent;
    const answer = { response: { kind: 'single', chosen: 'a' }, isRight: false, score: 0, confidence: 'sure' } as const;
    return {
      kind: 'checkAnswered',
      ...attempt,
      ...answer,
      item: card,
      objective: 'any',
      card,
      major: 1,
      outcome: gradeEvent,
    };
  };
  return {
    events,
    merge: services.progress.merge,
    /** Moves the clock by this many days, which can be negative, plus a minute. */
    wait: (days: number) => void (nowMs += days * DAY_MS + 60_000),
    act: async (kind: Exclude<ActionKind, 'merge'>, card: string) => {
      const event = await buildEvent(kind, card);
      const startEvents =
        event?.kind === 'checkFinished'
          ? [{ kind: 'checkStarted', attempt: event.attempt, module: '9.1', items: [] } as const]
          : [];
      if (event) await unwrapValue(services.progress.append([...startEvents, event], services.clock.now()));
    },
    /** Returns the concept's level, and the number of days that each card has been remembered for. */
    look: async () => {
      const collection = await unwrapValue(readCollection(services));
      return {
        level: computeConceptLevels(collection).get('crossing'),
        held: cards.map((card) => collection.rows.get(card)?.heldDays ?? 0),
      };
    },
  };
}

const getStrengthRank = (level?: ConceptLevel) => strengths.indexOf(level?.strength ?? 'learning');
/** True if `a` is better than `b` in either respect: it's stronger, or `b` is fading and `a` isn't. */
const isBetter = (a?: ConceptLevel, b?: ConceptLevel) =>
  getStrengthRank(a) > getStrengthRank(b) || (b?.isFading === true && !a?.isFading);

test('neither a miss nor the passing of time improves a level, a recall never worsens it, and suspending a card doesn’t change its days held', async () => {
  const coveredStates = new Set<string>();
  const property = fc.asyncProperty(fc.noBias(fc.array(anyVisit, { minLength: 30, maxLength: 30 })), async (visits) => {
    const devices = ['phone', 'laptop'].map(createDevice);
    for (const { device: deviceIndex, days, kind, chosen } of visits) {
      const device = devices[deviceIndex]!;
      let before = await device.look();
      const expectProperties = async (cause: string) => {
        const after = await device.look();
        const failureMessage = `${cause}: ${JSON.stringify([before, after])}`;
        if (['time', 'again', 'checkMiss', 'fail'].includes(cause)) {
          expect(isBetter(after.level, before.level), failureMessage).toBe(false);
        }
        if ([...recallGrades, 'pass'].includes(cause)) {
          expect(isBetter(before.level, after.level), failureMessage).toBe(false);
        }
        // The causes that start with `card` are `cardSuspended` and `cardResumed`.
        if (cause.startsWith('card')) expect(after.held, failureMessage).toEqual(before.held);
        coveredStates.add(formatConceptLevel(after.level));
        if (after.level && isRecallLow(after.level)) {
          expect(getStrengthRank(after.level), failureMessage).toBeLessThan(strengths.indexOf('strong'));
          coveredStates.add('low recall');
        }
        before = after;
      };
      device.wait(days);
      await expectProperties(days < 0 ? 'clock set back' : 'time');
      if (kind === 'merge') await unwrapValue(device.merge(await devices[1 - deviceIndex]!.events()));
      else {
        for (const card of chosen) {
          await device.act(kind, card);
          await expectProperties(kind);
        }
      }
    }
  });
  await fc.assert(property, { seed: 1, numRuns: chooseSweepSize(60, 1000), endOnFailure: true });
  // Make sure that the random visits reached every level, and low recall.
  expect([...coveredStates].sort()).toEqual([
    'Fading',
    'Familiar',
    'Learning',
    'Not started',
    'Strong',
    'Very strong',
    'low recall',
  ]);
});
