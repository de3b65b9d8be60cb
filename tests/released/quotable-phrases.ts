/** Lists the simulator phrases that a course can quote at a given position in a run. */
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { formatMessageEvidence, formatForbiddenMove } from '#view/figures/game-replay/final-board.ts';
import { listMarkablePhrases } from '#view/figures/board-model/marks.ts';
import { traceToRun } from '#view/figures/trace-to-run/trace-to-run.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { lastState, type Replay } from '#simulation/simulator/replay.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';
import type { World } from '#simulation/simulator/world.ts';

/**
 * The kinds of phrase that a course can quote, and the content keys in which each appears. `said` and `unsaid` quote
 * parts of an `event`.
 */
export const phraseKinds = {
  line: 'a move in the moves or faults of a simulation',
  event: 'a step of a figure, in says',
  timer: 'a timer, in showsTimers',
  sentence: 'a move of a game, in start, nearMiss or why',
  move: 'the name of a move, in the moves of a system, a trap or a refusal',
  mark: 'a phrase on a machine, in marks or causes',
  evidence: 'a message or a forbidden move, in evidence',
  fact: 'the name of a fact, in shows or hides',
  observation: 'an observation, in a condition or a part of a goal',
  value: 'the value of an observation, in a condition',
  invariant: 'an invariant, in breaks',
} as const;

export type PhraseKind = keyof typeof phraseKinds;

/**
 * A line of `samples/phrases-*.jsonl`: a run, and the phrases that could be quoted after a given number of its moves.
 */
export interface FrozenRun {
  readonly system: PuzzleSystem;
  readonly path: readonly number[];
  readonly phrases: readonly (readonly [moves: number, kind: PhraseKind, phrase: string])[];
}

type AnyReplay = Replay<unknown, unknown>;
type ClusterReplay = Replay<World<AnyProtocol>, Move<AnyProtocol>>;

export const quotablePhrases: Readonly<Record<PhraseKind, (game: Game, replay: AnyReplay) => readonly string[]>> = {
  line: (game, replay) => {
    const { picture } = game;
    if (picture.kind !== 'worlds') return [];
    const moves = listNextMoves(game, replay) as ClusterReplay['moves'];
    return moves.map((move) => formatScriptLine(picture.config, lastState(replay as ClusterReplay), move));
  },
  event: (game, replay) => listEventTexts(game, replay as ClusterReplay),
  timer: (game, replay) => listTimerLabels(game, listNextMoves(game, replay) as ClusterReplay['moves']),
  sentence: (game, replay) => listNextMoves(game, replay).map((move) => game.describeMove(lastState(replay), move)),
  move: (game, replay) => listNextMoves(game, replay).flatMap((move) => game.listMoveNames(move)),
  mark: (game, replay) => game.board(lastState(replay)).nodes.flatMap(listMarkablePhrases),
  evidence: (game, replay) => {
    const board = game.board(lastState(replay));
    const forbiddenMoves = game.forbidden?.(lastState(replay)) ?? [];
    return [
      ...board.messages.map(formatMessageEvidence),
      ...forbiddenMoves.map(({ handle }) => formatForbiddenMove(board, handle)),
    ];
  },
  fact: (game, replay) =>
    game
      .board(lastState(replay))
      .nodes.flatMap(({ summary: { facts = [], row } }) => [...facts, ...(row ? [row] : [])].map(({ name }) => name)),
  observation: (game) => Object.keys(game.observations),
  value: (game, replay) =>
    Object.values(game.observations)
      .map((observe) => observe(lastState(replay)))
      .filter((value) => typeof value === 'string'),
  invariant: (game) => game.invariants.map(({ name }) => name),
};

const listNextMoves = (game: Game, replay: AnyReplay): readonly unknown[] => game.system.moves(lastState(replay));

const listTimerLabels = ({ picture }: Game, moves: ClusterReplay['moves']): readonly string[] =>
  moves.flatMap((move) =>
    picture.kind === 'worlds' && move.kind === 'fire' ? [picture.config.protocol.labels.timer(move.timer)] : [],
  );

function listEventTexts(game: Game, { states, moves }: ClusterReplay): readonly string[] {
  const [initialWorld, ...worlds] = states;
  if (game.picture.kind !== 'worlds' || !initialWorld) return [];
  const timedMoves = moves.map((move, index) => ({ at: 4 * (index + 1), move, world: worlds[index] ?? initialWorld }));
  const options = {
    scale: 1,
    showsClocks: true,
    showsRows: true,
    showsTimers: listTimerLabels(game, moves),
    hides: [],
  };
  return traceToRun(game.picture.config, initialWorld, timedMoves, options).events.map(({ text }) => text);
}
