/**
 * The rules for one attempt at a check: which questions it has, and which one comes next.
 * All functions are pure.
 */
import { asksTheSame, drawCheck, variantOf } from './check-draw.ts';
import { checkResult, type CheckResult } from './check-result.ts';
import { itemsOnMainSteps } from './main-items.ts';
import { withOpeningsApart } from './openings.ts';
import type { Confidence } from './response.ts';
import { oneOfEachTwin, withoutTwinsOf, withTwinIds } from './twins.ts';
import { hashText, randomFrom, shuffled } from '#base/random.ts';
import type { CheckBank } from '#content/compiled.ts';
import type { Item, ItemHead } from '#content/questions/item.ts';
import { wholeQuestion } from '#content/questions/question-text.ts';
import type { Response } from './item-kinds.ts';
import { drillAfterMiss, drillHead, parseDrillId, type DrillOf } from './drill-metadata.ts';

export interface CheckAnswer {
  readonly item: string;
  readonly objective: string;
  readonly response: Response;
  readonly isRight: boolean;
  readonly score: number;
  readonly confidence: Confidence;
}

export interface CheckAttempt {
  readonly attempt: string;
  readonly module: string;
  readonly items: readonly string[];
  /** The answers that count, one for each item. */
  readonly answers: readonly CheckAnswer[];
  readonly startedAt: number;
  /** It is `null` while the attempt is open, and stays so if it is left. */
  readonly result: (CheckResult & { readonly at: number }) | null;
}

/**
 * A new attempt avoids the items of this many earlier attempts. By the time an older item comes back, the learner will
 * have forgotten enough of it.
 */
const ATTEMPTS_REMEMBERED = 3;
/** All attempts ask drills of the same level, so that their scores can be compared. */
const DRILL_LEVEL = 2;

/**
 * `attempts` are those of one module, newest first. An unfinished attempt is left once a later one has started. Nothing is
 * stored for that, because an older release would show a failure. If such a release finishes it after all, its result counts.
 */
export const openAttempt = ([latest]: readonly CheckAttempt[]): CheckAttempt | undefined =>
  latest?.result === null ? latest : undefined;

/**
 * Starts an attempt with items that are drawn from the bank. Items of the last attempts are only used if there are not
 * enough others. With `drillOf`, withdrawn drills are skipped, and drills too are kept apart from questions that open
 * like them.
 */
export function startAttempt(
  bank: CheckBank,
  attempts: readonly CheckAttempt[],
  seed: number,
  startedAt: number,
  drillOf: DrillOf | null = null,
): CheckAttempt {
  const seen = new Set(attempts.slice(0, ATTEMPTS_REMEMBERED).flatMap(({ items }) => items));
  const drills = bank.drills
    .filter(({ isPracticeOnly }) => !isPracticeOnly)
    .map((family) => drillHead(family, DRILL_LEVEL, seed >>> 0));
  const questionOf = (head: ItemHead): Item | undefined =>
    bank.items.find((item) => item === head) ?? drillOf?.(head, { isFresh: true });
  const promptOf = (head: ItemHead): string => wholeQuestion(questionOf(head) ?? { prompt: head.id });
  const offered = { ...bank, items: withoutTwinsOf(stillMissed(attempts), bank.items) };
  const items = withOpeningsApart(drawCheck(offered, seed, seen, drills), promptOf).map(
    (head) => (questionOf(head) ?? head).id,
  );
  const attempt = `${bank.module.id}-${startedAt.toString(36)}-${(seed >>> 0).toString(36)}`;
  return { attempt, module: bank.module.id, items, answers: [], startedAt, result: null };
}

/** The ids of the items whose latest answer was wrong. */
function stillMissed(attempts: readonly CheckAttempt[]): readonly string[] {
  const latest = new Map(
    attempts.toReversed().flatMap(({ answers }) => answers.map(({ item, isRight }) => [item, isRight] as const)),
  );
  return [...latest].flatMap(([item, isRight]) => (isRight ? [] : item));
}

/** Finds a written item or a drill by its id, unless the item or the family has been removed from the bank. */
export function headOf(id: string, { items, drills }: CheckBank): ItemHead | undefined {
  const drill = parseDrillId(id, drills);
  return drill ? drillHead(drill.family, drill.level, drill.seed) : items.find((item) => item.id === id);
}

/**
 * Puts other items in the place of those that an update has removed from the bank, so that an open attempt still has
 * ten. A draw gives every objective the same number of places, so those with the fewest items are the ones that have lost
 * some, and a substitute keeps the objective of the item that it replaces. The log only learns of a substitute when it is answered, so the choice depends on nothing but the attempt.
 */
export function withSubstitutes(attempt: CheckAttempt, bank: CheckBank): CheckAttempt {
  if (attempt.result !== null) return attempt;
  const answered = attempt.answers.map(({ item }) => item);
  const left = attempt.items
    .filter((id) => !answered.includes(id))
    .flatMap((id) => headOf(id, bank) ?? [])
    // A device with another release may have asked substitutes for items that this one has.
    .slice(0, Math.max(0, attempt.items.length - answered.length));
  const kept = [...answered, ...left.map(({ id }) => id)];
  const asked = [...attempt.answers, ...left].map(({ objective }) => objective);
  const random = randomFrom(hashText(attempt.attempt));
  const taken = withTwinIds(kept, bank.items);
  const spare = shuffled(oneOfEachTwin(itemsOnMainSteps(bank), random), random).filter(({ id }) => !taken.has(id));
  return { ...attempt, items: [...kept, ...evenlyAdded(asked, spare, attempt.items.length - kept.length)] };
}

/** Takes `count` of the spare items, each from the objective that is asked about least by then. */
function evenlyAdded(asked: readonly string[], spare: readonly Item[], count: number): readonly string[] {
  const timesAsked = ({ objective }: Item): number => asked.filter((each) => each === objective).length;
  const [next] = spare.toSorted((one, other) => timesAsked(one) - timesAsked(other));
  if (next === undefined || count <= 0) return [];
  return [
    next.id,
    ...evenlyAdded(
      [...asked, next.objective],
      spare.filter((item) => item !== next),
      count - 1,
    ),
  ];
}

/** The first item that has no answer yet. Items that were removed from the bank since the attempt began are skipped. */
export function nextItem({ items, answers }: CheckAttempt, bank: CheckBank): ItemHead | undefined {
  const answered = new Set(answers.map(({ item }) => item));
  const left = items.filter((id) => !answered.has(id));
  return left.map((id) => headOf(id, bank)).find((item) => item !== undefined);
}

/**
 * An extra question about a missed item. A drill is preferred, unless only a written item asks for the same fact. A
 * written item is never one of this attempt or of `seen`, nor the twin of one, so there may be none left.
 */
export function variantAfter(
  missed: Item,
  attempt: CheckAttempt,
  bank: CheckBank,
  seen: ReadonlySet<string>,
): ItemHead | undefined {
  const seed = hashText(`${attempt.attempt} ${missed.id}`);
  const offers = [
    drillAfterMiss(missed, bank.drills, seed),
    variantOf(missed, itemsOnMainSteps(bank), seed, withTwinIds([...attempt.items, ...seen], bank.items)),
  ].filter((offer) => offer !== undefined);
  return offers.find((offer) => asksTheSame(missed, offer)) ?? offers[0];
}

export function withAnswer(attempt: CheckAttempt, answer: CheckAnswer): CheckAttempt {
  return { ...attempt, answers: [...attempt.answers, answer] };
}

/** A finished attempt keeps its score and its verdict, whatever has changed in the course since. */
export const resultOf = ({ answers, result }: CheckAttempt): CheckResult => result ?? checkResult(answers);
