// @vitest-environment happy-dom
/** No round of the course counts as solved without help after a wrong claim or a wrong tap, whatever comes in between. */
import { describe, expect, test, vi } from 'vitest';
import type { ProvenPuzzle, ProvenRound } from '#content/compiled.ts';
import type { Reason } from '#content/puzzles/puzzle.ts';
import { buildClaimBoard } from '#view/figures/play/claim-board.ts';
import { listBoardTargets } from '#view/figures/stage/target-labels.ts';
import {
  applyAttemptAction,
  startRoundAttempt,
  countHelpUsed,
  getSolutionPath,
  type AttemptAction,
} from '#simulation/puzzles/attempt.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import { isRoundImpossible, isCleanSolve, judgeClaimAnswer } from '#simulation/puzzles/judge.ts';
import { encodeSharedRun, createSharedRun } from '#simulation/puzzles/shared-run.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { createPuzzleModel, type PuzzleModel } from '#view/screens/puzzles/puzzle-model.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { buildRoundGame, coursePuzzles } from '#tests/simulation/puzzles/course-rounds.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { contentWithPuzzle } from '#tests/support/fixture-puzzle.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';

/** Everything that the player can choose or tap in the claim of a round. */
function answersIn({ game, round }: RoundInPlay, { hides }: ProvenPuzzle): readonly Pick<Reason, 'why'>[] {
  const { claim, reasons = [] } = round;
  if (!claim) return reasons;
  if (!claim.facts) return claim.rules;
  const { state, scenery } = buildClaimBoard(game, round, hides);
  return [...claim.rules, ...listBoardTargets(state, scenery.hides).map((words) => judgeClaimAnswer(claim, words))];
}

const rounds = (coursePuzzles as readonly ProvenPuzzle[]).flatMap((puzzle) =>
  puzzle.rounds.map((round): [string, ProvenPuzzle, ProvenRound] => [`${puzzle.id} / ${round.id}`, puzzle, round]),
);

/** The player either plays to the goal or claims that nobody can, and makes the claim on the board or from a list. */
const kindOf = ([, , round]: (typeof rounds)[number]) =>
  `${isRoundImpossible(round)} ${round.claim?.facts !== undefined}`;
const chosen = [...new Set(rounds.map(kindOf))].flatMap((kind) =>
  sampleUntilRelease(
    rounds.filter((each) => kindOf(each) === kind),
    4,
  ),
);

describe.each(chosen)('%s', (_, puzzle, round) => {
  const game = buildRoundGame(round);
  const roundInPlay: RoundInPlay = { round, game, start: resolveOpeningPath(game, round) };
  const answers = answersIn(roundInPlay, puzzle);
  const opening: readonly AttemptAction[] = round.claim ? [{ kind: 'openClaim' }] : [];
  const solution: readonly AttemptAction[] = isRoundImpossible(round)
    ? [...opening, { kind: 'claim', reason: answers.find(({ why }) => why === undefined) }]
    : [{ kind: 'follow', path: getSolutionPath(round) }];
  const mistakes: readonly (readonly AttemptAction[])[] = [
    ...(round.claim && !isRoundImpossible(round) ? [opening] : []),
    ...answers.flatMap((reason): AttemptAction[][] =>
      reason.why === undefined ? [] : [[...opening, { kind: 'claim', reason }]],
    ),
  ];

  test('every wrong answer leaves the round open, and makes its solution one with help', () => {
    const verdictAfter = (actions: readonly AttemptAction[]): string => {
      const attempt = actions.reduce(
        (now, action) => applyAttemptAction(roundInPlay, now, action),
        startRoundAttempt(roundInPlay),
      );
      if (!attempt.isSolved) return 'open';
      return isCleanSolve({ hints: countHelpUsed(attempt), wrongClaims: attempt.wrongClaims }) ? 'alone' : 'with help';
    };
    expect(verdictAfter(solution)).toBe('alone');
    expect(mistakes).not.toEqual([]);
    for (const mistake of mistakes) {
      expect([verdictAfter(mistake), verdictAfter([...mistake, ...solution])]).toEqual(['open', 'with help']);
    }
  });

  test.each(['starting again', 'a reload', 'a link to the round', 'a tab that was open before'])(
    'a mistake is not undone by %s',
    async (escape) => {
      const services = fakeServices(contentWithPuzzle(puzzle));
      const events = () => unwrapValue(services.progress.events());
      const link = encodeSharedRun(
        createSharedRun(game.system, { puzzle: puzzle.id, round: round.id }, replayAll(game.system, []).replay),
      );
      const visit = async (hash: string): Promise<PuzzleModel> => {
        const model = createPuzzleModel(services, puzzle);
        model.watch();
        await model.load(hash);
        return model;
      };
      const first = await visit(link);
      const otherTab = await visit(link);
      for (const action of mistakes[0] ?? []) first.apply(action);
      const stored = () => otherTab.state.value.rows?.[0]?.rounds[round.id]?.open?.wrongClaims;
      await vi.waitFor(() => expect(stored()).toBeGreaterThan(0), { interval: 1 });
      let model = escape === 'starting again' ? first : otherTab;
      if (escape === 'a reload') model = await visit('');
      if (escape === 'a link to the round') model = await visit(link);
      for (const action of [{ kind: 'follow', path: roundInPlay.start } as const, ...solution]) model.apply(action);
      const solves = async () => (await events()).filter(({ kind }) => kind === 'puzzleSolved');
      await vi.waitFor(async () => expect(await solves()).toMatchObject([{ round: round.id, isClean: false }]), {
        interval: 1,
      });
    },
  );
});
