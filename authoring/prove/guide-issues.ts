/** The checks on a round's guide that don't need a search. */
import type { Puzzle, Round } from '#content/puzzles/puzzle.ts';
import { matchesHighlightPhrase } from '#view/figures/timeline/ending.ts';
import { hasTimeline, buildStory } from '#view/figures/timeline/story.ts';
import { findConditionErrors, findUnknownObservations } from '#simulation/puzzles/game-condition.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import { canonicalJson, formatDigest, hash64 } from '#simulation/simulator/digest.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { issueAt, issueIf, type ContentIssue, type Located } from '../issue.ts';

/** These keys only hold wording, so editing them doesn't change what the solver finds. */
const WORDING_KEYS = new Set(['label', 'says', 'whyNot', 'why', 'counter']);

export function computeGuideDigest({ system, goal, start, nearMiss, guide }: Round): string {
  const rules: unknown = JSON.parse(
    JSON.stringify(guide, (key, value: unknown) => (WORDING_KEYS.has(key) ? undefined : value)),
  );
  return formatDigest(hash64(canonicalJson({ system, goal, start, nearMiss, rules })));
}

/**
 * Reports errors that would stop the solver from checking the guide. The round's guide must already include the
 * puzzle's (see `mergeSharedGuide`).
 */
export function checkGuideNames(located: Located<Round>, game: Game): readonly ContentIssue[] {
  const { guide } = located.value;
  if (!guide) return [];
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

/** Each highlight must match an event in every stored solution or, for an impossible round, in the example attempt. */
export function checkHighlights(located: Located<Round>, game: Game, puzzle: Puzzle): readonly ContentIssue[] {
  const round = located.value;
  const { truth, guideProof } = round;
  const storyOptions = { ...puzzle.timeline, ...round.timeline, hides: puzzle.hides };
  if (!storyOptions.highlights || !truth || !hasTimeline(game)) return [];
  const runs =
    truth.kind === 'possible'
      ? [truth.path, guideProof?.path ?? truth.path].map((path) => replayAll(game.system, path).replay)
      : [replayAll(game.system, resolveNearMissPath(game, round)).replay];
  const stories = runs.map((run) => buildStory(game, run, storyOptions));
  return storyOptions.highlights.flatMap((phrase) => {
    const unmatchedStory = stories.find(
      ({ events, names }) => !events.some((event) => matchesHighlightPhrase(event, names, phrase)),
    );
    const labels = unmatchedStory?.events.flatMap((event) =>
      matchesHighlightPhrase(event, unmatchedStory.names, '{any}') && 'node' in event
        ? `${unmatchedStory.names[event.node]}: ${event.label}`
        : [],
    );
    return labels
      ? issueAt(located, 'timeline.highlights', `nothing says “${phrase}”; there are ${labels.join('; ')}`)
      : [];
  });
}
