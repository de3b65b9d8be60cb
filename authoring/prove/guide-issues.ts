/** The checks of a guide that need no search. */
import type { Puzzle, Round } from '#content/puzzles/puzzle.ts';
import { matchesHighlightPhrase } from '#view/figures/timeline/ending.ts';
import { hasTimeline, buildStory } from '#view/figures/timeline/story.ts';
import { findConditionErrors, findUnknownObservations } from '#simulation/puzzles/game-condition.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import { canonicalJson, formatDigest, hash64 } from '#simulation/simulator/digest.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { issueAt, issueIf, type ContentIssue, type Located } from '../issue.ts';

/** Rewording these keys doesn't change what the solver finds. */
const WORDING = new Set(['label', 'says', 'whyNot', 'why', 'counter']);

export function computeGuideDigest({ system, goal, start, nearMiss, guide }: Round): string {
  const rules: unknown = JSON.parse(
    JSON.stringify(guide, (key, value: unknown) => (WORDING.has(key) ? undefined : value)),
  );
  return formatDigest(hash64(canonicalJson({ system, goal, start, nearMiss, rules })));
}

/** Mistakes that would stop the solver from checking the guide. The round's guide includes that of its puzzle. */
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
    ...conditions.flatMap((each) => (each ? findConditionErrors(each, game, game.system.init()) : [])),
    ...findUnknownObservations(counter, game),
    ...(new Set(labels).size < labels.length ? ['two actions have the same label'] : []),
  ].map((reason) => issueAt(located, 'guide', reason));
}

export function checkGuideProofIsFresh(located: Located<Round>): readonly ContentIssue[] {
  const round = located.value;
  const isStale = round.guide !== undefined && round.guideProof?.digest !== computeGuideDigest(round);
  return issueIf(isStale, located, 'guideProof', 'the solver hasn’t checked this guide yet; run npm run prove');
}

/** Each highlight must name an event of the stored solutions, or of the example attempt if there are none. */
export function checkHighlights(located: Located<Round>, game: Game, puzzle: Puzzle): readonly ContentIssue[] {
  const round = located.value;
  const { truth, guideProof } = round;
  const telling = { ...puzzle.timeline, ...round.timeline, hides: puzzle.hides };
  if (!telling.highlights || !truth || !hasTimeline(game)) return [];
  const runs =
    truth.kind === 'possible'
      ? [truth.path, guideProof?.path ?? truth.path].map((path) => replayAll(game.system, path).replay)
      : [replayAll(game.system, resolveNearMissPath(game, round)).replay];
  const stories = runs.map((run) => buildStory(game, run, telling));
  return telling.highlights.flatMap((phrase) => {
    const story = stories.find(
      ({ events, names }) => !events.some((event) => matchesHighlightPhrase(event, names, phrase)),
    );
    const labels = story?.events.flatMap((event) =>
      matchesHighlightPhrase(event, story.names, '{any}') && 'node' in event
        ? `${story.names[event.node]}: ${event.label}`
        : [],
    );
    return labels
      ? issueAt(located, 'timeline.highlights', `nothing says “${phrase}”; there are ${labels.join('; ')}`)
      : [];
  });
}
