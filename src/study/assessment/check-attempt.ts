/**
 * The rules for one attempt at a check: which questions it has, and which one comes next.
 * All functions are pure.
 */
import { testsSameFact, drawCheckItems, findRelatedItem } from './check-draw.ts';
import { computeCheckResult, type CheckResult } from './check-result.ts';
import { selectMainStepItems } from './main-items.ts';
import { separateSameOpenings } from './openings.ts';
import type { Confidence } from './response.ts';
import { pickOnePerTwinPair, excludeTwinsOf, addTwinIds } from './twins.ts';
import { hashText, createRandom, shuffle } from '#base/random.ts';
import type { CheckBank } from '#content/compiled.ts';
import type { Item, ItemMetadata } from '#content/questions/item.ts';
import { getFullQuestionText } from '#content/questions/question-text.ts';
import type { ItemResponse } from './item-kinds.ts';
import { findDrillAfterMiss, buildDrillMetadata, parseDrillId, type DrillFactory } from './drill-metadata.ts';

export interface CheckAnswer {
  readonly item: string;
  readonly objective: string;
  readonly response: ItemResponse;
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
export const findOpenAttempt = ([latest]: readonly CheckAttempt[]): CheckAttempt | undefined =>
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
  drillOf: DrillFactory | null = null,
): CheckAttempt {
  const seen = new Set(attempts.slice(0, ATTEMPTS_REMEMBERED).flatMap(({ items }) => items));
  const drills = bank.drills
    .filter(({ isPracticeOnly }) => !isPracticeOnly)
    .map((family) => buildDrillMetadata(family, DRILL_LEVEL, seed >>> 0));
  const questionOf = (head: ItemMetadata): Item | undefined =>
    bank.items.find((item) => item === head) ?? drillOf?.(head, { isFresh: true });
  const promptOf = (head: ItemMetadata): string => getFullQuestionText(questionOf(head) ?? { prompt: head.id });
  const offered = { ...bank, items: excludeTwinsOf(stillMissed(attempts), bank.items) };
  const items = separateSameOpenings(drawCheckItems(offered, seed, seen, drills), promptOf).map(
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
export function findItemMetadata(id: string, { items, drills }: CheckBank): ItemMetadata | undefined {
  const drill = parseDrillId(id, drills);
  return drill ? buildDrillMetadata(drill.family, drill.level, drill.seed) : items.find((item) => item.id === id);
}

/**
 * Puts other items in the place of those that an update has removed from the bank, so that an open attempt still has
 * ten. A draw gives every objective the same number of places, so those with the fewest items are the ones that have lost
 * some, and a substitute keeps the objective of the item that it replaces. The log only learns of a substitute when it is answered, so the choice depends on nothing but the attempt.
 */
export function replaceRemovedItems(attempt: CheckAttempt, bank: CheckBank): CheckAttempt {
  if (attempt.result !== null) return attempt;
  const answered = attempt.answers.map(({ item }) => item);
  const left = attempt.items
    .filter((id) => !answered.includes(id))
    .flatMap((id) => findItemMetadata(id, bank) ?? [])
    // A device with another release may have asked substitutes for items that this one has.
    .slice(0, Math.max(0, attempt.items.length - answered.length));
  const kept = [...answered, ...left.map(({ id }) => id)];
  const asked = [...attempt.answers, ...left].map(({ objective }) => objective);
  const random = createRandom(hashText(attempt.attempt));
  const taken = addTwinIds(kept, bank.items);
  const spare = shuffle(pickOnePerTwinPair(selectMainStepItems(bank), random), random).filter(
    ({ id }) => !taken.has(id),
  );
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
export function findNextItem({ items, answers }: CheckAttempt, bank: CheckBank): ItemMetadata | undefined {
  const answered = new Set(answers.map(({ item }) => item));
  const left = items.filter((id) => !answered.has(id));
  return left.map((id) => findItemMetadata(id, bank)).find((item) => item !== undefined);
}

/**
 * An extra question about a missed item. A drill is preferred, unless only a written item asks for the same fact. A
 * written item is never one of this attempt or of `seen`, nor the twin of one, so there may be none left.
 */
export function findFollowUpItem(
  missed: Item,
  attempt: CheckAttempt,
  bank: CheckBank,
  seen: ReadonlySet<string>,
): ItemMetadata | undefined {
  const seed = hashText(`${attempt.attempt} ${missed.id}`);
  const offers = [
    findDrillAfterMiss(missed, bank.drills, seed),
    findRelatedItem(missed, selectMainStepItems(bank), seed, addTwinIds([...attempt.items, ...seen], bank.items)),
  ].filter((offer) => offer !== undefined);
  return offers.find((offer) => testsSameFact(missed, offer)) ?? offers[0];
}

export function addCheckAnswer(attempt: CheckAttempt, answer: CheckAnswer): CheckAttempt {
  return { ...attempt, answers: [...attempt.answers, answer] };
}

/** A finished attempt keeps its score and its verdict, whatever has changed in the course since. */
export const getAttemptResult = ({ answers, result }: CheckAttempt): CheckResult =>
  result ?? computeCheckResult(answers);
