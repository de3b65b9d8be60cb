import { expect, test } from 'vitest';
import type { ModuleSummary } from '#content/compiled.ts';
import { computeModuleState } from '#study/progress/course/module-state.ts';
import { findNextCourseStep } from '#study/progress/course/next-step.ts';
import type { CheckRow, SectionRow } from '#study/progress/projections/rows.ts';
import { buildStandingFromRows } from '#tests/support/standing.ts';

const moduleOf = (id: string, sections: readonly string[], change: Partial<ModuleSummary> = {}): ModuleSummary => ({
  id,
  title: id,
  hue: 'teal',
  status: 'complete',
  topics: [],
  minutes: 10,
  sections: sections.map((section) => ({ id: section, title: section, minutes: 4, steps: 3, cards: 2, endCards: 0 })),
  deeper: [],
  keyConcepts: [`${id}-concept`],
  items: 20,
  ...change,
});
const next = (...given: Parameters<typeof buildStandingFromRows>) =>
  findNextCourseStep(given[0], buildStandingFromRows(...given));
const stateOf = (module: ModuleSummary, sections: readonly SectionRow[], checks: readonly CheckRow[]) =>
  computeModuleState(module, buildStandingFromRows([module], sections, checks));
const miss = {
  item: '',
  objective: '',
  response: { kind: 'single', chosen: '' },
  isRight: false,
  score: 0,
  confidence: 'sure',
} as const;
const one = moduleOf('5.1', ['a', 'b']);
const two = moduleOf('5.2', ['c']);
const outline = moduleOf('5.3', [], { status: 'outline', items: 0 });
const modules = [one, two, outline];

const open = (section: string, screen = 1, lastAt = 0): SectionRow => ({
  section,
  module: '',
  screen,
  isRead: false,
  lastAt,
});
const read = (section: string): SectionRow => ({ ...open(section), isRead: true });
const check = (module: string, right: number | null): CheckRow => ({
  attempt: `${module}-${right}`,
  module,
  items: [],
  answers: [miss],
  startedAt: 1,
  result: right === null ? null : { right, of: 10, passed: right >= 8, at: 0 },
});

test('the first step is the first section', () => {
  expect(next(modules, [], [])).toMatchObject({
    kind: 'section',
    module: one,
    number: 1,
    at: null,
  });
});

test('a section that the learner has begun comes first, and the latest of them if there are several', () => {
  const rows = [read('a'), open('b', 2, 10), open('c', 1, 20)];
  expect(next(modules, rows, [])).toMatchObject({
    kind: 'section',
    section: { id: 'c' },
    at: 1,
  });
  expect(next(modules, rows.slice(0, 2), [])).toMatchObject({ section: { id: 'b' }, number: 2, at: 2 });
});

test('a look at the first screen of another section does not replace the learner’s place', () => {
  expect(next(modules, [read('a'), open('c', 0, 20)], [])).toMatchObject({ section: { id: 'b' }, at: null });
});

test('a section that was left open waits for its turn once the learner has read another one', () => {
  const rows = [open('c', 2, 10), { ...read('a'), lastAt: 20 }];
  expect(next(modules, rows, [])).toMatchObject({ section: { id: 'b' } });
  expect(next(modules, [...rows, read('b')], [check('5.1', 9)])).toMatchObject({
    section: { id: 'c' },
    at: 2,
  });
});

test('a check that was left open comes first until the learner reads on, even if sections are unread', () => {
  const begun = { ...check('5.1', null), startedAt: 30 };
  expect(next(modules, [read('a')], [begun])).toEqual({ kind: 'check', module: one, open: expect.anything() });
  expect(next(modules, [read('a'), open('b', 1, 40)], [begun])).toMatchObject({ section: { id: 'b' } });
});

test('after that comes the first unread section, then the check of the module, then the next module', () => {
  expect(next(modules, [read('a')], [])).toMatchObject({ kind: 'section', section: { id: 'b' }, at: null });
  expect(next(modules, [read('a'), read('b')], [])).toEqual({ kind: 'check', module: one, open: undefined });
  expect(next(modules, [read('a'), read('b')], [check('5.1', 4), check('5.1', null)])).toEqual({
    kind: 'check',
    module: one,
    open: expect.anything(),
  });
  expect(next(modules, [read('a'), read('b')], [check('5.1', 8), check('5.1', 3)])).toMatchObject({
    kind: 'section',
    module: two,
  });
});

test('a module without a check is done once it is read', () => {
  expect(next([moduleOf('5.1', ['a'], { items: 0 }), two], [read('a')], [])).toMatchObject({
    kind: 'section',
    module: two,
  });
});

test('the course is done when every complete module is read and its check passed', () => {
  expect(next(modules, [read('a'), read('b'), read('c')], [check('5.1', 9), check('5.2', 10)])).toBeNull();
});

test('a deeper section is never the next step', () => {
  const [deeper] = moduleOf('5.1', ['d']).sections;
  const deepened = [{ ...one, deeper: deeper ? [deeper] : [] }, two, outline];
  const step = (rows: readonly SectionRow[], checks: readonly CheckRow[] = []) => next(deepened, rows, checks);
  const core = [read('a'), read('b'), read('c')];
  const passed = [check('5.1', 9), check('5.2', 10)];
  expect(step([])).toMatchObject({ section: { id: 'a' } });
  expect(step([read('a'), open('d', 1, 9)])).toMatchObject({ section: { id: 'b' } });
  expect(step([open('c', 1, 5), open('d', 1, 9)])).toMatchObject({ section: { id: 'c' }, at: 1 });
  expect(step([open('d', 1, 9)], [{ ...check('5.2', null), startedAt: 5 }])).toMatchObject({ kind: 'check' });
  expect(step([read('a'), read('b')])).toMatchObject({ kind: 'check' });
  expect(step([...core, open('d', 1, 9)], passed)).toBeNull();
});

test.each<[string, readonly SectionRow[], readonly CheckRow[]]>([
  ['new', [], []],
  ['started', [open('a')], []],
  ['started', [read('a')], []],
  ['read', [read('a'), read('b')], [check('5.1', 4)]],
  ['passed', [read('a')], [check('5.1', 8), check('5.1', 2)]],
])('a module can be %s', (state, sections, checks) => {
  expect(stateOf(one, sections, checks).state).toBe(state);
});

test('an outline stays an outline', () => {
  expect(stateOf(outline, [], []).state).toBe('outline');
});

test('the state of a module has the number of sections read and the best finished check', () => {
  const state = stateOf(
    one,
    [read('a'), open('b'), read('c')],
    [check('5.1', 4), check('5.1', 6), check('5.1', null), check('5.2', 9)],
  );
  expect(state).toMatchObject({ done: 1, best: { right: 6, of: 10 } });
});

test('a pass covers its whole module, and the course goes on after it', () => {
  const three = [one, two, moduleOf('5.3', ['e'])];
  expect(next(three, [], [check('5.2', 10)])).toMatchObject({ section: { id: 'e' } });
  expect(next(three, [], [check('5.1', 8)])).toMatchObject({ section: { id: 'c' } });
  expect(next(three, [], [check('5.2', 10), check('5.3', 9)])).toMatchObject({ section: { id: 'a' } });
  expect(next(three, [], [check('5.1', 8), check('5.2', 10), check('5.3', 9)])).toBeNull();
});

test('a pass closes a section that was left open, but a learner who goes back to an earlier module stays there', () => {
  const three = [one, two, moduleOf('5.3', ['e'])];
  const passed = (module: string) => ({ ...check(module, 9), result: { right: 9, of: 10, passed: true, at: 20 } });
  expect(next(three, [open('a', 2, 10)], [passed('5.1')])).toMatchObject({ section: { id: 'c' } });
  expect(next(three, [{ ...read('a'), lastAt: 30 }], [passed('5.2')])).toMatchObject({ section: { id: 'b' } });
});

test('a check is not offered to be finished once it was left, or if it is lost and the learner has studied since', () => {
  const withMisses = (length: number): CheckRow => ({
    ...check('5.1', null),
    answers: Array.from({ length }, () => miss),
  });
  const after = (...checks: CheckRow[]) => next(modules, [read('a'), { ...read('b'), lastAt: 9 }], checks);
  expect(after(withMisses(2))).toMatchObject({ kind: 'check', open: expect.anything() });
  expect(after(withMisses(3))).toMatchObject({ kind: 'check', open: undefined });
  expect(after({ ...withMisses(1), startedAt: 1 }, { ...check('5.1', 5), startedAt: 2 })).toMatchObject({
    open: undefined,
  });
});

test('whoever begins in the middle of a later module reads on there, and then what they left out of it', () => {
  const course = [one, moduleOf('5.2', ['c', 'd', 'e'])];
  expect(next(course, [read('d')], [])).toMatchObject({ section: { id: 'e' } });
  expect(next(course, [read('d'), { ...read('e'), lastAt: 1 }], [])).toMatchObject({ section: { id: 'c' } });
});
