/** Converts the moves made in a game to a run that the diagram can draw. */
import { isDeepEqual } from '#base/deep-equal.ts';
import { assert } from '#base/assert.ts';
import type { Run, RunEvent } from '#content/figures/figure.ts';
import type { GameDiagramEvent } from '#simulation/puzzles/games/game-entry.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { Replay } from '#simulation/simulator/replay.ts';
import type { TimedMove } from '#simulation/simulator/schedule.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';
import type { World } from '#simulation/simulator/world.ts';
import { TIME_UNITS_PER_MOVE } from '#view/figures/trace-to-run/diagram-time.ts';
import { toDrawnCells } from '#view/figures/trace-to-run/drawn-cells.ts';

/** Messages in a hand-written game have no latency, so each is drawn as taking this many units of time. */
const TIME_UNITS_PER_MESSAGE = 3;

/** Only for hand-written games. A protocol's run is converted directly to a timeline instead. */
export function gameToRun(game: Game, { states, moves }: Replay<unknown, unknown>): Run {
  assert(game.picture.kind === 'steps', 'only a game that is written by hand draws its own moves');
  const { draw } = game.picture;
  const events = moves.flatMap((move, index) => {
    const before = states[index];
    const after = states[index + 1];
    const text = `${game.describeMove(before, move)}.`;
    const diagramEvents = draw(before, move, after);
    const sentAt = (index + 1) * TIME_UNITS_PER_MOVE;
    // If the move also sends a message to this node, draw the change when that message arrives.
    const isCausedByMessage = (event: GameDiagramEvent): boolean =>
      event.kind === 'local' && diagramEvents.some((cause) => cause.kind === 'message' && cause.to === event.node);
    const cellsBefore = listCellsByNode(game, before);
    const cellsAfter = listCellsByNode(game, after);
    return diagramEvents.map((event): RunEvent => {
      const runEvent = toRunEvent(event, isCausedByMessage(event) ? sentAt + TIME_UNITS_PER_MESSAGE : sentAt, text);
      if (event.kind !== 'local' || runEvent.kind !== 'local') return runEvent;
      // Draw the whole log when it changes, so that the learner can see an entry being replaced.
      const cells = cellsAfter[event.node] ?? [];
      const hasChanged = cells.length > 0 && !isDeepEqual(cells, cellsBefore[event.node]);
      return hasChanged ? { ...runEvent, cells } : runEvent;
    });
  });
  return { nodes: game.names.map((name, node) => ({ id: `n${node}`, name })), events };
}

const listCellsByNode = (game: Game, state: unknown) =>
  game.board(state).nodes.map(({ summary }) => toDrawnCells(summary));

function toRunEvent(event: GameDiagramEvent, at: number, text: string): RunEvent {
  const { kind, label } = event;
  return kind === 'message'
    ? { kind, at, arrives: at + TIME_UNITS_PER_MESSAGE, from: `n${event.from}`, to: `n${event.to}`, label, text }
    : { kind, at, node: `n${event.node}`, label, text };
}

/**
 * Returns the moves in the script format that authors write and the lab can load, or an empty list for a hand-written
 * game.
 */
export const replayToScript = ({ picture }: Game, { states, moves }: Replay<unknown, unknown>): readonly string[] =>
  picture.kind === 'worlds'
    ? moves.map((move, index) =>
        formatScriptLine(picture.config, states[index] as World<AnyProtocol>, move as TimedMove<AnyProtocol>['move']),
      )
    : [];
