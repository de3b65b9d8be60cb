import { expect, test } from 'vitest';
import type { ModuleSummary } from '#content/compiled.ts';
import { dayPlan } from '#progress/day-plan.ts';
import type { PlanRequest } from '#progress/day-facts.ts';
import type { CheckRow, DayRow, SectionRow } from '#progress/rows.ts';
import { defaultSettings } from '#progress/settings.ts';
import type { Grade } from '#scheduling/memory.ts';
import { DAY_MS } from '#scheduling/study-day.ts';

const TODAY = 100;
const noon = (daysAgo: number) => (TODAY - daysAgo + 0.5) * DAY_MS;
const moduleOf = (id: string, sections: readonly string[]): ModuleSummary => ({
  id,
  title: id,
  hue: 'teal',
  status: 'complete',
  topics: [],
  minutes: 10,
  sections: sections.map((section) => ({ id: section, title: section, minutes: 4, steps: 3, cards: 2 })),
  deeper: [],
  keyConcepts: [],
  items: 20,
});
const read = (section: string, daysAgo: number): SectionRow => ({
  section,
  module: '',
  screen: 1,
  isRead: true,
  lastAt: noon(daysAgo),
});
const open = (section: string, daysAgo: number) => ({ ...read(section, daysAgo), isRead: false });
const check = (right: number, daysAgo: number, module = '5.1'): CheckRow => ({
  attempt: `${daysAgo}`,
  module,
  items: [],
  answers: [],
  missedCards: ['x', 'x'],
  startedAt: noon(daysAgo),
  result: { right, of: 10, passed: right >= 8, at: noon(daysAgo) },
});
const studied = (daysAgo: number, minutes: number): DayRow => ({
  day: TODAY - daysAgo,
  graded: minutes * 3,
  introduced: 0,
  sectionsRead: 0,
  checksFinished: 0,
  puzzlesSolved: 0,
  questions: 0,
  reviewMs: 0,
});
const usually = (minutes: number) => [studied(1, minutes), studied(2, 60), studied(3, minutes)];
const card = (daysAgo: number, grade: Grade = 'good') => ({
  memory: { stability: 2, difficulty: 5 },
  lastDay: TODAY - daysAgo,
  isMissedOnLastDay: grade === 'again',
});
const due = (cards: Readonly<Record<string, ReturnType<typeof card>>>) => ({
  cards: new Map(Object.entries(cards)),
  review: { cards: Object.keys(cards), minutes: Object.keys(cards).length / 3 },
});
const plan = (change: Partial<PlanRequest>) =>
  dayPlan({
    modules: [moduleOf('5.1', ['a']), moduleOf('5.2', ['b', 'c'])],
    sections: [read('a', 2)],
    checks: [],
    days: [],
    ...due({}),
    settings: defaultSettings,
    outage: undefined,
    now: { at: noon(0), offset: 0 },
    ...change,
  });

test('a failed check leads to its answers, then to its cards, then to a new try, always beside the next module', () => {
  const plans = [
    plan({ checks: [check(6, 0)] }),
    plan({ checks: [check(6, 1)], ...due({ x: card(1, 'again'), y: card(3) }) }),
    plan({ checks: [check(6, 1)], cards: new Map([['x', card(0)]]) }),
  ];
  expect(plans.map(({ best }) => best)).toMatchObject([
    { kind: 'justFailed', check: { right: 6 } },
    { kind: 'review', reason: { kind: 'missedInCheck', cards: ['x'] } },
    { kind: 'retry', check: { returning: [] } },
  ]);
  for (const { course } of plans) expect(course).toMatchObject({ section: { id: 'b' } });
});

test.each(['5.1', '5.2'])('somebody who fails check %s without having read anything is led to read', (module) => {
  const { best } = plan({ sections: [], checks: [check(2, 1, module)] });
  expect(best).toMatchObject({ kind: 'course', step: { section: { id: 'a' } } });
});

test('a learner who has retried the missed questions is not sent back to the answers', () => {
  expect(plan({ checks: [check(6, 0)], days: [{ ...studied(0, 0), questions: 4 }] }).best.kind).toBe('retry');
});

test('a learner who reads on after a failed check is not sent back to it', () => {
  expect(plan({ checks: [check(6, 2)], sections: [read('a', 2), read('b', 1)] })).toMatchObject({
    best: { step: { section: { id: 'c' } } },
    failed: { right: 6 },
  });
});

test('a new attempt replaces a failed one, whether it is passed or still open', () => {
  expect(plan({ checks: [check(6, 2), check(9, 1)] })).toMatchObject({
    best: { reason: { kind: 'passed' } },
    failed: null,
  });
  expect(plan({ checks: [check(6, 2), { ...check(0, 1), result: null }] })).toMatchObject({
    best: { step: { kind: 'check' }, reason: { kind: 'leftOpen' } },
    failed: null,
  });
});

test('the reason for a review is what was missed, or else what has faded most', () => {
  expect(plan(due({ x: card(1, 'again'), y: card(9) })).best).toMatchObject({
    reason: { kind: 'missed', cards: ['x'] },
  });
  expect(plan(due({ x: card(2), y: card(9) })).best).toMatchObject({ reason: { kind: 'fading', cards: ['y', 'x'] } });
});

test('an open section comes before the review only on the day on which it was left', () => {
  expect(plan({ sections: [open('a', 0)], ...due({ x: card(2) }) }).best.kind).toBe('course');
  expect(plan({ sections: [open('a', 1)], ...due({ x: card(2) }) }).best.kind).toBe('review');
  expect(plan({ sections: [open('a', 1)] }).best).toMatchObject({ reason: { kind: 'leftOpen', day: TODAY - 1 } });
});

test('the welcome comes after four days without study, and outlasts the first cards', () => {
  const best = (...days: DayRow[]) => plan({ days, ...due({ x: card(9) }) }).best;
  expect(best(studied(4, 5)).kind).toBe('review');
  expect(best(studied(5, 5))).toEqual({ kind: 'welcome', hasStarted: false });
  expect(best(studied(5, 5), studied(0, 2))).toEqual({ kind: 'welcome', hasStarted: true });
  expect(plan({ days: [studied(5, 5)], sections: [open('a', 0)], ...due({ x: card(9) }) }).best.kind).toBe('welcome');
});

test('after a break, more cards are only suggested until the usual minutes are spent', () => {
  const before = [studied(20, 5), studied(21, 5), studied(22, 5)];
  const after = (minutes: number) => plan({ days: [...before, studied(0, minutes)], ...due({ x: card(20) }) }).best;
  expect([after(4), after(5)]).toMatchObject([{ kind: 'welcome' }, { kind: 'enough' }]);
});

test('a long review is cut to the usual minutes, and once they are spent, the day is done', () => {
  const many = due(Object.fromEntries(Array.from({ length: 45 }, (_, index) => [index, card(3)])));
  expect(plan({ ...many, days: usually(5) }).best).toMatchObject({ part: { cards: 15, minutes: 5 } });
  expect(plan({ ...many, days: usually(12) }).best).toMatchObject({ part: null });
  expect(plan({ ...many, days: [...usually(5), studied(0, 5)] }).best.kind).toBe('enough');
});

test('a section comes before new cards if it fits into the usual minutes', () => {
  const best = (minutes: number) =>
    plan({ sections: [], review: { cards: ['x'], minutes: 1 }, days: usually(minutes) }).best;
  expect(best(5)).toMatchObject({ reason: { kind: 'fits', minutes: 5 } });
  expect(best(2)).toMatchObject({ reason: { kind: 'new' } });
});

test.each<Partial<PlanRequest>>([{}, { checks: [check(6, 1)] }, { sections: [read('a', 1), open('b', 0)] }])(
  'a step that the learner does not take gives way to another within a week (%#)',
  (change) => {
    const week = [0, 1, 2, 3, 4, 5, 6].map((day) => plan({ ...change, now: { at: noon(-day), offset: 0 } }).best.kind);
    expect(new Set(week).size).toBeGreaterThan(1);
  },
);

test('after the whole course, there is still something to practise', () => {
  const sections = ['a', 'b', 'c'].map((id) => read(id, 9));
  expect(plan({ sections, checks: [check(9, 8), check(9, 7, '5.2')] }).best).toEqual({
    kind: 'practice',
    isCourseDone: true,
  });
});

test('a new try at a failed check comes first for three days, and then the course goes on', () => {
  const bestAfter = (days: number) => plan({ sections: [read('a', 9)], checks: [check(6, days)] }).best.kind;
  expect([3, 5].map(bestAfter)).toEqual(['retry', 'course']);
  expect(bestAfter(4)).not.toBe('retry');
});

test('a long review after a check is cut to the usual minutes, but never before a missed card', () => {
  const others = Object.fromEntries(Array.from({ length: 44 }, (_, index) => [`card${index}`, card(30)]));
  const bestOf = (cards: Parameters<typeof due>[0]) =>
    plan({ checks: [check(9, 22)], days: usually(5), ...due(cards) }).best;
  const reason = { kind: 'missedInCheck' };
  expect(bestOf({ x: card(22, 'again'), ...others })).toMatchObject({ reason, part: { cards: 15 } });
  expect(bestOf({ ...others, x: card(22, 'again') })).toMatchObject({ reason, part: null });
});

test('a deeper section that the learner passes by gives way to the next, unless they are in the middle of it', () => {
  const modules = [{ ...moduleOf('5.1', ['a']), deeper: moduleOf('5.1', ['d', 'e', 'f']).sections }];
  const offered = (daysAgo: number, ...sections: SectionRow[]) => {
    const { course } = plan({ modules, sections, checks: [check(9, daysAgo)] });
    return course?.kind === 'section' && course.section.id;
  };
  expect([0, 3, 4, 8, 12].map((daysAgo) => offered(daysAgo))).toEqual(['d', 'd', 'e', 'f', 'd']);
  expect(offered(20, read('e', 1))).toBe('d');
  expect(offered(20, open('d', 5))).toBe('d');
});

test('added sections come first after a long absence, and give way only after days of study since they came', () => {
  const [old, ...added] = moduleOf('5.1', ['old', 'd', 'e']).sections;
  const deeper = [old!, ...added.map((section) => ({ ...section, addedAt: noon(10) }))];
  const offered = (days: DayRow[], ...sections: SectionRow[]) => {
    const { course } = plan({
      modules: [{ ...moduleOf('5.1', ['a']), deeper }],
      sections,
      days,
      checks: [check(9, 20)],
    });
    return course?.kind === 'section' && course.section.id;
  };
  const on = (...daysAgo: number[]) => daysAgo.map((each) => studied(each, 5));
  expect(offered([])).toBe('d');
  expect(offered(on(14, 13, 12, 11, 1))).toBe('d');
  expect(offered([], read('d', 5))).toBe('e');
  expect(offered(on(4, 3, 2, 1))).toBe('e');
});

const by = (days: number, readyByModule = '5.2') => ({
  settings: { ...defaultSettings, readyBy: TODAY + days, readyByModule },
});
const withSection = (daysAgo: number): DayRow => ({ ...studied(daysAgo, 0), sectionsRead: 1 });

test('a deadline leads to the unread sections of its module, and then to its check, until the date has passed', () => {
  expect(plan({ ...by(3), sections: [] })).toMatchObject({
    best: { step: { section: { id: 'b' } }, reason: { kind: 'deadline' } },
    deadline: { day: TODAY + 3, module: { id: '5.2' }, unread: 2, leftToday: 1 },
  });
  expect(plan({ ...by(3), sections: [read('b', 2), read('c', 1)] }).course).toMatchObject({
    kind: 'check',
    module: { id: '5.2' },
  });
  expect(plan({ ...by(-1), sections: [] })).toMatchObject({ deadline: null, course: { section: { id: 'a' } } });
  expect(plan(by(3, 'gone')).deadline).toBeNull();
});

test('a deadline does not interrupt a section of another module, but replaces one that was left earlier', () => {
  expect(plan({ ...by(3), sections: [open('a', 0)] }).course).toMatchObject({ section: { id: 'a' } });
  expect(plan({ ...by(3), sections: [open('a', 1)] }).course).toMatchObject({ section: { id: 'b' } });
});

test('with a deadline, due cards still come first, and are not cut to the usual minutes', () => {
  const cards = due(Object.fromEntries(Array.from({ length: 30 }, (_, index) => [`x${index}`, card(5)])));
  expect(plan({ ...cards, days: usually(2) }).best).toMatchObject({ kind: 'review', part: { minutes: 2 } });
  expect(plan({ ...cards, days: usually(2), ...by(3) }).best).toMatchObject({ kind: 'review', part: null });
});

test('the day is only called done once its share of the sections has been read', () => {
  const afterOne = { sections: [read('b', 0)], days: [...usually(2), withSection(0)] };
  expect(plan({ ...afterOne, ...by(0) }).best).toMatchObject({ reason: { kind: 'deadline' } });
  expect(plan({ ...afterOne, ...by(1) }).best.kind).toBe('enough');
});

test('the pace is that of the last week, in the sections that the deadline is about', () => {
  const isEnough = (section: string, daysAgo: number, days: number) =>
    plan({ ...by(days), sections: [read(section, daysAgo)], days: [withSection(daysAgo)] }).deadline?.isPaceEnough;
  expect([isEnough('b', 1, 0), isEnough('b', 4, 3), isEnough('b', 0, 1)]).toEqual([true, true, true]);
  expect([isEnough('b', 4, 2), isEnough('b', 9, 30), isEnough('a', 1, 30)]).toEqual([false, false, false]);
  expect(plan({ ...by(0), checks: [check(9, 2, '5.2')] }).deadline).toMatchObject({ unread: 0, isPaceEnough: true });
});

test('after the course, the outage of the week follows the due cards, even if the usual minutes are spent', () => {
  const outage = { id: 'fog', title: '', summary: '', section: 'a', module: '5.1', path: '', isDone: false };
  const finished = { checks: [check(9, 8), check(9, 7, '5.2')], outage };
  expect(plan({ ...finished, ...due({ x: card(5) }) })).toMatchObject({ best: { kind: 'review' }, outage });
  expect(plan({ ...finished, days: [...usually(2), studied(0, 3)] }).best).toEqual({ kind: 'outage', outage });
});

test('a weekly review is neither cut to the usual minutes nor taken for a break, unless a week was left out', () => {
  const cards = due(Object.fromEntries(Array.from({ length: 30 }, (_, index) => [`x${index}`, card(7)])));
  const after = (days: number) =>
    plan({
      ...cards,
      settings: { ...defaultSettings, reviewOn: 'monday' },
      days: [days, days + 1, days + 2].map((daysAgo) => studied(daysAgo, 2)),
    }).best;
  expect([after(7), after(14)]).toMatchObject([{ kind: 'review', part: null }, { kind: 'welcome' }]);
});

test('whoever studies a module after failing its check is led to that check again', () => {
  const { best, onward } = plan({ checks: [check(2, 3)], sections: [read('a', 0)] });
  for (const each of [best, onward]) expect(each).toMatchObject({ step: { kind: 'check', module: { id: '5.1' } } });
});

test('a failed check comes before the optional sections', () => {
  const modules = [{ ...moduleOf('5.1', ['a']), deeper: moduleOf('5.1', ['d']).sections }, moduleOf('5.2', ['b'])];
  const checks = [check(6, 5), check(9, 0, '5.2')];
  expect(plan({ modules, checks, sections: [read('a', 6), read('b', 1)] }).onward.kind).toBe('retry');
});

test('mixed questions that were offered for a change lead back to the course', () => {
  const sections = [read('a', 4)];
  expect(plan({ sections }).best.kind).toBe('practice');
  expect(plan({ sections, days: [{ ...studied(0, 0), questions: 5 }] }).best.kind).toBe('course');
});
