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

/** Maps each scene name from an earlier release to the closest current scene. */
const legacyNames: ReadonlyMap<string, string> = new Map([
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

/**
 * Returns the scenes whose names start with one of the prefixes, or all scenes if there are no prefixes. A legacy name
 * selects its successor, which is returned under the legacy name. Fails with the prefixes that match nothing.
 */
export function selectScenes(prefixes: readonly string[]): Result<readonly ScreenshotScene[], readonly string[]> {
  const unmatchedPrefixes = prefixes.filter((prefix) => findScenesByPrefix(prefix).length === 0);
  if (unmatchedPrefixes.length > 0) return failed(unmatchedPrefixes);
  return ok(prefixes.length === 0 ? allScenes : [...new Set(prefixes.flatMap(findScenesByPrefix))]);
}

function findScenesByPrefix(prefix: string): readonly ScreenshotScene[] {
  const successor = allScenes.find(({ name }) => name === legacyNames.get(prefix));
  return successor ? [{ ...successor, name: prefix }] : allScenes.filter(({ name }) => name.startsWith(prefix));
}
