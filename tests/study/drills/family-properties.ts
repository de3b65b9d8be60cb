/**
 * Properties that must hold for every drill family. `guessing.proof.test.ts` has one more, which needs far more seeds.
 */
import { beforeAll, describe, expect, test } from 'vitest';
import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import { item as itemSchema, type Item } from '#content/questions/item.ts';
import { generateSituation } from '#study/drills/build-drill.ts';
import { sampleDrill } from './sample-drill.ts';
import { drillLevels } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '#study/drills/family.ts';
import { findPictureCollisions } from '#view/figures/pictures/collisions.ts';
import { isTableOrLogs, layOutPicture } from '#view/figures/pictures/lay-out-picture.ts';
import { DEFAULT_PICTURE_WIDTH_PX } from '#view/figures/pictures/canvas.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { getFullQuestionText } from '#content/questions/question-text.ts';
import { normaliseDrillAnswer, getCorrectAnswerTexts } from './guessers.ts';

const SEED_COUNT = Number(process.env['DRILL_SEEDS'] ?? chooseSweepSize(200, 10_000));

/** The number of characters that fit on a phone screen. */
const MAX_TEXT_LENGTHS = { prompt: 260, option: 64, explanation: 340 };
const MAX_GRID_ROWS = 6;

/**
 * Defines the standard tests for a drill family, at every level.
 *
 * `solve` returns the text of each correct option or, for an ordering drill, of all the steps in order. It has to find
 * them without using the family's code, by brute force or with the simulator.
 */
export function testFamily<Situation>(
  family: DrillFamily<Situation>,
  solve: (situation: Situation, optionTexts: readonly string[], drill: Item) => readonly string[],
): void {
  describe.each(drillLevels)(`${family.id}, level %i:`, { timeout: 600_000 }, (level) => {
    let drills: readonly Item[] = [];
    beforeAll(() => {
      drills = Array.from({ length: Math.max(SEED_COUNT, 200) }, (_, seed) => sampleDrill(family, level, seed));
      // Vitest runs the returned function after the tests, which frees the drills.
      return () => void (drills = []);
    }, 600_000);

    test('the correct options are exactly those that an independent solver finds', () => {
      for (const [seed, drill] of drills.slice(0, SEED_COUNT).entries()) {
        const solverAnswer = solve(generateSituation(family, level, seed), listOptionTexts(drill), drill);
        expect(normaliseDrillAnswer(drill, getCorrectAnswerTexts(drill)), drill.id).toBe(
          normaliseDrillAnswer(drill, solverAnswer),
        );
      }
    });

    test('every drill is a valid question whose text fits on a phone', () => {
      for (const drill of drills.slice(0, SEED_COUNT)) {
        expect(findDrillProblems(drill), JSON.stringify(drill)).toEqual([]);
      }
    });

    test('two hundred seeds give at least fifty different questions', () => {
      const questions = drills
        .slice(0, 200)
        .map((drill) =>
          JSON.stringify([
            getFullQuestionText(drill),
            drill.picture,
            'run' in drill && drill.run,
            listOptionTexts(drill).toSorted(),
          ]),
        );
      expect(new Set(questions).size).toBeGreaterThanOrEqual(50);
    });
  });
}

const listOptionTexts = (drill: Item): readonly string[] => arrangeItemChoices(drill, 0).parts.map(({ text }) => text);

/** Returns a description of each layout, wording or schema problem that the drill has. */
function findDrillProblems(drill: Item): readonly string[] {
  const { parts } = arrangeItemChoices(drill, 0);
  // Skip a network diagram's `places`, whose dots mark empty positions and would be mistaken for full stops.
  const json = JSON.stringify(drill, (key, value: unknown) => (key === 'places' ? undefined : value));
  const explanations = [drill.solution?.text ?? '', ...(json.match(/(?<="why":")[^"]*/g) ?? [])];
  const correctCount = getCorrectAnswerTexts(drill).length;
  // Each key describes a problem, and its value is true if the drill doesn't have that problem.
  const checks = {
    'the prompt is too long': getFullQuestionText(drill).length <= MAX_TEXT_LENGTHS.prompt,
    'an option is too long': parts.every(({ text }) => text.length <= MAX_TEXT_LENGTHS.option),
    'an explanation is too long': explanations.every((text) => text.length <= MAX_TEXT_LENGTHS.explanation),
    'an explanation is not a sentence': explanations.every((text) => /^[^a-z].* .*\.$/.test(text)),
    'the grid has too many rows':
      !drill.picture || !('rows' in drill.picture) || drill.picture.rows.length <= MAX_GRID_ROWS,
    'labels collide in a picture': [drill.picture, drill.solution?.picture].every(
      (picture) =>
        !picture ||
        isTableOrLogs(picture) ||
        findPictureCollisions(layOutPicture(picture, [picture], [], DEFAULT_PICTURE_WIDTH_PX)).length === 0,
    ),
    'its diagram has no axis for the times that it names':
      !('run' in drill) || drill.run.timeAxis !== undefined || !/\b(at|time) \d|\d (ms|seconds?|units)\b/i.test(json),
    'two options have the same text': new Set(parts.map(({ text }) => text)).size === parts.length,
    'two options have the same id': new Set(parts.map(({ id }) => id)).size === parts.length,
    'a value is missing from a sentence': !/undefined|NaN|Infinity|\[object| {2}| [.,]/.test(json),
    'the number of right options does not suit the kind':
      drill.kind === 'multiple'
        ? correctCount > 1 && correctCount < parts.length
        : drill.kind === 'ordering' || correctCount === 1,
  };
  const issues = itemSchema.safeParse({ ...drill, id: 'drill' }).error?.issues ?? [];
  return [
    ...Object.entries(checks).flatMap(([problem, hasPassed]) => (hasPassed ? [] : [problem])),
    ...issues.map(({ path, message }) => `${path.join('.')}: ${message}`),
  ];
}
