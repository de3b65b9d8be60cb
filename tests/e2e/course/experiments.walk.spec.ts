/**
 * Makes a prediction for every figure in the articles, by touch or with the keyboard, and checks the figure's text
 * version.
 */
import { assert } from '#base/assert.ts';
import { expect } from '#tests/e2e/support/app-test.ts';
import { findAxeViolations } from '#tests/e2e/support/axe.ts';
import { pressWithKeyboard } from '#tests/e2e/support/keyboard.ts';
import { test as sharedTabTest } from '#tests/e2e/support/shared-tab-test.ts';
import { listExperiments, pressByTouch, playExperiment } from '#tests/e2e/support/play-experiment.ts';

/** The figures alternate between touch and keyboard input. */
const cases = ['5.1', '5.2', '5.3']
  .flatMap(listExperiments)
  .map((experiment, index) => ({ experiment, by: index % 2 === 0 ? 'touch' : 'keyboard' }));
assert(cases.length > 0, 'the course has figures with a prediction');

for (const { experiment, by: inputMethod } of cases) {
  sharedTabTest(`the figure ${experiment.path} works by ${inputMethod} and as text`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await playExperiment(page, experiment, inputMethod === 'touch' ? pressByTouch : pressWithKeyboard);
    expect(await findAxeViolations(page, { resultTypes: ['violations'] })).toEqual([]);
  });
}
