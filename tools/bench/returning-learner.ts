import { loadContentFromDisk } from '#build/content/content-from-disk.ts';
import { systemClock } from '#device/services/browser/clock.ts';
import { createScriptedLearner } from '#tests/support/scripted-learner.ts';

/**
 * Returns the backup of a learner who has read the first module, reviewed on four days, and has many cards due today.
 */
export async function createReturningLearnerBackup(root: string): Promise<string> {
  const { content } = loadContentFromDisk(root).visit();
  const learner = createScriptedLearner(content, systemClock.now());
  const module = await content.module('5.1');
  if (!module) throw new Error('The track has no module 5.1.');
  learner.goTo(40);
  for (const section of module.module.sections) await learner.read(module, section);
  await learner.append(
    { kind: 'settingChanged', name: 'newCardsPerDay', value: 60 },
    { kind: 'settingChanged', name: 'minutesPerDay', value: 60 },
  );
  for (const daysAgo of [40, 38, 35, 30]) {
    learner.goTo(daysAgo);
    await learner.review('good');
  }
  return learner.backup();
}
