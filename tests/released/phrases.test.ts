import { expect, test } from 'vitest';
import { findCurrentPhrases, migrateName, migratePartialQuote } from '#authoring/legacy-wordings/quotes.ts';
import { migrateSystem } from '#authoring/legacy-wordings/conditions.ts';
import { phraseKinds } from '#authoring/legacy-wordings/rewordings.ts';
import { createGameSync } from '#authoring/loaded-protocols.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { truncateReplay, replayAll } from '#simulation/simulator/replay.ts';
import { quotablePhrases, type FrozenRun, type ListedPhraseKind } from './quotable-phrases.ts';
import { linesOf, releases, sample } from './samples.ts';

const ADVICE = 'Courses may quote these phrases. They are frozen, so keep each as it was';

/** The phrases are frozen, so later releases have no list of their own. */
const listed = releases.slice(0, releases.indexOf('46c97dbb') + 1);

test.for(listed)('every phrase that a course could quote from %s is still understood', (release) => {
  const runs = linesOf(sample(`phrases-${release}.jsonl`)).map((line) => JSON.parse(line) as FrozenRun);
  expect(runs).not.toEqual([]);
  expect([...new Set(runs.flatMap(lostPhrases))], ADVICE).toEqual([]);
});

function lostPhrases({ system, path, phrases }: FrozenRun): readonly string[] {
  const game = createGameSync(migrateSystem(system, system));
  if (!game.ok) return [`${system.protocol}: ${game.error.reason}`];
  const played = replayAll(game.value.system, path);
  if (!played.ok) return [`${JSON.stringify(system)} no longer has the run ${path.join(' ')}`];
  return phrases.flatMap(([moves, kind, phrase]) => {
    const present = [...new Set(quotablePhrases[kind](game.value, truncateReplay(played.replay, moves)))];
    if (isUnderstood(system, kind, phrase, present)) return [];
    const now = nearest(phrase, present)
      .map((each) => `“${each}”`)
      .join(', ');
    return [`${system.protocol}, ${kind} (${phraseKinds[kind]}): “${phrase}” is gone; the nearest now: ${now}`];
  });
}

/** Each kind is looked up as the build looks it up. */
function isUnderstood(
  system: PuzzleSystem,
  kind: ListedPhraseKind,
  quote: string,
  present: readonly string[],
): boolean {
  if (kind === 'line' || kind === 'event' || kind === 'sentence') {
    return findCurrentPhrases(system, kind, quote, present).length > 0;
  }
  if (kind === 'mark' || kind === 'evidence') {
    return migratePartialQuote(system, kind, quote, present).every((piece) =>
      present.some((each) => each.includes(piece)),
    );
  }
  return present.includes(migrateName(system, kind, quote));
}

function nearest(phrase: string, present: readonly string[]): readonly string[] {
  const shared = (other: string): number => other.split(' ').filter((word) => phrase.split(' ').includes(word)).length;
  return present.toSorted((one, other) => shared(other) - shared(one)).slice(0, 3);
}
