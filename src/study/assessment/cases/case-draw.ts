/** Chooses the next case to practise, and the cases that end the exam. */
import { createRandom, shuffle } from '#base/random.ts';
import type { CaseMetadata } from '#content/questions/case.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { SeenIds } from '../seen-rank.ts';
import {
  canRetryMiss,
  findCaseRecord,
  isPairWaiting,
  isWaitingToReturn,
  listMissedCases,
  type CaseRecord,
} from './case-record.ts';

export interface CaseHistory {
  readonly caseRecords: readonly CaseRecord[];
  /** Has the cases that are on screen or in an unfinished exam. */
  readonly seenIds: SeenIds;
  readonly knownSections: ReadonlySet<string>;
}

/**
 * - `back`: it was missed on an earlier day. It goes first, because Today says so when it asks for a return.
 * - `owed`: Today asks for its pair.
 * - `retest`: its twin was missed, and has come back.
 * - `new`: neither design of its pair has been answered.
 * - `untaught`: the same, but the learner hasn't done its sections.
 * - `twin`: its twin was right the first time.
 * - `tooSoon`: its twin was answered today or has yet to come back, or its pair is in use.
 * - `repeat`: it has been answered.
 */
type CaseStatus = 'back' | 'owed' | 'retest' | 'new' | 'untaught' | 'twin' | 'tooSoon' | 'repeat';

const PRACTICE_ORDER: readonly CaseStatus[] = [
  'back',
  'owed',
  'retest',
  'new',
  'twin',
  'untaught',
  'tooSoon',
  'repeat',
];
const EXAM_ORDER: readonly CaseStatus[] = ['retest', 'new', 'twin', 'owed', 'tooSoon', 'back', 'repeat'];

/** Cases of the same status come in course order, and the seed only picks between twins. */
export function drawPracticeCase<Case extends CaseMetadata>(
  cases: readonly Case[],
  history: CaseHistory,
  today: StudyDay,
  seed: number,
): Case | undefined {
  const ranked = rankCases(cases, PRACTICE_ORDER, history, today);
  const [best] = ranked;
  if (!best) return undefined;
  const pair = ranked.filter(({ item, rank }) => rank === best.rank && isSamePair(item, best.item));
  return shuffle(pair, createRandom(seed))[0]?.item;
}

/** Narrows the cases to the pair of `caseId`, if it has a miss from an earlier day that a right answer would clear. */
export function selectPairToRetry<Case extends CaseMetadata>(
  cases: readonly Case[],
  caseId: string | undefined,
  { caseRecords }: CaseHistory,
  today: StudyDay,
): readonly Case[] {
  const miss = listMissedCases(cases, caseRecords).find(({ item }) => item.id === caseId);
  return miss && canRetryMiss(miss, today) ? cases.filter((item) => isSamePair(item, miss.item)) : cases;
}

/** Returns the next case to practise if the learner hasn't done all of its sections. */
export function findUntaughtCase<Case extends CaseMetadata>(
  cases: readonly Case[],
  history: CaseHistory,
  today: StudyDay,
): Case | undefined {
  const next = drawPracticeCase(cases, history, today, 0);
  return next && getCaseStatus(next, history, today) === 'untaught' ? next : undefined;
}

/** The exam covers the whole course, whatever the learner has read. It leaves Today's cases for Today if it can. */
export function drawExamCases<Case extends CaseMetadata>(
  cases: readonly Case[],
  count: number,
  history: CaseHistory,
  today: StudyDay,
  seed: number,
): readonly Case[] {
  const knownSections = new Set(cases.flatMap(({ lesson }) => lesson));
  return rankCases(shuffle(cases, createRandom(seed)), EXAM_ORDER, { ...history, knownSections }, today)
    .map(({ item }) => item)
    .filter((item, index, ranked) => ranked.findIndex((other) => isSamePair(item, other)) === index)
    .slice(0, count);
}

function getCaseStatus(item: CaseMetadata, history: CaseHistory, today: StudyDay): CaseStatus {
  const { caseRecords, seenIds, knownSections } = history;
  const record = findCaseRecord(caseRecords, item.id);
  const twinRecord = findCaseRecord(caseRecords, item.twin.id);
  if (seenIds.has(item.id)) return 'repeat';
  if (record) return isWaitingToReturn(record) && record.latest.day !== today ? 'back' : 'repeat';
  if (seenIds.has(item.twin.id)) return 'tooSoon';
  if (twinRecord) {
    if (twinRecord.latest.day === today || isWaitingToReturn(twinRecord)) return 'tooSoon';
    return twinRecord.first.isRight ? 'twin' : 'retest';
  }
  if (!item.lesson.every((section) => knownSections.has(section))) return 'untaught';
  return isPairWaiting(item, caseRecords) ? 'owed' : 'new';
}

/** Sorts by status, and then puts the pair that was answered longest ago first. */
function rankCases<Case extends CaseMetadata>(
  cases: readonly Case[],
  order: readonly CaseStatus[],
  history: CaseHistory,
  today: StudyDay,
): readonly { readonly item: Case; readonly rank: number }[] {
  const recentIds = [...history.caseRecords.map(({ latest }) => latest.case), ...history.seenIds];
  const getRank = (item: Case): number => {
    const recency = Math.max(recentIds.lastIndexOf(item.id), recentIds.lastIndexOf(item.twin.id)) + 1;
    return order.indexOf(getCaseStatus(item, history, today)) + recency / (recentIds.length + 1);
  };
  return cases.map((item) => ({ item, rank: getRank(item) })).sort((a, b) => a.rank - b.rank);
}

const isSamePair = (a: CaseMetadata, b: CaseMetadata): boolean => a.id === b.id || a.id === b.twin.id;
