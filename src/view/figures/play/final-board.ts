import type { Game } from '#simulation/puzzles/game.ts';
import type { BoardMessage, BoardState, ForbiddenMove, MoveHandle } from '#simulation/simulator/board.ts';
import type { Replay } from '#simulation/simulator/replay.ts';
import { buildReplayBoard } from './replay-board.ts';

/** More messages than this would leave no room for the lesson below the board. */
const MOST_MESSAGES = 2;

export interface FinalBoard {
  readonly state: BoardState;
  /** How many messages are still on their way, but are not drawn. */
  readonly leftOut: number;
  /** The machines that sent the messages which `evidence` names. */
  readonly senders: readonly number[];
  /** The forbidden moves that `evidence` names, each with a verb that names its machine. */
  readonly refused: readonly ForbiddenMove[];
}

/**
 * The board when a run is over. For each piece of text in `evidence`, it shows the latest message that says it, even if
 * that has arrived. Without any such message, it shows those that are on their way, unless they are too many. A piece
 * can also name a move that a rule forbids in the last position, as in "S3 tries to commit".
 */
export function buildFinalBoard(
  game: Game,
  replay: Replay<unknown, unknown>,
  evidence: readonly string[] = [],
): FinalBoard {
  const { state, forbidden = [] } = buildReplayBoard(game, replay);
  const all = [...state.messages, ...listArrivedMessages(game, replay)];
  const chosen = new Set<BoardMessage>();
  for (const piece of evidence) {
    const message = all.findLast((each) => !chosen.has(each) && formatMessageEvidence(each).includes(piece));
    if (message) chosen.add(message);
  }
  const messages =
    chosen.size === 0 && state.messages.length <= MOST_MESSAGES
      ? state.messages
      : all.filter((each) => chosen.has(each));
  const refused = forbidden.flatMap(({ handle, rule }) => {
    const verb = formatForbiddenMove(state, handle);
    return evidence.some((piece) => isStartOf(verb, piece)) ? [{ handle: { ...handle, verb }, rule }] : [];
  });
  return {
    state: { ...state, messages },
    leftOut: state.messages.filter((each) => !messages.includes(each)).length,
    senders: [...chosen].map(({ from }) => from),
    refused,
  };
}

/** Every phrase that the `evidence` of this run can name, with the latest message last. */
export function listQuotableEvidence(game: Game, replay: Replay<unknown, unknown>): readonly string[] {
  const { state, forbidden = [] } = buildReplayBoard(game, replay);
  return [
    ...forbidden.map(({ handle }) => formatForbiddenMove(state, handle)),
    ...[...state.messages, ...listArrivedMessages(game, replay)].map(formatMessageEvidence),
  ];
}

export const formatMessageEvidence = ({ brief, noun }: BoardMessage): string => `${brief} ${noun}`;

export const formatForbiddenMove = ({ nodes }: BoardState, handle: MoveHandle): string =>
  handle.on === 'node' ? tryWords(nodes[handle.node]?.name, handle.verb) : handle.verb;

const isStartOf = (verb: string, piece: string): boolean =>
  piece.includes(' tries to ') ? verb.startsWith(piece) : verb === piece;

const tryWords = (name: string | undefined, verb: string): string =>
  `${name} tries to ${verb.charAt(0).toLowerCase()}${verb.slice(1)}`;

export const listArrivedMessages = (game: Game, { states, moves }: Replay<unknown, unknown>): readonly BoardMessage[] =>
  moves.flatMap((step, index) => {
    const [handle] = game.handles(states[index], step);
    if (handle?.on !== 'message' || handle.kind === 'drop') return [];
    const message = game.board(states[index]).messages.find(({ key }) => key === handle.key);
    return message ? [{ ...message, key: `${index} ${message.key}`, isIdle: false, hasArrived: true }] : [];
  });
