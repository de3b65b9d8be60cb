import { beforeEach, expect, test } from 'vitest';
import { getDeadlinePace } from '#study/planner/pace.ts';
import { listMinutesChoices } from '#view/screens/minutes/minutes-choices.ts';
import { changeSetting, learner, resetLearner, studyFor } from '#tests/support/planned-day.ts';

const readCollection = async () => (await learner.day()).collection!;

beforeEach(resetLearner);

test.each(['', '5.2'])(
  'the choices agree with Today about a deadline (module: “%s”), before and after saving',
  async (module) => {
    await studyFor(4);
    await changeSetting('readyByModule', module);
    for (const days of [0, 4, 9, 14, 21, 40]) {
      await changeSetting('readyBy', learner.today() + days);
      await changeSetting('minutesPerDay', 10);
      const collection = await readCollection();
      const pace = getDeadlinePace(collection);
      const choices = listMinutesChoices(collection);
      expect(choices.map(({ fit }) => `${fit} `).join('')).toMatch(/^(tooFew )*(tight )*(enough )*$/);
      if (pace.kind !== 'onTrack') {
        const firstEnough = choices.find(({ fit }) => fit === 'enough');
        expect(firstEnough?.minutes).toBe(pace.kind === 'needsMore' ? pace.minutes : undefined);
      }
      for (const { minutes, fit } of choices) {
        await changeSetting('minutesPerDay', minutes);
        expect(getDeadlinePace(await readCollection()).kind === 'onTrack').toBe(fit !== 'tooFew');
      }
    }
  },
);
