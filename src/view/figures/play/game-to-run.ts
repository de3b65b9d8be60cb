/** Turns the moves that were made in a game into a run for the diagram. */
import { assert } from '#base/assert.ts';
import type { Run, RunEvent } from '#content/figures/figure.ts';
import type { GameDiagramEvent } from '#simulation/puzzles/games/game-entry.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { Replay } from '#simulation/simulator/replay.ts';
import type { TimedMove } from '#simulation/simulator/schedule.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';
import type { World } from '#simulation/simulator/world.ts';
import { TIME_UNITS_PER_MOVE } from '#view/figures/runs/diagram-time.ts';
import { toDrawnCells } from '#view/figures/runs/drawn-cells.ts';

/** In a game written by hand, messages have no travel time of their own, so each is drawn with this length. */
const UNITS_A_MESSAGE = 3;

/** For a game that is written by hand. The run of a protocol becomes a story directly. */
export function gameToRun(game: Game, { states, moves }: Replay<unknown, unknown>): Run {
  assert(game.picture.kind === 'steps', 'only a game that is written by hand draws its own moves');
  const { draw } = game.picture;
  const events = moves.flatMap((step, index) => {
    const before = states[index];
    const after = states[index + 1];
    const text = `${game.describeMove(before, step)}.`;
    const drawn = draw(before, step, after);
    const sentAt = (index + 1) * TIME_UNITS_PER_MOVE;
    // If a step also sends a message to this node, the change is drawn when the message arrives.
    const isAnEffect = (event: GameDiagramEvent): boolean =>
      event.kind === 'local' && drawn.some((cause) => cause.kind === 'message' && cause.to === event.node);
    const was = rowsOf(game, before);
    const is = rowsOf(game, after);
    return drawn.map((event): RunEvent => {
      const plain = eventOf(event, isAnEffect(event) ? sentAt + UNITS_A_MESSAGE : sentAt, text);
      if (event.kind !== 'local' || plain.kind !== 'local') return plain;
      // A log that has changed is drawn whole, so that one sees an entry being replaced.
      const cells = is[event.node] ?? [];
      const hasChanged = cells.length > 0 && JSON.stringify(cells) !== JSON.stringify(was[event.node]);
      return hasChanged ? { ...plain, cells } : plain;
    });
  });
  return { nodes: game.names.map((name, node) => ({ id: `n${node}`, name })), events };
}

const rowsOf = (game: Game, state: unknown) => game.board(state).nodes.map(({ summary }) => toDrawnCells(summary));

function eventOf(event: GameDiagramEvent, at: number, text: string): RunEvent {
  const { kind, label } = event;
  return kind === 'message'
    ? { kind, at, arrives: at + UNITS_A_MESSAGE, from: `n${event.from}`, to: `n${event.to}`, label, text }
    : { kind, at, node: `n${event.node}`, label, text };
}

/** The moves as authors write them, which is how the lab takes them over. Games written by hand have none. */
export const replayToScript = ({ picture }: Game, { states, moves }: Replay<unknown, unknown>): readonly string[] =>
  picture.kind === 'worlds'
    ? moves.map((move, index) =>
        formatScriptLine(picture.config, states[index] as World<AnyProtocol>, move as TimedMove<AnyProtocol>['move']),
      )
    : [];
