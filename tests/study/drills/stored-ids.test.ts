/** The log only stores a drill's ID, so an ID has to keep producing the question that was originally asked. */
import { expect, test } from 'vitest';
import { hashText } from '#base/random.ts';
import { drillFamilies } from '#study/drills/catalog.ts';
import { drillLevels } from '#study/assessment/drill-metadata.ts';
import { generateSituation } from '#study/drills/build-drill.ts';
import { getCorrectAnswerTexts } from './guessers.ts';
import { sampleDrill } from './sample-drill.ts';

/** The families that ask about a design, which are those whose situation has a `setUp`. */
const designFamilies = drillFamilies.filter((family) =>
  Object.hasOwn(generateSituation(family, 1, 0) as object, 'setUp'),
);

test('the same IDs still give the same design questions, with the same correct answers', () => {
  const digests = designFamilies.map((family) => {
    const drills = drillLevels.flatMap((level) =>
      Array.from({ length: 20 }, (_, seed) => {
        const { prompt, grid } = family.ask(generateSituation(family, level, seed));
        return [prompt, grid, getCorrectAnswerTexts(sampleDrill(family, level, seed))];
      }),
    );
    return [family.id, hashText(JSON.stringify(drills))];
  });
  expect(Object.fromEntries(digests)).toMatchInlineSnapshot(`
    {
      "break-the-failover": 4175950534,
      "break-the-retry": 1182571962,
      "fix-the-failover": 1485865150,
      "fix-the-lock": 2378341359,
      "fix-the-retry": 3948812006,
      "tune-the-quorums": 1344948129,
    }
  `);
});

test.each(designFamilies)('the "already safe" option is correct in about a third of the $id drills', (family) => {
  const drills = Array.from({ length: 300 }, (_, seed) => sampleDrill(family, 2, seed));
  const safeDrills = drills.filter((drill) => /^(None|Neither) /.test(getCorrectAnswerTexts(drill).join()));
  expect(Math.abs(safeDrills.length / drills.length - 1 / 3)).toBeLessThan(0.08);
});
