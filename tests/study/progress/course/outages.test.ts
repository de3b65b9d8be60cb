import { expect, test } from 'vitest';
import { buildOutageAnswerEvent, buildOutageFinishEvents, pickOutageOfWeek } from '#study/progress/course/outages.ts';
import type { PromptRow } from '#study/progress/projections/rows.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';

const incidents = ['fog', 'ice', 'tide'].map((id) => ({ id, title: id, summary: id, section: 'quay', module: '9.1' }));
const monday = toStudyDay({ at: Date.UTC(2026, 2, 2, 12), offset: 0 });
const pickOutageId = (day: number, prompts: readonly PromptRow[] = []) => pickOutageOfWeek(incidents, prompts, day)?.id;

test('the same outage is offered from Monday to Sunday, and a different one the next week', () => {
  expect(new Set([0, 1, 2, 3, 4, 5, 6].map((days) => pickOutageId(monday + days))).size).toBe(1);
  expect(new Set([0, 7, 14].map((days) => pickOutageId(monday + days)))).toEqual(new Set(['fog', 'ice', 'tide']));
});

test('a learner who visits every day gets one outage a week, and each outage only once', () => {
  const prompts: PromptRow[] = [];
  const outageIdByDay = new Map<number, string>();
  for (let days = 2; days < 40; days++) {
    const id = pickOutageId(monday + days, prompts);
    if (id === undefined) continue;
    outageIdByDay.set(days, id);
    prompts.push(...buildOutageFinishEvents(id, monday + days));
  }
  // The learner starts on a Wednesday, and then gets an outage on each of the next two Mondays.
  expect([...outageIdByDay.keys()]).toEqual([2, 7, 14]);
  expect(new Set(outageIdByDay.values()).size).toBe(3);
});

test('an outage that was replayed in an earlier release isn’t offered, and doesn’t use up a week', () => {
  const prompts = ['fog', 'tide'].map((id) => ({ prompt: `incident:${id}`, choice: '1', isRight: true }));
  expect([0, 7, 14].map((days) => pickOutageId(monday + days, prompts))).toEqual(['ice', 'ice', 'ice']);
});

test('an answer alone doesn’t finish an outage, and finishing one stores the prompts that earlier releases look for', () => {
  const answers = incidents.map(({ id }) => buildOutageAnswerEvent(id, 'why', { choice: 'fog', isRight: true }));
  expect(pickOutageId(0, answers)).toBe(pickOutageId(0));
  expect(buildOutageFinishEvents('fog', 0).map(({ prompt }) => prompt)).toEqual(['incident:fog', 'outage-week:0']);
});
