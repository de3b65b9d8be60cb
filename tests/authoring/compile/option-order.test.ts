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
/** Returns one array per multiple-choice step, which says whether each of its options is correct. */
const listCorrectFlags = (stepList: typeof steps) =>
  stepList.flatMap(({ ask }) => (ask && 'options' in ask ? [ask.options.map(({ isRight = false }) => isRight)] : []));
const guessFlags = listCorrectFlags(steps.filter(({ isGuess }) => isGuess));
const stepFlags = listCorrectFlags(steps.filter(({ isGuess }) => !isGuess));
const getPredictionFlags = ({ options, answer }: Figure['prediction']) => options.map(({ id }) => id === answer);
const figureFlags = steps
  .flatMap(({ page }) => page?.blocks ?? [])
  .flatMap((block) => (block.kind === 'figure' ? [getPredictionFlags(block.prediction)] : []));
const roundFlags = puzzles.flatMap((puzzle) => puzzle.rounds.map(({ prediction }) => getPredictionFlags(prediction)));

test.each([
  { name: 'guesses', questions: guessFlags, count: 3 },
  { name: 'steps', questions: stepFlags, count: 3 },
  { name: 'predictions in the reading', questions: figureFlags, count: 3 },
  { name: 'predictions of a puzzle with three options', questions: roundFlags, count: 3 },
  { name: 'predictions of a puzzle with two options', questions: roundFlags, count: 2 },
])('correct options are spread evenly across positions in the $name', ({ questions, count: optionCount }) => {
  const matchingQuestions = questions.filter((options) => options.length === optionCount);
  expect(matchingQuestions.length).toBeGreaterThan(20);
  for (let index = 0; index < optionCount; index++) {
    const share = matchingQuestions.filter((options) => options[index]).length / matchingQuestions.length;
    // An even spread gives each position `1 / optionCount` of the correct options. Allow 50% either way.
    expect(share).toBeGreaterThan(0.5 / optionCount);
    expect(share).toBeLessThan(1.5 / optionCount);
  }
});

test('the options of the opening question are in the same order in both files that contain it', () => {
  const getOptionIds = (track: Pick<TrackIndex, 'hook'>) => track.hook!.options.map(({ id }) => id);
  expect(getOptionIds(files.get('track') as TrackIndex)).toEqual(
    getOptionIds((files.get('front') as TrackFrontPage).track),
  );
});

test('the order depends only on IDs, so editing an option’s text doesn’t move any option', () => {
  const getOrderWithText = (text: string) => {
    const fixture = validFixture();
    const [option] = fixture.section.guess!.options;
    if (option) option.text = text;
    const content = compileFiles(parseFixture(fixture)).get('module-9.1') as ModuleContent;
    return getFixtureAsk({ section: content.sections[0]! }, 'choose').options.map(({ id }) => id);
  };
  expect(getOrderWithText('Another wording')).toEqual(getOrderWithText('And yet another one'));
});

test('a step’s options are shuffled, unless they’re marked as ordered', () => {
  const ids = ['one', 'two', 'three', 'four'];
  const getOptionOrder = (isOrdered: true | undefined) => {
    const fixture = stepsFixture();
    Object.assign(getFixtureAsk(fixture, 'choose'), { isOrdered, options: ids.map((id) => ({ id, text: id })) });
    const [section] = (compileFiles(parseFixture(fixture)).get('module-9.1') as ModuleContent).sections;
    return getFixtureAsk({ section: section! }, 'choose').options.map(({ id }) => id);
  };
  expect(getOptionOrder(true)).toEqual(ids);
  expect(getOptionOrder(undefined)).not.toEqual(ids);
});
