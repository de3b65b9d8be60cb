import { expect, test } from 'vitest';
import { findCurrentPhrases, migrateName, migratePartialQuote } from '#authoring/legacy-wordings/quotes.ts';
import { migrateSystem } from '#authoring/legacy-wordings/conditions.ts';
import { phraseKinds } from '#authoring/legacy-wordings/rewordings.ts';
import { createGameSync } from '#authoring/loaded-protocols.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { truncateReplay, replayAll } from '#simulation/simulator/replay.ts';
import { quotablePhrases, type FrozenRun, type ListedPhraseKind } from './quotable-phrases.ts';
import { linesOf, releases, sample } from './samples.ts';

const FAILURE_ADVICE = 'Courses may quote these phrases. They are frozen, so keep each as it was';

/** The phrases are frozen, so releases after 46c97dbb don't have their own list. */
const releasesWithPhrases = releases.slice(0, releases.indexOf('46c97dbb') + 1);

test.for(releasesWithPhrases)('every phrase that a course could quote in %s is still recognised', (release) => {
  const runs = linesOf(sample(`phrases-${release}.jsonl`)).map((line) => JSON.parse(line) as FrozenRun);
  expect(runs).not.toEqual([]);
  expect([...new Set(runs.flatMap(findLostPhrases))], FAILURE_ADVICE).toEqual([]);
});

function findLostPhrases({ system, path, phrases }: FrozenRun): readonly string[] {
  const gameResult = createGameSync(migrateSystem(system, system));
  if (!gameResult.ok) return [`${system.protocol}: ${gameResult.error.reason}`];
  const replayResult = replayAll(gameResult.value.system, path);
  if (!replayResult.ok) return [`${JSON.stringify(system)} no longer has the run ${path.join(' ')}`];
  return phrases.flatMap(([moveCount, kind, phrase]) => {
    const currentPhrases = [
      ...new Set(quotablePhrases[kind](gameResult.value, truncateReplay(replayResult.replay, moveCount))),
    ];
    if (isRecognised(system, kind, phrase, currentPhrases)) return [];
    const suggestions = findSimilarPhrases(phrase, currentPhrases)
      .map((suggestion) => `“${suggestion}”`)
      .join(', ');
    return [`${system.protocol}, ${kind} (${phraseKinds[kind]}): “${phrase}” is gone; the nearest now: ${suggestions}`];
  });
}

/** Looks up each kind of phrase the same way as the build does. */
function isRecognised(
  system: PuzzleSystem,
  kind: ListedPhraseKind,
  quote: string,
  currentPhrases: readonly string[],
): boolean {
  if (kind === 'line' || kind === 'event' || kind === 'sentence') {
    return findCurrentPhrases(system, kind, quote, currentPhrases).length > 0;
  }
  if (kind === 'mark' || kind === 'evidence') {
    return migratePartialQuote(system, kind, quote, currentPhrases).every((segment) =>
      currentPhrases.some((phrase) => phrase.includes(segment)),
    );
  }
  return currentPhrases.includes(migrateName(system, kind, quote));
}

/** Returns the three current phrases that have the most words in common with `phrase`. */
function findSimilarPhrases(phrase: string, currentPhrases: readonly string[]): readonly string[] {
  const countSharedWords = (candidate: string): number =>
    candidate.split(' ').filter((word) => phrase.split(' ').includes(word)).length;
  return currentPhrases.toSorted((a, b) => countSharedWords(b) - countSharedWords(a)).slice(0, 3);
}
