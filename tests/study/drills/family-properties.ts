/** What must hold for every family of drills. `guessing.slow.test.ts` adds the law that needs many more seeds. */
import { beforeAll, describe, expect, test } from 'vitest';
import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import { item as itemSchema, type Item } from '#content/questions/item.ts';
import { generateSituation } from '#study/drills/build-drill.ts';
import { sampleDrill } from './sample-drill.ts';
import { drillLevels } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '#study/drills/family.ts';
import { findSceneCollisions } from '#view/figures/pictures/collisions.ts';
import { isTableOrLogs, layOutPicture } from '#view/figures/pictures/lay-out-picture.ts';
import { DEFAULT_PICTURE_WIDTH_PX } from '#view/figures/pictures/sketch.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { getFullQuestionText } from '#content/questions/question-text.ts';
import { normaliseDrillAnswer, getCorrectAnswerTexts } from './guessers.ts';

const SEEDS = Number(process.env['DRILL_SEEDS'] ?? chooseSweepSize(200, 10_000));

/** The number of characters that fits a phone. */
const longest = { prompt: 260, option: 64, explanation: 340 };
const MOST_ROWS = 6;

/**
 * `solve` returns the texts of the right options, or of the steps in their order. It has to find them without the
 * family's code, by brute force or with the simulator.
 */
export function testFamily<Situation>(
  family: DrillFamily<Situation>,
  solve: (situation: Situation, offered: readonly string[], drill: Item) => readonly string[],
): void {
  describe.each(drillLevels)(`${family.id}, level %i:`, { timeout: 600_000 }, (level) => {
    let drills: readonly Item[] = [];
    beforeAll(() => {
      drills = Array.from({ length: Math.max(SEEDS, 200) }, (_, seed) => sampleDrill(family, level, seed));
      return () => void (drills = []);
    }, 600_000);

    test('exactly those options are right that an independent solution finds', () => {
      for (const [seed, drill] of drills.slice(0, SEEDS).entries()) {
        const solved = solve(generateSituation(family, level, seed), offeredBy(drill), drill);
        expect(normaliseDrillAnswer(drill, getCorrectAnswerTexts(drill)), drill.id).toBe(
          normaliseDrillAnswer(drill, solved),
        );
      }
    });

    test('every drill is a sound question whose text fits a phone', () => {
      for (const drill of drills.slice(0, SEEDS)) expect(faultsOf(drill), JSON.stringify(drill)).toEqual([]);
    });

    test('two hundred seeds give at least fifty different questions', () => {
      const questions = drills
        .slice(0, 200)
        .map((drill) =>
          JSON.stringify([
            getFullQuestionText(drill),
            drill.picture,
            'run' in drill && drill.run,
            offeredBy(drill).toSorted(),
          ]),
        );
      expect(new Set(questions).size).toBeGreaterThanOrEqual(50);
    });
  });
}

const offeredBy = (drill: Item): readonly string[] => arrangeItemChoices(drill, 0).parts.map(({ text }) => text);

function faultsOf(drill: Item): readonly string[] {
  const { parts } = arrangeItemChoices(drill, 0);
  // The dots in a network's places are empty positions, not full stops.
  const json = JSON.stringify(drill, (key, value: unknown) => (key === 'places' ? undefined : value));
  const explanations = [drill.solution?.text ?? '', ...(json.match(/(?<="why":")[^"]*/g) ?? [])];
  const rightCount = getCorrectAnswerTexts(drill).length;
  const holds = {
    'the prompt is too long': getFullQuestionText(drill).length <= longest.prompt,
    'an option is too long': parts.every(({ text }) => text.length <= longest.option),
    'an explanation is too long': explanations.every((text) => text.length <= longest.explanation),
    'an explanation is not a sentence': explanations.every((text) => /^[^a-z].* .*\.$/.test(text)),
    'the grid has too many rows':
      !drill.picture || !('rows' in drill.picture) || drill.picture.rows.length <= MOST_ROWS,
    'labels collide in a picture': [drill.picture, drill.solution?.picture].every(
      (picture) =>
        !picture ||
        isTableOrLogs(picture) ||
        findSceneCollisions(layOutPicture(picture, [picture], [], DEFAULT_PICTURE_WIDTH_PX)).length === 0,
    ),
    'its diagram has no axis for the times that it names':
      !('run' in drill) || drill.run.timeAxis !== undefined || !/\b(at|time) \d|\d (ms|seconds?|units)\b/i.test(json),
    'two options have the same text': new Set(parts.map(({ text }) => text)).size === parts.length,
    'two options have the same id': new Set(parts.map(({ id }) => id)).size === parts.length,
    'a value is missing from a sentence': !/undefined|NaN|Infinity|\[object| {2}| [.,]/.test(json),
    'the number of right options does not suit the kind':
      drill.kind === 'multiple'
        ? rightCount > 1 && rightCount < parts.length
        : drill.kind === 'ordering' || rightCount === 1,
  };
  const issues = itemSchema.safeParse({ ...drill, id: 'drill' }).error?.issues ?? [];
  return [
    ...Object.entries(holds).flatMap(([fault, isFine]) => (isFine ? [] : [fault])),
    ...issues.map(({ path, message }) => `${path.join('.')}: ${message}`),
  ];
}
