/**
 * Checks on a round's guide and timeline highlights that don't need a search. A guide has `actions` (buttons), `chains`
 * (routine moves that follow a tap) and `mistakes` (explained ways to lose).
 */
import type { Puzzle, Round } from '#content/puzzles/puzzle.ts';
import { matchesHighlightPhrase } from '#view/figures/timeline/ending.ts';
import { hasTimeline, buildTimeline } from '#view/figures/timeline/events.ts';
import { findConditionErrors, findUnknownObservations } from '#simulation/puzzles/game-condition.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import { canonicalJson, formatDigest, hash64 } from '#simulation/simulator/digest.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { issueAt, issueIf, type ContentIssue, type Located } from '../issue.ts';

/** These keys only hold wording, so editing them doesn't change what the solver finds. */
const WORDING_KEYS = new Set(['label', 'says', 'whyNot', 'cause', 'why', 'counter']);

/**
 * Hashes the round's setup and guide, so that a stale `guideProof` can be detected. The guide's wording is left out.
 */
export function computeGuideDigest({ system, goal, start, nearMiss, guide }: Round): string {
  const guideWithoutWording: unknown = JSON.parse(
    JSON.stringify(guide, (key, value: unknown) => (WORDING_KEYS.has(key) ? undefined : value)),
  );
  return formatDigest(hash64(canonicalJson({ system, goal, start, nearMiss, rules: guideWithoutWording })));
}

/**
 * Reports unsupported keys, invalid conditions, unknown observations and duplicate labels in a guide. Call
 * `mergeSharedGuide` on the round first.
 */
export function checkGuideIsProvable(located: Located<Round>, game: Game): readonly ContentIssue[] {
  const { guide } = located.value;
  if (!guide) return [];
  // Only a protocol's game has a timeline. A hand-written game doesn't.
  if (!hasTimeline(game) && Object.keys(guide).some((key) => key !== 'mistakes')) {
    return [issueAt(located, 'guide', 'the guide of a hand-written game can only have mistakes')];
  }
  const { actions = [], chains = [], mistakes = [], counter = '' } = guide;
  const conditions = [
    ...[...actions, ...chains, ...mistakes].map(({ when }) => when),
    ...actions.map(({ until }) => until),
    ...mistakes.map(({ before }) => before?.when),
  ];
  const labels = actions.map(({ label }) => label);
  return [
    ...conditions.flatMap((condition) => (condition ? findConditionErrors(condition, game, game.system.init()) : [])),
    ...findUnknownObservations(counter, game),
    ...(new Set(labels).size < labels.length ? ['two actions have the same label'] : []),
  ].map((reason) => issueAt(located, 'guide', reason));
}

export function checkGuideProofIsFresh(located: Located<Round>): readonly ContentIssue[] {
  const round = located.value;
  const isStale = round.guide !== undefined && round.guideProof?.digest !== computeGuideDigest(round);
  return issueIf(isStale, located, 'guideProof', 'the solver hasn’t checked this guide yet; run npm run prove');
}

/**
 * Each highlight must match an event in every stored solution or, if the round is impossible, in its failed example
 * attempt (`nearMiss`). `truth` is the solver's stored result.
 */
export function checkHighlights(located: Located<Round>, game: Game, puzzle: Puzzle): readonly ContentIssue[] {
  const round = located.value;
  const { truth, guideProof } = round;
  const timelineOptions = { ...puzzle.timeline, ...round.timeline, hides: puzzle.hides };
  if (!timelineOptions.highlights || !truth || !hasTimeline(game)) return [];
  const runs =
    truth.kind === 'possible'
      ? [truth.path, guideProof?.path ?? truth.path].map((path) => replayAll(game.system, path).replay)
      : [replayAll(game.system, resolveNearMissPath(game, round)).replay];
  const timelines = runs.map((run) => buildTimeline(game, run, timelineOptions));
  return timelineOptions.highlights.flatMap((phrase) => {
    const unmatchedTimeline = timelines.find(
      ({ events, names }) => !events.some((event) => matchesHighlightPhrase(event, names, phrase)),
    );
    // `{any}` matches any text, so this lists every event that a highlight could name. It's `undefined` if all
    // timelines match.
    const availableLabels = unmatchedTimeline?.events.flatMap((event) =>
      matchesHighlightPhrase(event, unmatchedTimeline.names, '{any}') && 'node' in event
        ? `${unmatchedTimeline.names[event.node]}: ${event.label}`
        : [],
    );
    return availableLabels
      ? issueAt(located, 'timeline.highlights', `nothing says “${phrase}”; there are ${availableLabels.join('; ')}`)
      : [];
  });
}
