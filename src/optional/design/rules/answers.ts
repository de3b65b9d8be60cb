/**
 * Answers a model's questions for one configuration, by finding the fewest faults that cause each harm. A run is a
 * sequence of moves from the initial state, a finding is a run that ends in a harm, and an answer holds the findings
 * for one question. All results are plain data.
 */
import type { BoardState } from '#simulation/simulator/board.ts';
import { MAX_SEARCH_FAULTS, type FaultKind } from './faults.ts';
import { createHarmFinder, type FaultPair, type HarmFinder, type FaultScope } from './harm-finder.ts';
import type { AnyHarmSearch, DesignModel, DesignQuestion, DesignConfig } from './model.ts';
import type { StepEvent } from './step-events.ts';

/** The search's result for one question. `servers` and `zone` are named after the two values of `FaultScope`. */
export interface DesignAnswer {
  readonly question: DesignQuestion;
  /**
   * The run with the fewest faults, none of them a lost zone. `null` if there's none within the limit (normally three).
   */
  readonly servers: Finding | null;
  /** If a single fault is enough, one run for each other kind of fault that's also enough on its own. */
  readonly others: readonly Finding[];
  /**
   * If the severity is `loss` and `servers` takes two faults, every pair of fault kinds that causes the harm, because
   * some pairs are far likelier than others. Otherwise empty.
   */
  readonly pairs: readonly FaultPair[];
  /**
   * The run with the fewest faults in which one fault is a lost zone. It's only set if the lost zone alone causes the
   * harm, or if the run takes fewer faults than `servers`. It's always `null` if the harm needs no fault at all.
   */
  readonly zone: Finding | null;
}

/** Identifies one finding among a configuration's answers. */
export interface FindingId {
  /** The question's ID. */
  readonly question: string;
  readonly scope: FaultScope;
}

export const isSameFinding = (a: FindingId, b: FindingId): boolean => a.question === b.question && a.scope === b.scope;

/** A run that ends in a harm. */
export interface Finding {
  /** In the order in which they happen. */
  readonly faults: readonly FaultKind[];
  /** The board before the first step. */
  readonly start: BoardState;
  readonly steps: readonly FindingStep[];
  /** A few sentences on what has gone wrong at the end of the run, and why. */
  readonly outcome: string;
}

export interface FindingStep {
  /** The model-specific move, which can be replayed in the model or reproduced on real servers. */
  readonly move: unknown;
  readonly sentence: string;
  readonly fault: FaultKind | null;
  readonly events: readonly StepEvent[];
  readonly board: BoardState;
}

export interface DesignAnswers {
  readonly answers: readonly DesignAnswer[];
  /**
   * The kinds of fault that each question's search injected, by the question's ID. A model only offers the kinds that
   * it simulates for that question and those settings.
   */
  readonly triedFaults: Readonly<Record<string, readonly FaultKind[]>>;
  /** The number of distinct states that the searches visited. */
  readonly states: number;
}

/** The settings must be complete and valid (see `validateDesignSettings`). */
export function computeDesignAnswers(model: DesignModel, config: DesignConfig): DesignAnswers {
  const finder = createHarmFinder(model, config);
  const answers = model.questions
    .filter(({ id }) => Object.hasOwn(finder.searches, id))
    .map((question) => computeAnswer(finder, question, MAX_SEARCH_FAULTS));
  const triedFaults = Object.fromEntries(answers.map(({ question: { id } }) => [id, finder.listTriedFaults(id)]));
  return { answers, triedFaults, states: finder.countStates() };
}

/**
 * Answers a question using at most `maxFaults` faults, which must be at least 1. Each extra fault multiplies the work.
 */
export function computeAnswer(finder: HarmFinder, question: DesignQuestion, maxFaults: number): DesignAnswer {
  const servers = findRunWithFewestFaults(finder, question.id, 'servers', 0, maxFaults);
  const faultCount = servers?.faults.length ?? maxFaults + 1;
  // A lost zone is only reported if it's enough on its own or needs fewer faults than `servers`. 0 skips that search.
  const maxFaultsWithZone = finder.faults.includes('lostZone') && faultCount > 0 ? Math.max(1, faultCount - 1) : 0;
  const others = faultCount === 1 ? findOtherSingleFaultRuns(finder, question.id, servers?.faults[0]) : [];
  const pairs = servers && faultCount === 2 && question.severity === 'loss' ? finder.findFaultPairs(question.id) : [];
  return {
    question,
    servers,
    others,
    pairs,
    zone: findRunWithFewestFaults(finder, question.id, 'zone', 1, maxFaultsWithZone),
  };
}

/** Returns the pairs of faults that cause the harm in `answer` but not in `otherAnswer`. */
export const subtractFaultPairs = (answer: DesignAnswer, otherAnswer: DesignAnswer): readonly FaultPair[] =>
  answer.pairs.filter((pair) => otherAnswer.pairs.every((otherPair) => otherPair.join() !== pair.join()));

/** Returns the kinds of fault, other than a lost zone, that cause the harm on their own. */
export const listSingleFaults = ({ servers, others }: DesignAnswer): readonly FaultKind[] =>
  [servers, ...others].flatMap((finding) => (finding?.faults.length === 1 ? finding.faults : []));

function findRunWithFewestFaults(
  finder: HarmFinder,
  questionId: string,
  scope: FaultScope,
  minFaults: number,
  maxFaults: number,
): Finding | null {
  for (let faultCount = minFaults; faultCount <= maxFaults; faultCount++) {
    const moves = finder.find(questionId, scope, faultCount);
    if (moves !== null) return buildFinding(finder.searches[questionId] as AnyHarmSearch, moves);
  }
  return null;
}

function findOtherSingleFaultRuns(
  finder: HarmFinder,
  questionId: string,
  excludedKind?: FaultKind,
): readonly Finding[] {
  return finder.faults.flatMap((kind) => {
    const moves = kind === excludedKind ? null : finder.find(questionId, 'servers', 1, kind);
    return moves === null ? [] : [buildFinding(finder.searches[questionId] as AnyHarmSearch, moves)];
  });
}

/** Replays the moves from the initial state, and records the sentence, timeline events and board for each step. */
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
