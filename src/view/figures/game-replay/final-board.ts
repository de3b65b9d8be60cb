import type { Game } from '#simulation/puzzles/game.ts';
import type { BoardMessage, BoardState, ForbiddenMove, MoveHandle } from '#simulation/simulator/board.ts';
import type { Replay } from '#simulation/simulator/replay.ts';
import { buildReplayBoard } from './replay-board.ts';

/** Any more messages than this would leave no room for the lesson below the board. */
const MAX_IN_FLIGHT_MESSAGES = 2;

export interface FinalBoard {
  readonly state: BoardState;
  /** How many in-flight messages aren't drawn. */
  readonly hiddenMessageCount: number;
  /** The nodes that sent the messages matched by `evidence`. */
  readonly senders: readonly number[];
  /** The forbidden moves matched by `evidence`. For a node's move, `verb` is rewritten to include the node's name. */
  readonly forbiddenMoves: readonly ForbiddenMove[];
}

/**
 * Builds the board for the end of a run. `evidence` is a list of text fragments from the puzzle, which pick the
 * messages to show. Each fragment picks one more message that contains it: the most recently delivered one, or else one
 * in flight. If no message matches, the board shows the in-flight messages, unless there are too many.
 *
 * A fragment can also match a move that's forbidden in the final position, such as "S3 tries to commit".
 */
export function buildFinalBoard(
  game: Game,
  replay: Replay<unknown, unknown>,
  evidence: readonly string[] = [],
): FinalBoard {
  const { state, forbidden = [] } = buildReplayBoard(game, replay);
  const allMessages = [...state.messages, ...listArrivedMessages(game, replay)];
  const evidenceMessages = new Set<BoardMessage>();
  for (const fragment of evidence) {
    const message = allMessages.findLast(
      (candidate) => !evidenceMessages.has(candidate) && formatMessageEvidence(candidate).includes(fragment),
    );
    if (message) evidenceMessages.add(message);
  }
  const messages =
    evidenceMessages.size === 0 && state.messages.length <= MAX_IN_FLIGHT_MESSAGES
      ? state.messages
      : allMessages.filter((message) => evidenceMessages.has(message));
  const matchedForbiddenMoves = forbidden.flatMap(({ handle, rule }) => {
    const verb = formatForbiddenMove(state, handle);
    return evidence.some((fragment) => matchesForbiddenMove(verb, fragment))
      ? [{ handle: { ...handle, verb }, rule }]
      : [];
  });
  return {
    state: { ...state, messages },
    hiddenMessageCount: state.messages.filter((message) => !messages.includes(message)).length,
    senders: [...evidenceMessages].map(({ from }) => from),
    forbiddenMoves: matchedForbiddenMoves,
  };
}

/**
 * Lists every phrase that this run's `evidence` can quote: the forbidden moves, the in-flight messages, and then the
 * delivered messages in order.
 */
export function listQuotableEvidence(game: Game, replay: Replay<unknown, unknown>): readonly string[] {
  const { state, forbidden = [] } = buildReplayBoard(game, replay);
  return [
    ...forbidden.map(({ handle }) => formatForbiddenMove(state, handle)),
    ...[...state.messages, ...listArrivedMessages(game, replay)].map(formatMessageEvidence),
  ];
}

export const formatMessageEvidence = ({ brief, noun }: BoardMessage): string => `${brief} ${noun}`;

export const formatForbiddenMove = ({ nodes }: BoardState, handle: MoveHandle): string =>
  handle.on === 'node' ? formatAttempt(nodes[handle.node]?.name, handle.verb) : handle.verb;

/**
 * A fragment such as "S3 tries to commit" can be the start of the move's text. Any other fragment must be all of it.
 */
const matchesForbiddenMove = (verb: string, fragment: string): boolean =>
  fragment.includes(' tries to ') ? verb.startsWith(fragment) : verb === fragment;

const formatAttempt = (name: string | undefined, verb: string): string =>
  `${name} tries to ${verb.charAt(0).toLowerCase()}${verb.slice(1)}`;

/**
 * Lists the delivered messages in order. Each key is prefixed with the move's index, so it's unique even if a message
 * arrives twice.
 */
export const listArrivedMessages = (game: Game, { states, moves }: Replay<unknown, unknown>): readonly BoardMessage[] =>
  moves.flatMap((move, index) => {
    const [handle] = game.listMoveHandles(states[index], move);
    if (handle?.on !== 'message' || handle.kind === 'drop') return [];
    const message = game.board(states[index]).messages.find(({ key }) => key === handle.key);
    return message ? [{ ...message, key: `${index} ${message.key}`, isIdle: false, hasArrived: true }] : [];
  });
