/**
 * Migrates the game phrases that puzzles and steps quote to the current wording. A quote that matches nothing is left
 * unchanged, for the content check to report.
 */
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import type { Puzzle, Repair, RepairChoice, Round } from '#content/puzzles/puzzle.ts';
import { applyRepairChoice, listRepairChoices } from '#content/puzzles/repair.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { listQuotableEvidence } from '#view/figures/play/final-board.ts';
import { listMarkablePhrases } from '#view/figures/play/marks.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';
import type { World } from '#simulation/simulator/world.ts';
import { createGameSync } from '../loaded-protocols.ts';
import { migrateCondition, migratePlaceholders, migrateMoveNames, migrateSystem } from './conditions.ts';
import { findCurrentPhrases, migrateName, migratePartialQuote, type QuotedSystem } from './quotes.ts';

/** A move, and the state in which it's made. */
interface Turn {
  readonly state: unknown;
  readonly move: unknown;
}

export function migratePuzzleWording(puzzle: Puzzle): Puzzle {
  const { rounds, repair, hides } = puzzle;
  const systems = [...rounds, ...(repair ? [repair] : [])].map(({ system }) => system);
  return {
    ...puzzle,
    ...(hides && { hides: migrateFactNames(systems, hides) }),
    rounds: rounds.map(migrateRoundWording),
    ...(repair && { repair: migrateRepairMarks(migrateRepairNames(repair)) }),
  };
}

/**
 * Names are migrated first, because migrating the quotes means playing the round's game, whose system uses those names.
 */
export const migrateRoundWording = (round: Round): Round => migrateRoundQuotes(migrateRoundNames(round));

export function migrateMoveAskWording(ask: StepActionOf<'move'>): StepActionOf<'move'> {
  const { start, goal, shows, hides } = ask;
  const system = migrateSystem(ask.system, ask.system);
  const game = createGameSync(system);
  return {
    ...ask,
    system,
    goal: migrateCondition(system, goal),
    ...(start && game.ok && { start: migrateMoveSentences(system, game.value, start) }),
    ...(shows && { shows: migrateFactNames([system], shows) }),
    ...(hides && { hides: migrateFactNames([system], hides) }),
  };
}

/** A fact's current name can differ between systems, so this returns its name in each of them, without duplicates. */
const migrateFactNames = (systems: readonly QuotedSystem[], names: readonly string[]): string[] => [
  ...new Set(names.flatMap((name) => systems.map((system) => migrateName(system, 'fact', name)))),
];

function migrateRoundNames(round: Round): Round {
  const { system, goal, parts, traps, refusals } = round;
  return {
    ...round,
    system: migrateSystem(system, system),
    goal: migrateCondition(system, goal),
    parts: parts.map(({ text, when }) => ({
      text: migratePlaceholders(system, text),
      when: migrateCondition(system, when),
    })),
    traps: traps.map((trap) => ({
      ...trap,
      ...(trap.moves && { moves: migrateMoveNames(system, trap.moves) }),
      ...(trap.without && { without: migrateCondition(system, trap.without) }),
    })),
    ...(refusals && {
      refusals: refusals.map((refusal) => ({
        ...refusal,
        ...(refusal.moves && { moves: migrateMoveNames(system, refusal.moves) }),
        ...(refusal.when && { when: migrateCondition(system, refusal.when) }),
      })),
    }),
  };
}

/** Migrates a round's quotes of its moves, and of the board on which those moves end. */
function migrateRoundQuotes(sourceRound: Round): Round {
  const { system, start, nearMiss, why, marks, causes, evidence, truth } = sourceRound;
  const gameResult = createGameSync(system);
  if (!gameResult.ok) return sourceRound;
  const game = gameResult.value;
  // The near miss (an example of a failed attempt) continues from the `start` moves, so migrate them as one sequence.
  const sentences = migrateMoveSentences(system, game, [...(start ?? []), ...(nearMiss ?? [])]);
  const round = {
    ...sourceRound,
    ...(start && { start: sentences.slice(0, start.length) }),
    ...(nearMiss && { nearMiss: sentences.slice(-nearMiss.length) }),
  };
  // The remaining quotes refer to the stored solution, or to the near miss if the round has no solution.
  const { replay } = replayAll(game.system, truth?.kind === 'possible' ? truth.path : resolveNearMissPath(game, round));
  const turns = replay.moves.map((move, index) => ({ state: replay.states[index], move }));
  const migrateFinalMarks = (quotes: readonly string[]) => migrateMarks(system, game, lastState(replay), quotes);
  return {
    ...round,
    ...(why && {
      why: why.flatMap((explanation) => {
        const currentSentences = new Set(
          findQuotedTurns(system, game, explanation.of, turns).map(({ state, move }) => game.describeMove(state, move)),
        );
        return currentSentences.size === 0
          ? [explanation]
          : [...currentSentences].map((of) => ({ ...explanation, of }));
      }),
    }),
    ...(marks && { marks: migrateFinalMarks(marks) }),
    ...(causes && { causes: migrateFinalMarks(causes) }),
    // A quote only draws the latest message that contains it, so search backwards and keep the first match.
    ...(evidence && {
      evidence: evidence.map(
        (quote) =>
          migratePartialQuote(system, 'evidence', quote, listQuotableEvidence(game, replay).toReversed())[0] ?? quote,
      ),
    }),
  };
}

/** A mark quotes a phrase on one of the board's nodes, so marks are migrated against the board in `state`. */
const migrateMarks = (system: QuotedSystem, game: Game, state: unknown, quotes: readonly string[]): string[] =>
  quotes.flatMap((quote) =>
    migratePartialQuote(system, 'mark', quote, game.board(state).nodes.flatMap(listMarkablePhrases)),
  );

/**
 * Migrates a sequence of moves by playing them from the initial state. From the first quote that matches no possible
 * move, the rest are returned unchanged.
 */
function migrateMoveSentences(system: QuotedSystem, game: Game, quotes: readonly string[]): string[] {
  const sentences: string[] = [];
  let state = game.system.init();
  for (const quote of quotes) {
    const stateBefore = state;
    const possibleTurns = game.system.moves(stateBefore).map((move) => ({ state: stateBefore, move }));
    const [turn] = findQuotedTurns(system, game, quote, possibleTurns);
    if (!turn) break;
    sentences.push(game.describeMove(stateBefore, turn.move));
    state = game.system.apply(stateBefore, turn.move);
  }
  return [...sentences, ...quotes.slice(sentences.length)];
}

/**
 * Returns the turns that a quote refers to. If no sentence matches, it tries script lines, because the first release
 * used those as the sentences for moves in a cluster.
 */
function findQuotedTurns(system: QuotedSystem, game: Game, quote: string, turns: readonly Turn[]): readonly Turn[] {
  const findMatches = (kind: 'sentence' | 'line', getPhrase: (turn: Turn) => string): readonly Turn[] => {
    const currentPhrases = findCurrentPhrases(system, kind, quote, turns.map(getPhrase));
    return turns.filter((turn) => currentPhrases.includes(getPhrase(turn)));
  };
  const sentenceMatches = findMatches('sentence', ({ state, move }) => game.describeMove(state, move));
  const { picture } = game;
  if (sentenceMatches.length > 0 || picture.kind !== 'worlds') return sentenceMatches;
  return findMatches('line', ({ state, move }) =>
    formatScriptLine(picture.config, state as World<AnyProtocol>, move as Move<AnyProtocol>),
  );
}

function migrateRepairNames(repair: Repair): Repair {
  const { system, harm, good, choices, kit } = repair;
  const migrateChange = <Change extends Pick<RepairChoice, 'system'>>(change: Change): Change => {
    const { protocol = system.protocol, names = system.names } = change.system;
    return { ...change, system: migrateSystem({ protocol, names }, change.system) };
  };
  return {
    ...repair,
    system: migrateSystem<PuzzleSystem>(system, system),
    harm: { ...harm, when: migrateCondition(system, harm.when) },
    good: { ...good, when: migrateCondition(system, good.when) },
    ...(choices && { choices: choices.map(migrateChange) }),
    ...(kit && { kit: { ...kit, switches: kit.switches.map(migrateChange) } }),
  };
}

/**
 * A repair's marks are drawn at the end of every run that causes the harm, so they're migrated against each of those
 * runs.
 */
function migrateRepairMarks(repair: Repair): Repair {
  const { marks } = repair;
  if (!marks) return repair;
  const migratedMarks = listRepairChoices(repair).flatMap((choice) => {
    const system = applyRepairChoice(repair, choice);
    const game = createGameSync(system);
    if (!game.ok || choice.truth?.kind !== 'possible') return [];
    return migrateMarks(system, game.value, lastState(replayAll(game.value.system, choice.truth.path).replay), marks);
  });
  return migratedMarks.length === 0 ? repair : { ...repair, marks: [...new Set(migratedMarks)] };
}
