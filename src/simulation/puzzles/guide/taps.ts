/** Turns a tap into single moves, and finds the taps in a stored run, which only has single moves. */
import type { MoveChain, Guide, GuideMistake, NamedAction } from '#content/puzzles/puzzle-guide.ts';
import { truncateReplay, lastState, type Replay } from '#simulation/simulator/replay.ts';
import type { RoundInPlay } from '../round-in-play.ts';
import { compileCondition } from '../game-condition.ts';
import { fillPhrase, matchPhrase } from '../phrases.ts';
import { pathStartsWith, type MovePath } from '../play.ts';
import { createPositionMatcher } from './facts.ts';
import { findMistakeAfterMove } from './mistakes.ts';
import { runGuideScript, tryGuideStep, type GuideStep } from './script.ts';

export type TapChoice =
  /** A move on the board, together with the chain that follows it. */
  | { readonly kind: 'move'; readonly index: number }
  | { readonly kind: 'singleMoves'; readonly moves: MovePath }
  | { readonly kind: 'action'; readonly action: NamedAction };

export interface Tap {
  /** How many moves came before it. */
  readonly from: number;
  readonly moves: MovePath;
  readonly bundle?: MoveChain | NamedAction;
  readonly says?: string;
  readonly mistake?: TapMistake;
}

export interface TapMistake {
  readonly written: GuideMistake;
  readonly why: string;
  /** The further moves that make the failure visible. They're only shown, and never become part of the attempt. */
  readonly playsOut: MovePath;
}

type Run = Pick<Replay<unknown, unknown>, 'states' | 'indexes'>;

/** A guide is only checked from the opening on, so an older attempt that left the opening plays without it. */
export const getActiveGuide = ({ round, start }: RoundInPlay, path: MovePath): Guide | undefined =>
  pathStartsWith(path, start) ? round.guide : undefined;

export const hasMultiMoveTaps = ({ actions = [], chains = [] }: Guide = {}): boolean =>
  chains.length > 0 || actions.some(({ moves, until }) => moves.length > 1 || until !== undefined);

/** The tap has no moves if the choice isn't possible. Once an attempt `isLost`, it has no further mistakes. */
export function resolveTap(play: RoundInPlay, { states, indexes }: Run, choice: TapChoice, isLost = false): Tap {
  const guide = getActiveGuide(play, indexes);
  const { steps, ...told } = bundleOf(play, guide, states.at(-1), choice);
  const tap: Tap = { ...told, from: indexes.length, moves: steps.map(({ index }) => index) };
  const end = steps.at(-1)?.after;
  if (!guide || isLost || end === undefined || compileCondition(play.round.goal, play.game)(end)) return tap;
  for (const step of steps) {
    const match = findMistakeAfterMove(play, step);
    if (!match) continue;
    const { steps: rest, values } = runGuideScript(play, end, match.written.playsOut ?? [], match.values);
    const why = fillPhrase(match.written.why, values);
    return { ...tap, mistake: { written: match.written, why, playsOut: rest.map(({ index }) => index) } };
  }
  return tap;
}

interface Bundle extends Pick<Tap, 'bundle' | 'says'> {
  readonly steps: readonly GuideStep[];
}

function bundleOf(play: RoundInPlay, guide: Guide | undefined, state: unknown, choice: TapChoice): Bundle {
  if (choice.kind === 'action') return actionBundle(play, state, choice.action);
  const steps: GuideStep[] = [];
  for (const index of choice.kind === 'move' ? [choice.index] : choice.moves) {
    const step = tryGuideStep(play, steps.at(-1)?.after ?? state, index);
    if (!step) break;
    steps.push(step);
  }
  const [first] = steps;
  return (first && choice.kind === 'move' && chainAfter(play, guide?.chains ?? [], first)) || { steps };
}

function chainAfter(play: RoundInPlay, chains: readonly MoveChain[], first: GuideStep): Bundle | undefined {
  const sentence = play.game.describeMove(first.before, first.move);
  const matches = createPositionMatcher(play, first.before);
  for (const bundle of chains) {
    const [trigger = '', ...phrases] = bundle.moves;
    const found = matchPhrase(sentence, trigger);
    const known = found && matches(bundle, found);
    if (!known) continue;
    const { steps, values } = runGuideScript(play, first.after, phrases, known);
    const says = steps.length === phrases.length && bundle.says && fillPhrase(bundle.says, values);
    return { steps: [first, ...steps], bundle, ...(says && { says }) };
  }
  return undefined;
}

/** Stops an action whose `until` never comes true. */
const MOST_REPEATS = 20;

function actionBundle(play: RoundInPlay, from: unknown, action: NamedAction): Bundle {
  const known = createPositionMatcher(play, from)(action);
  const isDone = action.until ? compileCondition(action.until, play.game) : undefined;
  const steps: GuideStep[] = [];
  let says: string | undefined;
  for (let turn = 0; turn < (isDone ? MOST_REPEATS : 1); turn++) {
    const state = steps.at(-1)?.after ?? from;
    const script = known && !isDone?.(state) ? runGuideScript(play, state, action.moves, known) : undefined;
    if (!script?.steps.length) break;
    steps.push(...script.steps);
    says =
      script.steps.length === action.moves.length ? action.says && fillPhrase(action.says, script.values) : undefined;
  }
  return { steps, bundle: action, ...(says && { says }) };
}

export const isActionPossible = (play: RoundInPlay, state: unknown, action: NamedAction): boolean =>
  actionBundle(play, state, action).steps.length > 0;

/** Groups a run's moves into the longest taps that fit. The `known` taps cover its beginning. */
export function groupMovesIntoTaps(
  play: RoundInPlay,
  replay: Replay<unknown, unknown>,
  known: readonly Tap[] = [],
): readonly Tap[] {
  const taps = [...known];
  for (let from = tapEndIndex(taps.at(-1)); from < replay.indexes.length; from = tapEndIndex(taps.at(-1))) {
    const isLost = taps.some(({ mistake }) => mistake);
    taps.push(tapStarting(play, truncateReplay(replay, from), replay.indexes.slice(from), isLost));
  }
  return taps;
}

export const tapEndIndex = (tap: Tap | undefined): number => (tap ? tap.from + tap.moves.length : 0);

function tapStarting(play: RoundInPlay, before: Replay<unknown, unknown>, rest: MovePath, isLost: boolean): Tap {
  const [index = 0] = rest;
  const single: Tap = { from: before.indexes.length, moves: [index] };
  const guide = getActiveGuide(play, before.indexes);
  if (!guide || !tryGuideStep(play, lastState(before), index)) return single;
  const choices: readonly TapChoice[] = [
    ...(guide.actions ?? []).map((action): TapChoice => ({ kind: 'action', action })),
    { kind: 'move', index },
    { kind: 'singleMoves', moves: [index] },
  ];
  const [longest] = choices
    .map((choice) => resolveTap(play, before, choice, isLost))
    .filter(({ moves }) => moves.length > 0 && pathStartsWith(rest, moves))
    .toSorted((one, other) => other.moves.length - one.moves.length);
  return longest ?? single;
}
