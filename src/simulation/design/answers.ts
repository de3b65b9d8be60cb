/** Answers the questions of a model for one set-up, with the fewest faults that do each harm. All results are plain data. */
import type { BoardState } from '#simulation/simulator/board.ts';
import { MAX_SEARCH_FAULTS, type FaultKind } from './faults.ts';
import { createHarmFinder, type FaultPair, type HarmFinder, type FaultScope } from './harm-finder.ts';
import type { AnyHarmSearch, DesignModel, DesignQuestion, DesignConfig } from './model.ts';
import type { StepEvent } from './step-events.ts';

export interface DesignAnswer {
  readonly question: DesignQuestion;
  /** The run with the fewest faults, none of which is a lost zone. `null` if up to three such faults do no harm. */
  readonly servers: Finding | null;
  /** If one fault is enough, a run for each other kind of fault that is enough too. */
  readonly others: readonly Finding[];
  /** If a loss takes two faults, every combination of kinds that does it, because some are far likelier than others. */
  readonly pairs: readonly FaultPair[];
  /**
   * The same with a lost zone as one of the faults. It is only given if the zone alone does the harm, or if it takes
   * fewer faults than `servers`, and never if the harm needs no fault at all.
   */
  readonly zone: Finding | null;
}

/** Names one finding among the answers of a set-up. */
export interface FindingId {
  readonly question: string;
  readonly scope: FaultScope;
}

export const isSameFinding = (one: FindingId, other: FindingId): boolean =>
  one.question === other.question && one.scope === other.scope;

export interface Finding {
  /** In the order in which they strike. */
  readonly faults: readonly FaultKind[];
  readonly start: BoardState;
  readonly steps: readonly FindingStep[];
  readonly outcome: string;
}

export interface FindingStep {
  /** The model's own move, which can be replayed or played on real servers. */
  readonly move: unknown;
  readonly sentence: string;
  readonly fault: FaultKind | null;
  readonly events: readonly StepEvent[];
  readonly board: BoardState;
}

export interface DesignAnswers {
  readonly answers: readonly DesignAnswer[];
  readonly states: number;
}

/** The settings must be complete and not refused (`checkedSettings`). */
export function computeDesignAnswers(model: DesignModel, setUp: DesignConfig): DesignAnswers {
  const finder = createHarmFinder(model, setUp);
  const answers = model.questions
    .filter(({ id }) => Object.hasOwn(finder.searches, id))
    .map((question) => computeAnswer(finder, question, MAX_SEARCH_FAULTS));
  return { answers, states: finder.states() };
}

/** The answer if at most `most` faults strike, which must be at least one. Each further fault multiplies the work. */
export function computeAnswer(finder: HarmFinder, question: DesignQuestion, most: number): DesignAnswer {
  const servers = withFewestFaults(finder, question.id, 'servers', 0, most);
  const count = servers?.faults.length ?? most + 1;
  const mostWithZone = finder.faults.includes('lostZone') && count > 0 ? Math.max(1, count - 1) : 0;
  const others = count === 1 ? withOtherFaults(finder, question.id, servers?.faults[0]) : [];
  const pairs = servers && count === 2 && question.severity === 'loss' ? finder.pairs(question.id) : [];
  return { question, servers, others, pairs, zone: withFewestFaults(finder, question.id, 'zone', 1, mostWithZone) };
}

/** The pairs of faults that do the harm in one answer, and not in the other. */
export const subtractFaultPairs = (one: DesignAnswer, other: DesignAnswer): readonly FaultPair[] =>
  one.pairs.filter((pair) => other.pairs.every((each) => each.join() !== pair.join()));

/** The kinds of fault that do the harm all by themselves, apart from a lost zone. */
export const listSingleFaults = ({ servers, others }: DesignAnswer): readonly FaultKind[] =>
  [servers, ...others].flatMap((finding) => (finding?.faults.length === 1 ? finding.faults : []));

/**
 * How many faults the harm takes at least, to compare answers. It is one more than the limit if the search found
 * nothing. A lost zone that is not worth telling counts like the faults of servers, but as more than the zone alone.
 */
export function countFaultsNeeded({ servers, zone }: DesignAnswer, scope: FaultScope): number {
  const count = servers?.faults.length ?? MAX_SEARCH_FAULTS + 1;
  if (scope === 'servers' || count === 0) return count;
  return zone?.faults.length ?? Math.max(count, 2);
}

function withFewestFaults(
  finder: HarmFinder,
  question: string,
  scope: FaultScope,
  least: number,
  most: number,
): Finding | null {
  for (let faults = least; faults <= most; faults++) {
    const moves = finder.find(question, scope, faults);
    if (moves !== null) return buildFinding(finder.searches[question] as AnyHarmSearch, moves);
  }
  return null;
}

function withOtherFaults(finder: HarmFinder, question: string, known?: FaultKind): readonly Finding[] {
  return finder.faults.flatMap((kind) => {
    const moves = kind === known ? null : finder.find(question, 'servers', 1, kind);
    return moves === null ? [] : [buildFinding(finder.searches[question] as AnyHarmSearch, moves)];
  });
}

export function buildFinding({ system, outcome }: AnyHarmSearch, moves: readonly unknown[]): Finding {
  let state: unknown = system.init();
  const start = system.board(state);
  const steps = moves.map((move) => {
    const before = state;
    state = system.apply(before, move);
    return {
      move,
      sentence: system.sentence(move, before),
      fault: system.faultOf(move, before),
      events: system.events({ before, move, after: state }),
      board: system.board(state),
    };
  });
  return { faults: steps.flatMap(({ fault }) => fault ?? []), start, steps, outcome: outcome(state) };
}
