/** Compares what the course says about consistency models with checkers that try every order. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadParsedCourse } from '#build/content/compiled-content.ts';
import { allSections } from '#authoring/course.ts';
import { getSectionBlocks } from '#content/lessons/blocks.ts';
import { findCausalViolation } from '#tests/support/causal.ts';
import { checkedModels, isForbiddenByModel, parseRegisterAccesses } from './brute-force-models.ts';

const course = loadParsedCourse(join(import.meta.dirname, '../..'));
const modelMaps = allSections(course).flatMap(({ value }) =>
  getSectionBlocks(value).filter((block) => block.kind === 'models'),
);

describe('the maps of consistency models', () => {
  test('exist', () => expect(modelMaps.length).toBeGreaterThan(0));

  test('contain only models that have a checker', () => {
    for (const { models } of modelMaps) {
      expect(models.filter(({ id }) => !checkedModels.has(id)).map(({ id }) => id)).toEqual([]);
    }
  });

  test.each(modelMaps.flatMap(({ models }) => models.map((model) => ({ ...model, models }))))(
    'correctly list the models that forbid the history of $id',
    ({ history, models }) => {
      const accesses = parseRegisterAccesses(history.operations);
      expect(models.map(({ id }) => id).filter((id) => isForbiddenByModel(id, accesses))).toEqual(
        models.map(({ id }) => id).filter((id) => history.forbiddenBy.includes(id)),
      );
    },
  );

  test('agree with the simulator’s causal consistency checker', () => {
    for (const { history } of modelMaps.flatMap(({ models }) => models)) {
      const log = parseRegisterAccesses(history.operations).map(({ client, kind, register, value }) => ({
        // The checker needs a numeric process ID, and uses `null` for a register's initial value, which is 0 here.
        process: client.charCodeAt(0),
        kind,
        key: register,
        value: value === 0 ? null : value,
      }));
      expect(findCausalViolation(log) !== null).toBe(history.forbiddenBy.includes('causal'));
    }
  });
});
