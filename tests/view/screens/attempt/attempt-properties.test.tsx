/** One learner takes every kind of attempt at random, in two tabs on each of two devices. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { assessmentRules, buildCheck, type Assessment } from '#study/assessment/assessment.ts';
import { buildCasePractice, buildMixedQuiz } from '#study/progress/course/build-quizzes.ts';
import type { Attempt } from '#study/assessment/attempt.ts';
import { isCaseAnswer } from '#study/assessment/cases/case-answer.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { createJournal } from '#device/services/journal/journal.ts';
import type { Services } from '#device/services/services.ts';
import { readAttempts as readListedAttempts } from '#device/services/study/read-attempts.ts';
import { readQuizzes } from '#device/services/study/read-quizzes.ts';
import { openAttemptFragment } from '#view/screens/attempt/attempt-fragment.ts';
import { createAttemptModel, type AttemptModel } from '#view/screens/attempt/attempt-model.ts';
import { answerOpenItem, settle } from '#tests/support/attempt-taker.ts';
import { loadAssessments } from '#tests/support/load-assessments.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { fakeRecords } from '#tests/support/fake-records.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';

const content = createPinnedContent();
const { quizzes, exam } = await loadAssessments(content);
// Drills are slow to generate, and an attempt stores them like any other question.
const bank = { ...(await content.check('5.2'))!, drills: [] };
const known = new Set((await content.module('5.2'))!.sections.map(({ id }) => id));
const quiz = quizzes.get('raft')!;
// With only two pairs, the attempts often meet the same case.
const caseBank = { ...exam.caseBank!, cases: exam.caseBank!.cases.slice(0, 4) };
const assessments = {
  check: buildCheck(bank),
  quiz,
  exam: { ...exam, concepts: exam.concepts.slice(0, 4), caseBank },
  mixed: buildMixedQuiz([bank], { known, played: new Set() }),
  case: buildCasePractice(caseBank),
};
const lengths = { check: 10, quiz: 5, exam: 10, mixed: 5, case: 1 };
const allItems = [...exam.banks.flatMap(({ items }) => items), ...caseBank.cases];
const twinIds = new Map(allItems.map(({ id, twin }) => [id, twin?.id]));

const tabKey = {
  device: fc.nat(1),
  tab: fc.nat(1),
  /** An index into the run's `kinds`. Most actions go to the first kind, so that its tabs and devices conflict. */
  kindIndex: fc.constantFrom(0, 0, 0, 0, 0, 0, 1, 1, 2, 3, 4),
};
const mark = fc.constantFrom(true, true, true, false);
const tabAction = fc.constantFrom('next', 'reload', 'freeze', 'wake', 'start again');
const action = fc.oneof(
  {
    weight: 7,
    arbitrary: fc.record({ ...tabKey, type: fc.constant('answer'), marks: fc.array(mark, { minLength: 1 }) }),
  },
  { weight: 6, arbitrary: fc.record({ ...tabKey, type: tabAction }) },
  { weight: 2, arbitrary: fc.record({ type: fc.constant('receive'), device: fc.nat(1) }) },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('end the day') }) },
);
type Action = typeof action extends fc.Arbitrary<infer Value> ? Value : never;

interface Tab {
  readonly model: AttemptModel;
  readonly services: Services;
  /** `null` while the tab is frozen, and so hears nothing about the log. */
  stopWatching: (() => void) | null;
}

function createWorld(seed: number, kinds: readonly Assessment['kind'][]) {
  let counter = 0;
  const newToken = (): string => `token${++counter}`;
  const shared = { ...fakeServices(content), newSeed: () => seed + ++counter };
  const devices = [0, 1].map(() => ({ ...shared, progress: createMemoryStore(newToken), records: fakeRecords() }));
  const tabs = new Map<string, Tab>();

  /** Opens a tab or, if there's a `previous` one, reloads it with its history entry and fragment. */
  const openTab = async (deviceIndex: number, assessment: Assessment, previous?: Tab): Promise<Tab> => {
    previous?.stopWatching?.();
    const device = devices[deviceIndex]!;
    const journal = createJournal(device.records, newToken);
    const services = { ...device, journal, navigation: previous?.services.navigation ?? createNavigation(shared) };
    const model = createAttemptModel(services, assessment);
    const stopWatching = model.watch();
    await model.load(previous?.model.fragment.value ?? '');
    return { model, services, stopWatching };
  };

  const act = async (next: Action): Promise<void> => {
    shared.advanceTime({ ms: 60_000 });
    if (next.type === 'end the day') return shared.advanceTime({ days: 1 });
    if (next.type === 'receive') {
      const events = await unwrapValue(devices[1 - next.device]!.progress.events());
      await unwrapValue(devices[next.device]!.progress.merge(events));
    } else {
      const key = `${next.device} ${next.tab} ${next.kindIndex}`;
      let tab = tabs.get(key);
      if (!tab || next.type === 'reload') tab = await openTab(next.device, assessments[kinds[next.kindIndex]!], tab);
      tabs.set(key, tab);
      await actInTab(tab, next);
    }
    await Promise.all([...tabs.values()].map(({ model }) => settle(model)));
  };
  return { devices, tabs, act };
}

function createNavigation({ navigation }: Services): Services['navigation'] {
  let isVisited = false;
  return { ...navigation, entryState: () => isVisited as never, setEntryState: () => void (isVisited = true) };
}

async function actInTab(tab: Tab, next: Extract<Action, { tab: number }>): Promise<void> {
  const { model } = tab;
  if (next.type === 'next') model.next();
  if (next.type === 'start again') model.begin();
  if (next.type === 'wake') tab.stopWatching ??= model.watch();
  if (next.type === 'freeze') {
    tab.stopWatching?.();
    tab.stopWatching = null;
  }
  if (next.type !== 'answer') return;
  model.next();
  if (!model.state.value.open) model.resumeOrBegin();
  for (const isRight of next.marks) {
    model.next();
    if (model.state.value.open) await answerOpenItem(model, isRight);
  }
}

const readLog = async ({ progress }: Services) => (await unwrapValue(progress.events())).filter(isKnownEvent);
const readAttempts = async ({ progress }: Services): Promise<readonly Attempt[]> =>
  [...(await unwrapValue(progress.rows('check'))), ...(await unwrapValue(progress.rows('quiz')))].sort((a, b) =>
    a.attempt.localeCompare(b.attempt),
  );

/** An exam's score leaves out its cases. */
const selectScored = ({ answers, items }: Pick<Attempt, 'answers' | 'items'>) =>
  answers.filter((answer) => items.length === 1 || !isCaseAnswer(answer));

function expectConsistent({ attempt, items, answers, result }: Attempt): void {
  const { kind } = Object.values(assessments).find(({ topic }) => attempt.startsWith(topic))!;
  const scored = selectScored({ answers, items });
  expect([items.length, new Set(items).size]).toEqual([lengths[kind], lengths[kind]]);
  expect(items.filter((id) => items.includes(twinIds.get(id) ?? ''))).toEqual([]);
  expect(answers.map(({ item }) => item)).toEqual(items.slice(0, answers.length));
  const right = scored.filter(({ isRight }) => isRight).length;
  const passed = right >= (assessmentRules[kind].passMark ?? Infinity);
  const score = answers.length === items.length ? { right, of: scored.length, passed } : null;
  expect(result && { right: result.right, of: result.of, passed: result.passed }).toEqual(score);
}

/** A device finishes an attempt only once. If both devices did, both results are listed, and the better one counts. */
async function expectEveryResult(device: Services): Promise<void> {
  const finishes = (await readLog(device)).filter(
    (event) => event.kind === 'checkFinished' || event.kind === 'quizFinished',
  );
  for (const { attempt, result } of await readAttempts(device)) {
    const ownFinishes = finishes.filter((finish) => finish.attempt === attempt);
    expect(new Set(ownFinishes.map((finish) => finish.device)).size).toBe(ownFinishes.length);
    expect(result?.right ?? -Infinity).toBe(Math.max(...ownFinishes.map(({ right }) => right)));
  }
  for (const assessment of Object.values(assessments).filter(({ kind }) => kind !== 'case')) {
    const { attempts } = await unwrapValue(readListedAttempts(device, assessment));
    const listed = attempts
      .filter(({ answers, items }) => answers.length === items.length)
      .map(
        (row) => `${row.attempt.split('~')[0]} ${row.day} ${selectScored(row).filter(({ isRight }) => isRight).length}`,
      );
    const finished = finishes
      .filter(({ attempt }) => attempt.startsWith(assessment.topic))
      .map((finish) => `${finish.attempt} ${toStudyDay(finish)} ${finish.right}`);
    expect(listed.toSorted()).toEqual(finished.toSorted());
  }
}

/** A case's result is its first answer in the log. One in an exam only takes its place there when the exam is finished. */
async function expectCaseResults(device: Services): Promise<void> {
  const log = await readLog(device);
  const answers = log.filter((event) => event.kind === 'caseAnswered');
  const counted = log.flatMap((event, index) => {
    if (event.kind === 'caseAnswered') return event.topic === assessments.case.topic ? event : [];
    if (event.kind !== 'quizFinished') return [];
    return answers.filter((answer) => answer.attempt === event.attempt && log.indexOf(answer) < index);
  });
  const { caseRecords } = (await unwrapValue(readListedAttempts(device, assessments.case))).questionHistory;
  expect(new Map(caseRecords.map(({ first, latest }) => [latest.case, first.isRight]))).toEqual(
    new Map(counted.toReversed().map((answer) => [answer.case, answer.isRight])),
  );
}

function expectNoExamFeedback(model: AttemptModel): void {
  const state = model.state.value;
  if (state.assessment.kind !== 'exam') return;
  const fragments = state
    .attempts!.filter(({ result }) => !result)
    .flatMap(({ attempt, items }) => [...items, ...['', '/1', '/answers', '/retry'].map((page) => attempt + page)]);
  for (const { open, attempt } of [state, ...fragments.map((fragment) => openAttemptFragment(state, fragment))]) {
    // An attempt without an open question is shown as a result.
    if (open ? open.given : attempt && !attempt.result) expect.unreachable(`${attempt?.attempt} shows feedback.`);
  }
}

async function expectTabIsCurrent({ model, services, stopWatching }: Tab): Promise<void> {
  const { attempt: shown, error, unsavedCount } = model.state.value;
  expect({ error, unsavedCount }).toEqual({ error: null, unsavedCount: 0 });
  if (!shown) return;
  if (model.state.value.assessment.kind === 'case') {
    return expectCaseIsCurrent(shown, { model, services, stopWatching });
  }
  if (shown.result && shown.answers.length < shown.items.length) {
    // Only a quiz that has lapsed ends before its last question.
    const right = shown.answers.filter(({ isRight }) => isRight).length;
    expect(shown).toMatchObject({ attempt: expect.stringContaining(quiz.topic), result: { right, passed: false } });
    expect(shown.answers.length - right).toBeGreaterThan(1);
    return;
  }
  expectConsistent(shown);
  if (!stopWatching) return;
  const stored = (await readAttempts(services)).find(({ attempt }) => attempt === shown.attempt);
  expect([shown.answers.length, shown.result?.right]).toEqual([stored?.answers.length, stored?.result?.right]);
  if (!assessmentRules[model.state.value.assessment.kind].canRestart) return;
  // A check or an exam only takes answers while a reload would continue it.
  const { attempts } = await unwrapValue(readListedAttempts(services, model.state.value.assessment));
  if (!shown.result && attempts[0]?.result === null) expect(shown.attempt).toBe(attempts[0].attempt);
}

/**
 * A verdict on screen is in the log, and a tab that hears about the log doesn't ask a case that its attempt has answered.
 * Once the case has been answered again, the rows no longer say so, and a late answer is just another repeat.
 */
async function expectCaseIsCurrent(shown: Attempt, { services, stopWatching }: Tab): Promise<void> {
  // A link to one of the exam's cases shows that exam's cases as an attempt.
  if (!shown.attempt.startsWith(assessments.case.topic)) return;
  expectConsistent(shown);
  const answers = (await readLog(services)).filter((event) => event.kind === 'caseAnswered');
  const verdicts = answers.filter(({ attempt }) => attempt === shown.attempt).map(({ isRight }) => isRight);
  if (shown.result) expect(verdicts).toContain(shown.answers[0]?.isRight);
  if (shown.result || !stopWatching) return;
  const records = (await unwrapValue(services.progress.row('practice', 'all')))?.cases ?? [];
  expect(records.map(({ latest }) => latest.attempt)).not.toContain(shown.attempt);
}

test('an attempt of any kind keeps the right score through reloads, other tabs, syncs and the day’s end', async () => {
  const allKinds = fc.shuffledSubarray(['check', 'quiz', 'exam', 'mixed', 'case'] as const, { minLength: 5 });
  const actions = fc.array(action, { minLength: 5, maxLength: 40, size: 'max' });
  await fc.assert(
    fc.property(fc.nat(), allKinds, actions, fc.nat(1), async (seed, kinds, steps, firstToReceive) => {
      const { devices, tabs, act } = createWorld(seed, kinds);
      const sync = [firstToReceive, 1 - firstToReceive].map((device) => ({ type: 'receive', device }) as const);
      try {
        for (const step of [...steps, ...sync]) {
          await act(step);
          for (const device of 'device' in step ? [devices[step.device]!] : []) {
            (await readAttempts(device)).forEach(expectConsistent);
            await expectEveryResult(device);
            await expectCaseResults(device);
          }
          for (const tab of tabs.values()) {
            expectNoExamFeedback(tab.model);
            await expectTabIsCurrent(tab);
          }
        }
        expect(await readAttempts(devices[0]!)).toEqual(await readAttempts(devices[1]!));
        expect(await readQuizzes(devices[0]!)).toEqual(await readQuizzes(devices[1]!));
        const [practice, otherPractice] = devices.map(({ progress }) => progress.row('practice', 'all'));
        expect(await practice).toEqual(await otherPractice);
      } finally {
        for (const { stopWatching } of tabs.values()) stopWatching?.();
      }
    }),
    { seed: 1, numRuns: chooseSweepSize(25, 2000) },
  );
});
