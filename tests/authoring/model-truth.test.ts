/** Compares what the course says about consistency models with checkers that try every order. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parsedCourse } from '#build/compiled-content.ts';
import { allSections } from '#authoring/course.ts';
import { blocksOf } from '#content/lessons/blocks.ts';
import { causalViolation } from '#tests/support/causal.ts';
import { checkedModels, forbids, partsOf } from './brute-force-models.ts';

const course = parsedCourse(join(import.meta.dirname, '../..'));
const maps = allSections(course).flatMap(({ value }) => blocksOf(value).filter((block) => block.kind === 'models'));

describe('the maps of consistency models', () => {
  test('exist', () => expect(maps.length).toBeGreaterThan(0));

  test('contain only models that have a checker', () => {
    for (const { models } of maps) {
      expect(models.filter(({ id }) => !checkedModels.has(id)).map(({ id }) => id)).toEqual([]);
    }
  });

  test.each(maps.flatMap(({ models }) => models.map((model) => ({ ...model, models }))))(
    'say correctly which models forbid the history of $id',
    ({ history, models }) => {
      const parts = partsOf(history.operations);
      expect(models.map(({ id }) => id).filter((id) => forbids(id, parts))).toEqual(
        models.map(({ id }) => id).filter((id) => history.forbiddenBy.includes(id)),
      );
    },
  );

  test('agree with the simulator’s checker of causal consistency', () => {
    for (const { history } of maps.flatMap(({ models }) => models)) {
      const log = partsOf(history.operations).map(({ client, kind, register, value }) => ({
        process: client.charCodeAt(0),
        kind,
        key: register,
        value: value === 0 ? null : value,
      }));
      expect(causalViolation(log) !== null).toBe(history.forbiddenBy.includes('causal'));
    }
  });
});
