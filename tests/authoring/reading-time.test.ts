import { expect, test } from 'vitest';
import { minutesOfReading, minutesWithExercises, timesOf, workloadOf } from '#authoring/reading-time.ts';
import { proseWords } from '#content/lessons/blocks.ts';
import type { Ask } from '#content/lessons/step.ts';
import { filler, soundFixture, type Fixture } from './fixture.ts';
import { askIn, stepIn, stepsFixture } from './steps-fixture.ts';

/** How many minutes a change adds to the reading, and to the time with exercises. */
function minutesAdded(change: (fixture: Fixture) => unknown, fixture = soundFixture()): readonly number[] {
  const before = workloadOf([fixture.section], fixture.module);
  change(fixture);
  const after = workloadOf([fixture.section], fixture.module);
  return [minutesOfReading, minutesWithExercises].map((of) => Number((of(after) - of(before)).toFixed(2)));
}

const paragraph = { kind: 'paragraph', id: 'long', text: filler(200) } as const;
const summarized = { takeaway: filler(20), summary: { points: [filler(60), filler(60), filler(60)] } };
const code = { kind: 'code', id: 'ask-the-tide', language: 'shell' } as const;

test('paragraphs, lists, incidents and tables count as running text, but figures do not', () => {
  const [quay, water] = soundFixture().section.screens.map((screen) => proseWords(screen.blocks));
  expect([quay, water]).toEqual([5, 100 + 6 + 4 + 8]);
});

test('200 words of running text, of the opening case or of a figure take a minute to read', () => {
  expect(minutesAdded(({ section }) => section.screens[1]?.blocks.push(paragraph))).toEqual([1, 1]);
  expect(minutesAdded(({ module }) => module.openingCase?.text.push(filler(200)))).toEqual([1, 1]);
  const inFigure = minutesAdded(({ section }) => {
    const figure = section.screens[0]?.blocks.find((block) => block.kind === 'figure');
    if (figure) figure.outcome += ` ${filler(200)}`;
  });
  expect(inFigure).toEqual([1, 1]);
});

test('questions, code and cards only add to the time with exercises', () => {
  expect(minutesAdded(({ section }) => (section.guess!.prompt += ` ${filler(200)}`))).toEqual([0, 1]);
  expect(minutesAdded(({ section }) => section.screens[1]?.blocks.push({ ...code, lines: ['tide'] }))).toEqual([
    0, 0.5,
  ]);
  expect(minutesAdded(({ section }) => section.recall.push('reply-is-lost'))).toEqual([0, 0.33]);
});

test('of a second run, only the steps from its first difference on are read', () => {
  const added = minutesAdded(({ section }) => {
    const figure = section.screens[0]?.blocks.find((block) => block.kind === 'figure');
    const last = figure?.events.at(-1);
    if (!figure || !last) return;
    const events = [...figure.events.slice(0, -1), { ...last, text: filler(200) }];
    figure.again = { title: 'Again', nodes: figure.nodes, events };
  });
  expect(added).toEqual([1, 1]);
});

test('what is folded adds no time', () => {
  const atWork = [paragraph, { ...code, lines: ['tide'] }];
  expect(minutesAdded(({ section }) => Object.assign(section.screens[1] ?? {}, { atWork }))).toEqual([0, 0]);
});

test.each<[string, readonly number[], (fixture: Fixture) => unknown]>([
  ['200 words of its text', [1, 1], (fixture) => (stepIn(fixture, 'how-many').text += ` ${filler(200)}`)],
  ['200 words of its question', [0, 1], (fixture) => (askIn(fixture, 'dial').prompt += ` ${filler(200)}`)],
  ['200 words of an option', [0, 1], (fixture) => (askIn(fixture, 'choose').options[0]!.text += ` ${filler(200)}`)],
  ['200 words of its reason', [0, 1], (fixture) => (stepIn(fixture, 'how-many').why += ` ${filler(200)}`)],
  ['an action', [0, 0.17], (fixture) => addWordless(fixture, { ...askIn(fixture, 'dial'), prompt: '' })],
  ['a run', [0, 0.67], (fixture) => addWordless(fixture, { ...askIn(fixture, 'predict'), prompt: '', options: [] })],
  ['own words', [0, 0.5], (fixture) => addWordless(fixture, { kind: 'own-words', prompt: '', points: [], card: '' })],
  ['200 words of its summary and takeaway', [1, 1], ({ section }) => Object.assign(section, summarized)],
  ['the reason of a wrong option', [0, 0], (fixture) => (askIn(fixture, 'choose').options[0]!.why += filler(200))],
  ['"At work"', [0, 0], ({ section }) => section.atWork?.push(paragraph, { ...code, lines: ['tide'] })],
  ['the module’s own case', [0, 0], ({ module }) => module.openingCase?.text.push(filler(200))],
])('in a section of steps, the minutes for %s are %j', (_, minutes, change) => {
  expect(minutesAdded(change, stepsFixture())).toEqual(minutes);
});

const addWordless = ({ section }: Fixture, ask: Ask) => section.steps?.push({ id: 'added', ask });

test('both times of an outline are the middle of its planned range', () => {
  const outline = { ...soundFixture().module, status: 'outline', minutes: { least: 35, most: 40 } } as const;
  expect(timesOf([], outline)).toEqual({ minutes: 38, readingMinutes: 38 });
});
