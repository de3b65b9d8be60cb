import { describe, expect, test } from 'vitest';
import type { ConsistencyModel, ModelsBlock } from '#content/reference/models.ts';
import { countProseWords } from '#content/lessons/blocks.ts';
import { measureWorkload } from '#authoring/reading-time.ts';
import { lintFixtureAfter, fixturePaths, validFixture, type CourseFixture } from '../fixture.ts';

const buildModel = (id: string, implies: readonly string[], forbiddenBy: readonly string[]): ConsistencyModel => ({
  id,
  name: id,
  meaning: 'What it promises.',
  implies: [...implies],
  history: {
    operations: [
      { client: 'A', op: 'write x = 1', from: 0, until: 2 },
      { client: 'B', op: 'read x: 0', from: 1, until: 4 },
      { client: 'A', op: 'read x: 1', from: 3, until: 5 },
    ],
    forbiddenBy: [...forbiddenBy],
    why: 'The read came first.',
  },
  sources: ['harbour-1999'],
});

const buildModelsBlock = (): ModelsBlock => ({
  kind: 'models',
  id: 'tides-in-order',
  title: 'Tides in order',
  models: [
    buildModel('spring', ['half'], []),
    buildModel('half', ['neap'], ['spring']),
    buildModel('neap', [], ['half', 'spring']),
  ],
});

const lintModels = (edit: (models: ConsistencyModel[], fixture: CourseFixture) => void): string[] =>
  lintFixtureAfter((fixture) => {
    const block = buildModelsBlock();
    fixture.section.screens[1]?.blocks.push(block);
    edit(block.models, fixture);
  });

const formatModelIssue = (pathAndReason: string) =>
  `${fixturePaths.section}: screens[1].blocks[4].models${pathAndReason}`;
const getOperation = (models: ConsistencyModel[], index: number) => models[0]?.history.operations[index] ?? {};

test('a consistent map of models, each with a history, has no issues', () => expect(lintModels(() => {})).toEqual([]));

describe('a map of models has an issue if', () => {
  test.each<readonly [string, (models: ConsistencyModel[]) => void, readonly string[]]>([
    [
      'a model is there twice',
      (models) => models.push(buildModel('neap', [], ['half', 'spring'])),
      [formatModelIssue('[3].id: the id neap is used more than once')],
    ],
    [
      'a model implies one that does not exist',
      ([spring]) => spring?.implies.push('flood'),
      [formatModelIssue('[0].implies[1]: there is no model flood')],
    ],
    [
      'a model implies itself',
      ([, , neap]) => neap?.implies.push('neap'),
      [formatModelIssue('[2].implies: neap implies itself through other models')],
    ],
    [
      'a model that does not exist forbids a history',
      ([spring]) => spring?.history.forbiddenBy.push('flood'),
      [formatModelIssue('[0].history.forbiddenBy[0]: there is no model flood')],
    ],
    [
      'the next stronger model does not forbid the history',
      ([, half]) => half?.history.forbiddenBy.pop(),
      [formatModelIssue('[1].history.forbiddenBy: the stronger model spring must forbid it too')],
    ],
    [
      'a weaker model forbids a history that a stronger one allows',
      ([, half]) => half?.history.forbiddenBy.push('neap'),
      [formatModelIssue('[1].history.forbiddenBy: neap allows it, because half does')],
    ],
    [
      'an operation ends before it begins',
      (models) => Object.assign(getOperation(models, 2), { until: 3 }),
      [formatModelIssue('[0].history.operations[2].until: it ends before it begins')],
    ],
    [
      'operations are out of order',
      (models) => Object.assign(getOperation(models, 1), { from: 4, until: 5 }),
      [formatModelIssue('[0].history.operations[2].from: operations must be in the order of their calls')],
    ],
    [
      'a client does two things at once',
      (models) => Object.assign(getOperation(models, 0), { until: 3 }),
      [formatModelIssue('[0].history.operations[2].from: A asks again before it has its answer')],
    ],
    [
      'a source does not exist',
      ([spring]) => spring?.sources.push('pilot-2000'),
      [formatModelIssue('[0].sources[1]: there is no source pilot-2000')],
    ],
    [
      'its text has unbalanced markup',
      ([spring]) => Object.assign(spring ?? {}, { meaning: 'It is *strong.' }),
      [formatModelIssue('[0].meaning: a * is not closed')],
    ],
  ])('%s', (_, edit, issues) => expect(lintModels(edit)).toEqual(issues));
});

test('a map of models counts as a prediction, and its words count as figure words', () => {
  const { section, module } = validFixture();
  const workloadBefore = measureWorkload([section], module);
  section.screens[1]?.blocks.push(buildModelsBlock());
  const workloadAfter = measureWorkload([section], module);
  expect(workloadAfter.taskCount).toBe(workloadBefore.taskCount + 1);
  expect(workloadAfter.figureWordCount).toBeGreaterThan(workloadBefore.figureWordCount);
  expect(countProseWords([buildModelsBlock()])).toBe(0);
});
