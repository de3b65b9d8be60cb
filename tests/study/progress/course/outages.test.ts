import { expect, test } from 'vitest';
import { buildOutageAnswerEvent, buildOutageFinishEvents, pickOutageOfWeek } from '#study/progress/course/outages.ts';
import type { PromptRow } from '#study/progress/projections/rows.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';

const incidents = ['fog', 'ice', 'tide'].map((id) => ({ id, title: id, summary: id, section: 'quay', module: '9.1' }));
const monday = toStudyDay({ at: Date.UTC(2026, 2, 2, 12), offset: 0 });
const offered = (day: number, prompts: readonly PromptRow[] = []) => pickOutageOfWeek(incidents, prompts, day)?.id;

test('the same outage is offered from Monday to Sunday, and another one in the next week', () => {
  expect(new Set([0, 1, 2, 3, 4, 5, 6].map((days) => offered(monday + days))).size).toBe(1);
  expect(new Set([0, 7, 14].map((days) => offered(monday + days)))).toEqual(new Set(['fog', 'ice', 'tide']));
});

test('a learner who looks every day gets one outage a week, and each of them once', () => {
  const prompts: PromptRow[] = [];
  const seen = new Map<number, string>();
  for (let days = 2; days < 40; days++) {
    const id = offered(monday + days, prompts);
    if (id === undefined) continue;
    seen.set(days, id);
    prompts.push(...buildOutageFinishEvents(id, monday + days));
  }
  expect([...seen.keys()]).toEqual([2, 7, 14]);
  expect(new Set(seen.values()).size).toBe(3);
});

test('an outage that was replayed in an earlier release is not offered, and takes no week away', () => {
  const prompts = ['fog', 'tide'].map((id) => ({ prompt: `incident:${id}`, choice: '1', isRight: true }));
  expect([0, 7, 14].map((days) => offered(monday + days, prompts))).toEqual(['ice', 'ice', 'ice']);
});

test('an answer alone finishes no outage, and finishing one stores the prompts that earlier releases look for', () => {
  const answers = incidents.map(({ id }) => buildOutageAnswerEvent(id, 'why', { choice: 'fog', isRight: true }));
  expect(offered(0, answers)).toBe(offered(0));
  expect(buildOutageFinishEvents('fog', 0).map(({ prompt }) => prompt)).toEqual(['incident:fog', 'outage-week:0']);
});
