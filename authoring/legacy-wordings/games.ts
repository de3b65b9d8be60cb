/** Puts what puzzles and steps quote from a game into the present words. A quote that means nothing stays for the check. */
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

/** A move, and the state in which it is made. */
interface Turn {
  readonly state: unknown;
  readonly move: unknown;
}

export function migratePuzzleWording(puzzle: Puzzle): Puzzle {
  const { rounds, repair, hides } = puzzle;
  const systems = [...rounds, ...(repair ? [repair] : [])].map(({ system }) => system);
  return {
    ...puzzle,
    ...(hides && { hides: presentFacts(systems, hides) }),
    rounds: rounds.map(migrateRoundWording),
    ...(repair && { repair: withPresentMarks(repairWithPresentNames(repair)) }),
  };
}

export const migrateRoundWording = (round: Round): Round => withPresentPositions(withPresentNames(round));

export function migrateMoveAskWording(ask: StepActionOf<'move'>): StepActionOf<'move'> {
  const { start, goal, shows, hides } = ask;
  const system = migrateSystem(ask.system, ask.system);
  const game = createGameSync(system);
  return {
    ...ask,
    system,
    goal: migrateCondition(system, goal),
    ...(start && game.ok && { start: presentSentences(system, game.value, start) }),
    ...(shows && { shows: presentFacts([system], shows) }),
    ...(hides && { hides: presentFacts([system], hides) }),
  };
}

const presentFacts = (systems: readonly QuotedSystem[], names: readonly string[]): string[] => [
  ...new Set(names.flatMap((name) => systems.map((system) => migrateName(system, 'fact', name)))),
];

function withPresentNames(round: Round): Round {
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

/** The quotes of the moves that a round makes, and of the board on which they end. */
function withPresentPositions(written: Round): Round {
  const { system, start, nearMiss, why, marks, causes, evidence, truth } = written;
  const loaded = createGameSync(system);
  if (!loaded.ok) return written;
  const game = loaded.value;
  const sentences = presentSentences(system, game, [...(start ?? []), ...(nearMiss ?? [])]);
  const round = {
    ...written,
    ...(start && { start: sentences.slice(0, start.length) }),
    ...(nearMiss && { nearMiss: sentences.slice(-nearMiss.length) }),
  };
  const { replay } = replayAll(game.system, truth?.kind === 'possible' ? truth.path : resolveNearMissPath(game, round));
  const turns = replay.moves.map((move, index) => ({ state: replay.states[index], move }));
  const marked = (quotes: readonly string[]) => presentMarks(system, game, lastState(replay), quotes);
  return {
    ...round,
    ...(why && {
      why: why.flatMap((entry) => {
        const meant = new Set(
          turnsMeant(system, game, entry.of, turns).map(({ state, move }) => game.describeMove(state, move)),
        );
        return meant.size === 0 ? [entry] : [...meant].map((of) => ({ ...entry, of }));
      }),
    }),
    ...(marks && { marks: marked(marks) }),
    ...(causes && { causes: marked(causes) }),
    // Each piece draws one message, the latest that says it.
    ...(evidence && {
      evidence: evidence.map(
        (quote) =>
          migratePartialQuote(system, 'evidence', quote, listQuotableEvidence(game, replay).toReversed())[0] ?? quote,
      ),
    }),
  };
}

const presentMarks = (system: QuotedSystem, game: Game, state: unknown, quotes: readonly string[]): string[] =>
  quotes.flatMap((quote) =>
    migratePartialQuote(system, 'mark', quote, game.board(state).nodes.flatMap(listMarkablePhrases)),
  );

/** For moves that are made one after the other, from the very first on. */
function presentSentences(system: QuotedSystem, game: Game, quotes: readonly string[]): string[] {
  const sentences: string[] = [];
  let state = game.system.init();
  for (const quote of quotes) {
    const before = state;
    const possible = game.system.moves(before).map((move) => ({ state: before, move }));
    const [turn] = turnsMeant(system, game, quote, possible);
    if (!turn) break;
    sentences.push(game.describeMove(before, turn.move));
    state = game.system.apply(before, turn.move);
  }
  return [...sentences, ...quotes.slice(sentences.length)];
}

/** In the first release, the sentence of a move in a cluster was its line in a script. */
function turnsMeant(system: QuotedSystem, game: Game, quote: string, turns: readonly Turn[]): readonly Turn[] {
  const among = (kind: 'sentence' | 'line', wordsOf: (turn: Turn) => string): readonly Turn[] => {
    const meant = findCurrentPhrases(system, kind, quote, turns.map(wordsOf));
    return turns.filter((turn) => meant.includes(wordsOf(turn)));
  };
  const said = among('sentence', ({ state, move }) => game.describeMove(state, move));
  const { picture } = game;
  if (said.length > 0 || picture.kind !== 'worlds') return said;
  return among('line', ({ state, move }) =>
    formatScriptLine(picture.config, state as World<AnyProtocol>, move as Move<AnyProtocol>),
  );
}

function repairWithPresentNames(repair: Repair): Repair {
  const { system, harm, good, choices, kit } = repair;
  const withPresentChange = <Change extends Pick<RepairChoice, 'system'>>(change: Change): Change => {
    const { protocol = system.protocol, names = system.names } = change.system;
    return { ...change, system: migrateSystem({ protocol, names }, change.system) };
  };
  return {
    ...repair,
    system: migrateSystem<PuzzleSystem>(system, system),
    harm: { ...harm, when: migrateCondition(system, harm.when) },
    good: { ...good, when: migrateCondition(system, good.when) },
    ...(choices && { choices: choices.map(withPresentChange) }),
    ...(kit && { kit: { ...kit, switches: kit.switches.map(withPresentChange) } }),
  };
}

/** The marks of a repair are drawn at the end of every run that does the harm. */
function withPresentMarks(repair: Repair): Repair {
  const { marks } = repair;
  if (!marks) return repair;
  const present = listRepairChoices(repair).flatMap((choice) => {
    const system = applyRepairChoice(repair, choice);
    const game = createGameSync(system);
    if (!game.ok || choice.truth?.kind !== 'possible') return [];
    return presentMarks(system, game.value, lastState(replayAll(game.value.system, choice.truth.path).replay), marks);
  });
  return present.length === 0 ? repair : { ...repair, marks: [...new Set(present)] };
}
