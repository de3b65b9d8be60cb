/** Lists what a course can quote in a position. */
import type { PhraseKind } from '#authoring/legacy-wordings/rewordings.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { formatMessageEvidence, formatForbiddenMove } from '#view/figures/play/final-board.ts';
import { listMarkablePhrases } from '#view/figures/play/marks.ts';
import { traceToRun } from '#view/figures/runs/trace-to-run.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { lastState, type Replay } from '#simulation/simulator/replay.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';
import type { World } from '#simulation/simulator/world.ts';

/** `said` quotes pieces of the phrases that `event` lists. */
export type ListedPhraseKind = Exclude<PhraseKind, 'said'>;

/** A line of `samples/phrases-*.jsonl`: a run, and what could be quoted after so many of its moves. */
export interface FrozenRun {
  readonly system: PuzzleSystem;
  readonly path: readonly number[];
  readonly phrases: readonly (readonly [moves: number, kind: ListedPhraseKind, phrase: string])[];
}

type Played = Replay<unknown, unknown>;
type Cluster = Replay<World<AnyProtocol>, Move<AnyProtocol>>;

export const quotablePhrases: Readonly<Record<ListedPhraseKind, (game: Game, replay: Played) => readonly string[]>> = {
  line: (game, replay) => {
    const { picture } = game;
    if (picture.kind !== 'worlds') return [];
    const moves = movesAfter(game, replay) as Cluster['moves'];
    return moves.map((move) => formatScriptLine(picture.config, lastState(replay as Cluster), move));
  },
  event: (game, replay) => eventsOf(game, replay as Cluster),
  timer: (game, replay) => timersOf(game, movesAfter(game, replay) as Cluster['moves']),
  sentence: (game, replay) => movesAfter(game, replay).map((move) => game.describeMove(lastState(replay), move)),
  move: (game, replay) => movesAfter(game, replay).flatMap((move) => game.listMoveNames(move)),
  mark: (game, replay) => game.board(lastState(replay)).nodes.flatMap(listMarkablePhrases),
  evidence: (game, replay) => {
    const board = game.board(lastState(replay));
    const forbidden = game.forbidden?.(lastState(replay)) ?? [];
    return [
      ...board.messages.map(formatMessageEvidence),
      ...forbidden.map(({ handle }) => formatForbiddenMove(board, handle)),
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

const movesAfter = (game: Game, replay: Played): readonly unknown[] => game.system.moves(lastState(replay));

const timersOf = ({ picture }: Game, moves: Cluster['moves']): readonly string[] =>
  moves.flatMap((move) =>
    picture.kind === 'worlds' && move.kind === 'fire' ? [picture.config.protocol.labels.timer(move.timer)] : [],
  );

function eventsOf(game: Game, { states, moves }: Cluster): readonly string[] {
  const [start, ...worlds] = states;
  if (game.picture.kind !== 'worlds' || !start) return [];
  const happenings = moves.map((move, index) => ({ at: 4 * (index + 1), move, world: worlds[index] ?? start }));
  const options = { scale: 1, showsClocks: true, showsRows: true, showsTimers: timersOf(game, moves), hides: [] };
  return traceToRun(game.picture.config, start, happenings, options).events.map(({ text }) => text);
}
