import { expect, test } from 'vitest';
import {
  estimateReadingMinutes,
  estimateMinutesWithExercises,
  estimateStudyTimes,
  measureWorkload,
} from '#authoring/reading-time.ts';
import { countProseWords } from '#content/lessons/blocks.ts';
import type { StepAction } from '#content/lessons/step.ts';
import { fillerText, validFixture, type CourseFixture } from './fixture.ts';
import { getFixtureAsk, getFixtureStep, stepsFixture } from './steps-fixture.ts';

/** How many minutes a change adds to the reading, and to the time with exercises. */
function minutesAdded(change: (fixture: CourseFixture) => unknown, fixture = validFixture()): readonly number[] {
  const before = measureWorkload([fixture.section], fixture.module);
  change(fixture);
  const after = measureWorkload([fixture.section], fixture.module);
  return [estimateReadingMinutes, estimateMinutesWithExercises].map((of) =>
    Number((of(after) - of(before)).toFixed(2)),
  );
}

const paragraph = { kind: 'paragraph', id: 'long', text: fillerText(200) } as const;
const summarized = { takeaway: fillerText(20), summary: { points: [fillerText(60), fillerText(60), fillerText(60)] } };
const code = { kind: 'code', id: 'ask-the-tide', language: 'shell' } as const;

test('paragraphs, lists, incidents and tables count as running text, but figures do not', () => {
  const [quay, water] = validFixture().section.screens.map((screen) => countProseWords(screen.blocks));
  expect([quay, water]).toEqual([5, 100 + 6 + 4 + 8]);
});

test('200 words of running text, of the opening case or of a figure take a minute to read', () => {
  expect(minutesAdded(({ section }) => section.screens[1]?.blocks.push(paragraph))).toEqual([1, 1]);
  expect(minutesAdded(({ module }) => module.openingCase?.text.push(fillerText(200)))).toEqual([1, 1]);
  const inFigure = minutesAdded(({ section }) => {
    const figure = section.screens[0]?.blocks.find((block) => block.kind === 'figure');
    if (figure) figure.outcome += ` ${fillerText(200)}`;
  });
  expect(inFigure).toEqual([1, 1]);
});

test('questions, code and cards only add to the time with exercises', () => {
  expect(minutesAdded(({ section }) => (section.guess!.prompt += ` ${fillerText(200)}`))).toEqual([0, 1]);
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
    const events = [...figure.events.slice(0, -1), { ...last, text: fillerText(200) }];
    figure.again = { title: 'Again', nodes: figure.nodes, events };
  });
  expect(added).toEqual([1, 1]);
});

test('what is folded adds no time', () => {
  const atWork = [paragraph, { ...code, lines: ['tide'] }];
  expect(minutesAdded(({ section }) => Object.assign(section.screens[1] ?? {}, { atWork }))).toEqual([0, 0]);
});

test.each<[string, readonly number[], (fixture: CourseFixture) => unknown]>([
  ['200 words of its text', [1, 1], (fixture) => (getFixtureStep(fixture, 'how-many').text += ` ${fillerText(200)}`)],
  ['200 words of its question', [0, 1], (fixture) => (getFixtureAsk(fixture, 'dial').prompt += ` ${fillerText(200)}`)],
  [
    '200 words of an option',
    [0, 1],
    (fixture) => (getFixtureAsk(fixture, 'choose').options[0]!.text += ` ${fillerText(200)}`),
  ],
  ['200 words of its reason', [0, 1], (fixture) => (getFixtureStep(fixture, 'how-many').why += ` ${fillerText(200)}`)],
  ['an action', [0, 0.17], (fixture) => addWordless(fixture, { ...getFixtureAsk(fixture, 'dial'), prompt: '' })],
  [
    'a run',
    [0, 0.67],
    (fixture) => addWordless(fixture, { ...getFixtureAsk(fixture, 'predict'), prompt: '', options: [] }),
  ],
  ['own words', [0, 0.5], (fixture) => addWordless(fixture, { kind: 'own-words', prompt: '', points: [], card: '' })],
  ['200 words of its summary and takeaway', [1, 1], ({ section }) => Object.assign(section, summarized)],
  [
    'the reason of a wrong option',
    [0, 0],
    (fixture) => (getFixtureAsk(fixture, 'choose').options[0]!.why += fillerText(200)),
  ],
  ['"At work"', [0, 0], ({ section }) => section.atWork?.push(paragraph, { ...code, lines: ['tide'] })],
  ['the module’s own case', [0, 0], ({ module }) => module.openingCase?.text.push(fillerText(200))],
])('in a section of steps, the minutes for %s are %j', (_, minutes, change) => {
  expect(minutesAdded(change, stepsFixture())).toEqual(minutes);
});

const addWordless = ({ section }: CourseFixture, ask: StepAction) => section.steps?.push({ id: 'added', ask });

test('both times of an outline are the middle of its planned range', () => {
  const outline = { ...validFixture().module, status: 'outline', minutes: { least: 35, most: 40 } } as const;
  expect(estimateStudyTimes([], outline)).toEqual({ minutes: 38, readingMinutes: 38 });
});
