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

/** Returns the minutes that an edit adds, as `[reading time, time with exercises]`. */
function measureAddedMinutes(
  editFixture: (fixture: CourseFixture) => unknown,
  fixture = validFixture(),
): readonly number[] {
  const workloadBefore = measureWorkload([fixture.section], fixture.module);
  editFixture(fixture);
  const workloadAfter = measureWorkload([fixture.section], fixture.module);
  return [estimateReadingMinutes, estimateMinutesWithExercises].map((estimateMinutes) =>
    Number((estimateMinutes(workloadAfter) - estimateMinutes(workloadBefore)).toFixed(2)),
  );
}

const paragraph = { kind: 'paragraph', id: 'long', text: fillerText(200) } as const;
const summaryFields = {
  takeaway: fillerText(20),
  summary: { points: [fillerText(60), fillerText(60), fillerText(60)] },
};
const codeBlock = { kind: 'code', id: 'ask-the-tide', language: 'shell' } as const;

test('paragraphs, lists, incidents and tables count as running text, but figures do not', () => {
  const [quayWordCount, waterWordCount] = validFixture().section.screens.map((screen) =>
    countProseWords(screen.blocks),
  );
  // The second screen has a paragraph, an incident, a list and a table, in that order.
  expect([quayWordCount, waterWordCount]).toEqual([5, 100 + 6 + 4 + 8]);
});

test('200 words take a minute to read, whether in running text, the opening case or a figure', () => {
  expect(measureAddedMinutes(({ section }) => section.screens[1]?.blocks.push(paragraph))).toEqual([1, 1]);
  expect(measureAddedMinutes(({ module }) => module.openingCase?.text.push(fillerText(200)))).toEqual([1, 1]);
  const addedMinutes = measureAddedMinutes(({ section }) => {
    const figure = section.screens[0]?.blocks.find((block) => block.kind === 'figure');
    if (figure) figure.outcome += ` ${fillerText(200)}`;
  });
  expect(addedMinutes).toEqual([1, 1]);
});

test('questions, code and cards only add to the time with exercises', () => {
  // A code block adds 30 seconds, and a recall card adds 20.
  expect(measureAddedMinutes(({ section }) => (section.guess!.prompt += ` ${fillerText(200)}`))).toEqual([0, 1]);
  expect(
    measureAddedMinutes(({ section }) => section.screens[1]?.blocks.push({ ...codeBlock, lines: ['tide'] })),
  ).toEqual([0, 0.5]);
  expect(measureAddedMinutes(({ section }) => section.recall.push('reply-is-lost'))).toEqual([0, 0.33]);
});

test('a second run only counts from the first step that differs', () => {
  const addedMinutes = measureAddedMinutes(({ section }) => {
    const figure = section.screens[0]?.blocks.find((block) => block.kind === 'figure');
    const lastEvent = figure?.events.at(-1);
    if (!figure || !lastEvent) return;
    const events = [...figure.events.slice(0, -1), { ...lastEvent, text: fillerText(200) }];
    figure.again = { title: 'Again', nodes: figure.nodes, events };
  });
  expect(addedMinutes).toEqual([1, 1]);
});

test('collapsed content adds no time', () => {
  const atWork = [paragraph, { ...codeBlock, lines: ['tide'] }];
  expect(measureAddedMinutes(({ section }) => Object.assign(section.screens[1] ?? {}, { atWork }))).toEqual([0, 0]);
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
  ['an action', [0, 0.17], (fixture) => addStepWithoutText(fixture, { ...getFixtureAsk(fixture, 'dial'), prompt: '' })],
  [
    'a run',
    [0, 0.67],
    (fixture) => addStepWithoutText(fixture, { ...getFixtureAsk(fixture, 'predict'), prompt: '', options: [] }),
  ],
  [
    'own words',
    [0, 0.5],
    (fixture) => addStepWithoutText(fixture, { kind: 'own-words', prompt: '', points: [], card: '' }),
  ],
  ['200 words of its summary and takeaway', [1, 1], ({ section }) => Object.assign(section, summaryFields)],
  [
    'the reason of a wrong option',
    [0, 0],
    (fixture) => (getFixtureAsk(fixture, 'choose').options[0]!.why += fillerText(200)),
  ],
  ['"At work"', [0, 0], ({ section }) => section.atWork?.push(paragraph, { ...codeBlock, lines: ['tide'] })],
  ['the module’s own case', [0, 0], ({ module }) => module.openingCase?.text.push(fillerText(200))],
])('in a section of steps, the minutes for %s are %j', (_, minutes, editFixture) => {
  expect(measureAddedMinutes(editFixture, stepsFixture())).toEqual(minutes);
});

const addStepWithoutText = ({ section }: CourseFixture, ask: StepAction) => section.steps?.push({ id: 'added', ask });

test('both estimates for an outline are the midpoint of its planned range', () => {
  const outline = { ...validFixture().module, status: 'outline', minutes: { least: 35, most: 40 } } as const;
  expect(estimateStudyTimes([], outline)).toEqual({ minutes: 38, readingMinutes: 38 });
});
