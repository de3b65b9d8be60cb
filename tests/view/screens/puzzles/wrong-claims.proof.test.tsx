/**
 * After a wrong claim or a wrong tap, no round in the course counts as solved without help, whatever happens in
 * between.
 */
import { describe, expect, test, vi } from 'vitest';
import type { ProvenPuzzle, ProvenRound } from '#content/compiled.ts';
import { buildClaimBoard } from '#view/figures/game-replay/claim-board.ts';
import { listBoardTargets } from '#view/figures/board/target-labels.ts';
import {
  applyAttemptAction,
  startRoundAttempt,
  countHelpUsed,
  getSolutionPath,
  type AttemptAction,
} from '#simulation/puzzles/attempt.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import { isRoundImpossible, isCleanSolve, judgeClaimAnswer, type ClaimAnswer } from '#simulation/puzzles/judge.ts';
import { encodeSharedRun, createSharedRun } from '#simulation/puzzles/shared-run.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { createPuzzleModel, type PuzzleModel } from '#view/screens/puzzles/puzzle-model.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { buildRoundGame, coursePuzzles } from '#tests/simulation/puzzles/course-rounds.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { contentWithPuzzle } from '#tests/support/fixture-puzzle.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';

/** Lists everything that the player can choose or tap when claiming that the round is impossible. */
function listClaimAnswers({ game, round }: RoundInPlay, { hides }: ProvenPuzzle): readonly ClaimAnswer[] {
  const { claim } = round;
  if (!claim.facts) return claim.rules;
  const { state, fixedLayout } = buildClaimBoard(game, round, hides);
  return [...claim.rules, ...listBoardTargets(state, fixedLayout.hides).map((label) => judgeClaimAnswer(claim, label))];
}

const rounds = (coursePuzzles as readonly ProvenPuzzle[]).flatMap((puzzle) =>
  puzzle.rounds.map((round): [string, ProvenPuzzle, ProvenRound] => [`${puzzle.id} / ${round.id}`, puzzle, round]),
);

/** Groups rounds by whether they're impossible, and by whether the claim is made on the board or from a list. */
const getRoundKind = ([, , round]: (typeof rounds)[number]) =>
  `${isRoundImpossible(round)} ${round.claim.facts !== undefined}`;
// Except in a release run or a full sweep, only a sample of each kind of round is tested.
const sampledRounds = [...new Set(rounds.map(getRoundKind))].flatMap((kind) =>
  sampleUntilRelease(
    rounds.filter((entry) => getRoundKind(entry) === kind),
    4,
  ),
);

describe.each(sampledRounds)('%s', (_, puzzle, round) => {
  const game = buildRoundGame(round);
  const roundInPlay: RoundInPlay = { round, game, start: resolveOpeningPath(game, round) };
  const answers = listClaimAnswers(roundInPlay, puzzle);
  const openClaimActions: readonly AttemptAction[] = [{ kind: 'openClaim' }];
  // Only wrong answers have a `why`.
  const solution: readonly AttemptAction[] = isRoundImpossible(round)
    ? [...openClaimActions, { kind: 'claim', reason: answers.find(({ why }) => why === undefined)! }]
    : [{ kind: 'follow', path: getSolutionPath(round) }];
  /** Each mistake is a list of actions. In a possible round, just opening the claim is already a mistake. */
  const mistakes: readonly (readonly AttemptAction[])[] = [
    ...(!isRoundImpossible(round) ? [openClaimActions] : []),
    ...answers.flatMap((reason): AttemptAction[][] =>
      reason.why === undefined ? [] : [[...openClaimActions, { kind: 'claim', reason }]],
    ),
  ];

  test('every wrong answer leaves the round open, and solving it afterwards counts as solved with help', () => {
    const getVerdictAfter = (actions: readonly AttemptAction[]): string => {
      const attempt = actions.reduce(
        (current, action) => applyAttemptAction(roundInPlay, current, action),
        startRoundAttempt(roundInPlay),
      );
      if (!attempt.isSolved) return 'open';
      return isCleanSolve({ hints: countHelpUsed(attempt), wrongClaims: attempt.wrongClaims }) ? 'alone' : 'with help';
    };
    expect(getVerdictAfter(solution)).toBe('alone');
    expect(mistakes).not.toEqual([]);
    for (const mistake of mistakes) {
      expect([getVerdictAfter(mistake), getVerdictAfter([...mistake, ...solution])]).toEqual(['open', 'with help']);
    }
  });

  test.each(['starting again', 'a reload', 'a link to the round', 'a tab that was open before'])(
    'a mistake isn’t erased by %s',
    async (recovery) => {
      const services = fakeServices(contentWithPuzzle(puzzle));
      const readEvents = () => unwrapValue(services.progress.events());
      const link = encodeSharedRun(
        createSharedRun(game.system, { puzzle: puzzle.id, round: round.id }, replayAll(game.system, []).replay),
      );
      const openPuzzle = async (hash: string): Promise<PuzzleModel> => {
        const model = createPuzzleModel(services, puzzle);
        model.watch();
        await model.load(hash);
        return model;
      };
      const firstTab = await openPuzzle(link);
      const otherTab = await openPuzzle(link);
      for (const action of mistakes[0] ?? []) firstTab.apply(action);
      const getStoredWrongClaims = () => otherTab.state.value.rows?.[0]?.rounds[round.id]?.open?.wrongClaims;
      await vi.waitFor(() => expect(getStoredWrongClaims()).toBeGreaterThan(0), { interval: 1 });
      // The player continues in the same tab, in the other tab or in a newly opened one, and returns to the round's
      // opening before solving it.
      let model = recovery === 'starting again' ? firstTab : otherTab;
      if (recovery === 'a reload') model = await openPuzzle('');
      if (recovery === 'a link to the round') model = await openPuzzle(link);
      for (const action of [{ kind: 'follow', path: roundInPlay.start } as const, ...solution]) model.apply(action);
      const readSolvedEvents = async () => (await readEvents()).filter(({ kind }) => kind === 'puzzleSolved');
      await vi.waitFor(
        async () => expect(await readSolvedEvents()).toMatchObject([{ round: round.id, isClean: false }]),
        {
          interval: 1,
        },
      );
    },
  );
});
