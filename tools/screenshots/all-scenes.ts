import { failed, ok, type Result } from '#base/result.ts';
import type { ScreenshotScene } from './scene.ts';
import { backupScenes } from './backup-scenes.ts';
import { boardScenes } from './board-scenes.ts';
import { designScenes } from './design-scenes.ts';
import { labScenes } from './lab-scenes.ts';
import { learnerScenes } from './learner-scenes.ts';
import { otherScenes } from './other-scenes.ts';
import { practiceScenes } from './practice-scenes.ts';
import { readingScenes } from './reading-scenes.ts';
import { syncScenes } from './sync-scenes.ts';
import { tabScenes } from './tab-scenes.ts';

export const allScenes: readonly ScreenshotScene[] = [
  ...tabScenes,
  ...readingScenes,
  ...practiceScenes,
  ...labScenes,
  ...boardScenes,
  ...designScenes,
  ...learnerScenes,
  ...otherScenes,
  ...backupScenes,
  ...syncScenes,
];

/** Names that a release had, each with the scene that comes nearest today. */
const formerNames: ReadonlyMap<string, string> = new Map([
  ['step-predict', 'reader-figure'],
  ['design-advice', 'design-alternative'],
  ['design-unseen-losses', 'design-answers'],
  ['design-fix', 'design-compare'],
  ['today-check-is-next', 'today'],
  ['module-not-begun', 'module-unfolded'],
  ['review-ahead', 'cards-cram'],
  ['questions', 'your-system'],
  ['you-delete', 'settings-delete'],
  ['settings-sent', 'settings-save-or-send'],
  ['designs', 'your-system'],
  ['incident', 'outage-alert'],
  ['incident-run', 'outage-evidence'],
  ['incident-changes', 'outage-ending'],
  ['outage-symptoms', 'outage-alert'],
  ['outage-frames', 'outage-verdict'],
  ['reader-case', 'reader-incident'],
  ['reader-shards', 'reader-frames'],
  ['reader-blast-radius', 'reader-screen'],
  ['reader-ephemeral-nodes', 'reader-screen'],
  ['reader-commit', 'reader-screen'],
  ['design-steps', 'design-alternative'],
]);

/** The scenes whose names begin with one of the words, or all without a word. Fails with the words that name none. */
export function selectScenes(words: readonly string[]): Result<readonly ScreenshotScene[], readonly string[]> {
  const unknown = words.filter((word) => namedBy(word).length === 0);
  if (unknown.length > 0) return failed(unknown);
  return ok(words.length === 0 ? allScenes : [...new Set(words.flatMap(namedBy))]);
}

function namedBy(word: string): readonly ScreenshotScene[] {
  const successor = allScenes.find(({ name }) => name === formerNames.get(word));
  return successor ? [{ ...successor, name: word }] : allScenes.filter(({ name }) => name.startsWith(word));
}
