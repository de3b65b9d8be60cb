/** Each law is about one more event, after a log from two devices that has merges, undone grades and wrong clocks. */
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
const recalls = ['hard', 'good', 'good', 'good', 'easy'] as const;
const kinds = [
  ...recalls,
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
type Kind = (typeof kinds)[number];

const visit = fc.record({
  device: fc.nat(1),
  days: fc.constantFrom(0, 0, 1, 1, 3, 7, 20, 365, -1, -30),
  kind: fc.constantFrom(...kinds),
  chosen: fc.subarray(cards, { minLength: 4 }),
});

function createDevice(name: string) {
  let at = Date.UTC(2027, 0, 4, 12);
  let count = 0;
  const services = {
    content,
    clock: { now: () => ({ at, offset: 0 }) },
    progress: createMemoryStore(() => `${name}${++count}`),
  };
  const events = () => unwrapValue(services.progress.events());
  const eventFor = async (kind: Exclude<Kind, 'merge'>, card: string): Promise<EventBody | undefined> => {
    const attempt = { attempt: `${name}${count}`, module: '9.1' };
    if (kind === 'cardSuspended' || kind === 'cardResumed') return { kind, card };
    if (kind === 'fail' || kind === 'pass') {
      return { kind: 'checkFinished', ...attempt, right: kind === 'pass' ? 9 : 1, of: 10, passed: kind === 'pass' };
    }
    if (kind === 'undo') {
      const last = (await events()).findLast(
        (event) => event.kind === 'cardGraded' && 'card' in event && event.card === card,
      );
      return last && { kind: 'gradeUndone', target: last.id, card, day: toStudyDay(last) };
    }
    const graded = createCardGradedEvent(
      await unwrapValue(previewGrades(services, card, 1)),
      kind === 'checkMiss' ? 'again' : kind,
      'review',
      0,
    );
    if (kind !== 'checkMiss') return graded;
    const answer = { response: { kind: 'single', chosen: 'a' }, isRight: false, score: 0, confidence: 'sure' } as const;
    return {
      kind: 'checkAnswered',
      ...attempt,
      ...answer,
      item: card,
      objective: 'any',
      card,
      major: 1,
      outcome: graded,
    };
  };
  return {
    events,
    merge: services.progress.merge,
    wait: (days: number) => void (at += days * DAY_MS + 60_000),
    act: async (kind: Exclude<Kind, 'merge'>, card: string) => {
      const event = await eventFor(kind, card);
      const start =
        event?.kind === 'checkFinished'
          ? [{ kind: 'checkStarted', attempt: event.attempt, module: '9.1', items: [] } as const]
          : [];
      if (event) await unwrapValue(services.progress.append([...start, event], services.clock.now()));
    },
    look: async () => {
      const collection = await unwrapValue(readCollection(services));
      return {
        level: computeConceptLevels(collection).get('crossing'),
        held: cards.map((card) => collection.rows.get(card)?.heldDays ?? 0),
      };
    },
  };
}

const rank = (level?: ConceptLevel) => strengths.indexOf(level?.strength ?? 'learning');
const isBetter = (one?: ConceptLevel, other?: ConceptLevel) =>
  rank(one) > rank(other) || (other?.isFading === true && !one?.isFading);

test('neither a miss nor time improves a level, a recall never worsens it, and suspending changes no held days', async () => {
  const seen = new Set<string>();
  const law = fc.asyncProperty(fc.noBias(fc.array(visit, { minLength: 30, maxLength: 30 })), async (visits) => {
    const devices = ['phone', 'laptop'].map(createDevice);
    for (const { device: number, days, kind, chosen } of visits) {
      const device = devices[number]!;
      let before = await device.look();
      const expectLaws = async (cause: string) => {
        const after = await device.look();
        const change = `${cause}: ${JSON.stringify([before, after])}`;
        if (['time', 'again', 'checkMiss', 'fail'].includes(cause)) {
          expect(isBetter(after.level, before.level), change).toBe(false);
        }
        if ([...recalls, 'pass'].includes(cause)) expect(isBetter(before.level, after.level), change).toBe(false);
        if (cause.startsWith('card')) expect(after.held, change).toEqual(before.held);
        seen.add(formatConceptLevel(after.level));
        if (after.level && isRecallLow(after.level)) {
          expect(rank(after.level), change).toBeLessThan(strengths.indexOf('strong'));
          seen.add('low recall');
        }
        before = after;
      };
      device.wait(days);
      await expectLaws(days < 0 ? 'clock set back' : 'time');
      if (kind === 'merge') await unwrapValue(device.merge(await devices[1 - number]!.events()));
      else {
        for (const card of chosen) {
          await device.act(kind, card);
          await expectLaws(kind);
        }
      }
    }
  });
  await fc.assert(law, { seed: 1, numRuns: chooseSweepSize(60, 1000), endOnFailure: true });
  expect([...seen].sort()).toEqual([
    'Fading',
    'Familiar',
    'Learning',
    'Not started',
    'Strong',
    'Very strong',
    'low recall',
  ]);
});
