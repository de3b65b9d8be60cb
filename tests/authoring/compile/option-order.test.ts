import { expect, test } from 'vitest';
import { compileFiles } from '#authoring/compile/compile.ts';
import type { DeeperContent, ModuleContent, PuzzlePages, TrackFrontPage, TrackIndex } from '#content/compiled.ts';
import type { Figure } from '#content/figures/figure.ts';
import { getPinnedCourse, getPinnedFiles } from '#tests/support/pinned-course.ts';
import { parseFixture, validFixture } from '../fixture.ts';
import { getFixtureAsk, stepsFixture } from '../steps-fixture.ts';

const course = getPinnedCourse();
const files = getPinnedFiles();
const sections = course.modules.flatMap(({ module: { value } }) => [
  ...(files.get(`module-${value.id}`) as ModuleContent).sections,
  ...(files.get(`optional/deeper-${value.id}`) as DeeperContent).sections,
]);

const puzzles = course.modules.flatMap(
  ({ module }) => (files.get(`puzzles-${module.value.id}`) as PuzzlePages | undefined)?.puzzles ?? [],
);

const steps = sections.flatMap((section) => section.steps);
const choicesIn = (asking: typeof steps) =>
  asking.flatMap(({ ask }) => (ask && 'options' in ask ? [ask.options.map(({ isRight = false }) => isRight)] : []));
const guesses = choicesIn(steps.filter(({ isGuess }) => isGuess));
const choices = choicesIn(steps.filter(({ isGuess }) => !isGuess));
const rightOf = ({ options, answer }: Figure['prediction']) => options.map(({ id }) => id === answer);
const figures = steps
  .flatMap(({ page }) => page?.blocks ?? [])
  .flatMap((block) => (block.kind === 'figure' ? [rightOf(block.prediction)] : []));
const rounds = puzzles.flatMap((puzzle) => puzzle.rounds.map(({ prediction }) => rightOf(prediction)));

test.each([
  { name: 'guesses', questions: guesses, count: 3 },
  { name: 'steps', questions: choices, count: 3 },
  { name: 'predictions in the reading', questions: figures, count: 3 },
  { name: 'predictions of a puzzle with three options', questions: rounds, count: 3 },
  { name: 'predictions of a puzzle with two options', questions: rounds, count: 2 },
])('the right options of the $name appear equally often in every place', ({ questions, count }) => {
  const asked = questions.filter((options) => options.length === count);
  expect(asked.length).toBeGreaterThan(20);
  for (let index = 0; index < count; index++) {
    const share = asked.filter((options) => options[index]).length / asked.length;
    expect(share).toBeGreaterThan(0.5 / count);
    expect(share).toBeLessThan(1.5 / count);
  }
});

test('the options of the opening question are in the same order in both files that contain it', () => {
  const ids = (track: Pick<TrackIndex, 'hook'>) => track.hook!.options.map(({ id }) => id);
  expect(ids(files.get('track') as TrackIndex)).toEqual(ids((files.get('front') as TrackFrontPage).track));
});

test('the order depends only on ids, so editing a text does not move any option', () => {
  const orderAfter = (text: string) => {
    const fixture = validFixture();
    const [option] = fixture.section.guess!.options;
    if (option) option.text = text;
    const content = compileFiles(parseFixture(fixture)).get('module-9.1') as ModuleContent;
    return getFixtureAsk({ section: content.sections[0]! }, 'choose').options.map(({ id }) => id);
  };
  expect(orderAfter('Another wording')).toEqual(orderAfter('And yet another one'));
});

test('the options of a step are shuffled, unless they are amounts in their order', () => {
  const ids = ['one', 'two', 'three', 'four'];
  const orderIf = (isOrdered: true | undefined) => {
    const fixture = stepsFixture();
    Object.assign(getFixtureAsk(fixture, 'choose'), { isOrdered, options: ids.map((id) => ({ id, text: id })) });
    const [section] = (compileFiles(parseFixture(fixture)).get('module-9.1') as ModuleContent).sections;
    return getFixtureAsk({ section: section! }, 'choose').options.map(({ id }) => id);
  };
  expect(orderIf(true)).toEqual(ids);
  expect(orderIf(undefined)).not.toEqual(ids);
});
