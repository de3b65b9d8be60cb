import { assert } from '#base/assert.ts';
import { findCase, type Assessment } from '#study/assessment/assessment.ts';
import { emptyQuestionHistory, startAttempt } from '#study/assessment/start-attempt.ts';
import { answerItem, buildStartEvent } from '#study/progress/course/attempt-steps.ts';
import { buildConceptQuiz, buildExam, buildMixedQuiz } from '#study/progress/course/build-quizzes.ts';
import { completePendingEvents } from '#device/services/journal/complete-event.ts';
import { readStanding } from '#device/services/study/read-standing.ts';
import { loadConceptBanks } from '#view/screens/attempt/quiz/load-assessment.ts';
import { buildItemResponse } from '#tests/support/responses.ts';
import type { ScriptedLearner } from '#tests/support/scripted-learner.ts';
import { clickButton, type SceneCourse, type ScreenshotScene } from './scene.ts';

type Study = NonNullable<ScreenshotScene['study']>;

interface QuizPlan {
  /** The number of questions to answer. By default, it's all of them, which finishes the attempt. */
  readonly answered?: number;
  /** The indexes of the questions to answer incorrectly. */
  readonly missed?: readonly number[];
  readonly seed?: number;
}

const CONCEPT_ID = 'partial-failure';
export const sceneQuizPath = `quiz/${CONCEPT_ID}/`;

/** Takes all or part of a quiz, the exam or a case, by the app's own rules. Returns the URL hash of its result. */
export async function takeQuiz(learner: ScriptedLearner, assessment: Assessment, plan: QuizPlan): Promise<string> {
  const { answered, missed = [], seed = 1 } = plan;
  const { services } = learner;
  const standing = await readStanding(services);
  assert(standing.ok, 'a store in memory has no faults');
  const context = { assessment, knownSections: standing.value.known };
  let attempt = startAttempt(assessment, emptyQuestionHistory, seed, services.clock.now());
  await learner.append(buildStartEvent(assessment, attempt));
  for (const [index, itemId] of attempt.items.slice(0, answered).entries()) {
    const item = assessment.items.find(({ id }) => id === itemId) ?? findCase(itemId, assessment);
    assert(item !== undefined, `${itemId} isn’t a written question`);
    const answer = { item, response: buildItemResponse(item, !missed.includes(index)), confidence: null };
    const now = services.clock.now();
    const [nextAttempt, ...events] = answerItem(context, attempt, answer, now);
    const bodies = await completePendingEvents({ ...now, token: itemId, place: index, events }, services);
    assert(bodies.ok, 'a store in memory has no faults');
    await learner.append(...bodies.value);
    attempt = nextAttempt;
  }
  return `#${attempt.attempt}`;
}

async function loadConceptQuiz({ content }: SceneCourse): Promise<Assessment> {
  const [{ keyConcepts }, questions] = await Promise.all([content.track(), content.quizzes()]);
  const concept = keyConcepts.find(({ id }) => id === CONCEPT_ID);
  assert(concept !== undefined, `there is no key concept ${CONCEPT_ID}`);
  return buildConceptQuiz(concept, questions, await loadConceptBanks([concept], questions, content));
}

export async function loadExam({ content }: SceneCourse): Promise<Assessment> {
  const [{ keyConcepts }, questions] = await Promise.all([content.track(), content.quizzes()]);
  const banks = await loadConceptBanks(keyConcepts, questions, content);
  return buildExam(keyConcepts, questions, banks, await content.cases());
}

/** The mixed quiz without its drills, which `takeQuiz` can't answer. */
async function loadMixedQuiz(learner: ScriptedLearner, { bank }: SceneCourse): Promise<Assessment> {
  const standing = await readStanding(learner.services);
  assert(standing.ok, 'a store in memory has no faults');
  return { ...buildMixedQuiz([bank], standing.value), drills: [] };
}

const passQuiz: Study = async (learner, course) => takeQuiz(learner, await loadConceptQuiz(course), { missed: [2] });

export const failQuiz: Study = async (learner, course) =>
  takeQuiz(learner, await loadConceptQuiz(course), { missed: [0, 2, 3] });

const loseQuiz: Study = async (learner, course) =>
  void (await takeQuiz(learner, await loadConceptQuiz(course), { answered: 2, missed: [0, 1] }));

/** Yesterday's quiz lapsed, and today's was taken on two devices. Returns the URL hash of today's worse result. */
const takeQuizTwice: Study = async (learner, course) => {
  learner.goTo(1);
  await loseQuiz(learner, course);
  learner.goTo(0);
  const hash = await failQuiz(learner, course);
  await passQuiz(learner, course);
  return hash;
};

const failAfterPass: Study = async (learner, course) => {
  learner.goTo(34);
  await passQuiz(learner, course);
  learner.goTo(0);
  return failQuiz(learner, course);
};

const takeFirstExam: Study = async (learner, course) =>
  takeQuiz(learner, await loadExam(course), { missed: [0, 3, 4, 7, 9, 12, 13, 18, 21] });

export const takeExamLastWeek: Study = async (learner, course) => {
  learner.goTo(7);
  await takeFirstExam(learner, course);
  learner.goTo(0);
};

export const takeSecondExam: Study = async (learner, course) => {
  await takeExamLastWeek(learner, course);
  return takeQuiz(learner, await loadExam(course), { missed: [1, 6, 11, 15], seed: 2 });
};

export const quizScenes: readonly ScreenshotScene[] = [
  { name: 'quiz-start', path: sceneQuizPath, readyText: 'right to pass' },
  {
    name: 'quiz-question',
    path: sceneQuizPath,
    study: async (learner, course) => void (await takeQuiz(learner, await loadConceptQuiz(course), { answered: 2 })),
    act: (page) => clickButton(page, 'Continue'),
    readyText: /^Submit/,
  },
  { name: 'quiz-passed', path: sceneQuizPath, study: passQuiz, readyText: 'Passed: 4 of 5' },
  { name: 'quiz-not-passed', path: sceneQuizPath, study: failQuiz, readyText: 'Not passed: 2 of 5' },
  { name: 'quiz-failed-retake', path: sceneQuizPath, study: failAfterPass, readyText: 'pass still counts' },
  { name: 'quiz-lost', path: sceneQuizPath, study: loseQuiz, readyText: 'can no longer' },
  { name: 'quiz-outscored', path: sceneQuizPath, study: takeQuizTwice, readyText: 'that result counts' },
  {
    name: 'quiz-attempts',
    path: sceneQuizPath,
    study: async (learner, course) => void (await takeQuizTwice(learner, course)),
    readyText: 'Your attempts',
  },
  { name: 'exam-start', path: 'exam/', readyText: 'no pass mark' },
  {
    name: 'exam-question',
    path: 'exam/',
    study: async (learner, course) => void (await takeQuiz(learner, await loadExam(course), { answered: 7 })),
    act: (page) => clickButton(page, 'Continue'),
    readyText: /^Submit/,
  },
  { name: 'exam-first-result', path: 'exam/', study: takeFirstExam, readyText: 'You got 12 of 20' },
  { name: 'exam-second-result', path: 'exam/', study: takeSecondExam, readyText: 'You got 16 of 20' },
  {
    name: 'exam-missed-case',
    path: 'exam/',
    study: async (learner, course) => `${await takeQuiz(learner, await loadExam(course), { missed: [20, 21] })}/21`,
    readyText: 'Next mistake',
  },
  { name: 'mixed-first-visit', path: 'practise/mixed/', readyText: 'No questions yet' },
  {
    name: 'mixed-question',
    path: 'practise/mixed/',
    study: async (learner, course) =>
      void (await takeQuiz(learner, await loadMixedQuiz(learner, course), { answered: 0 })),
    readyText: /^Submit/,
  },
  {
    name: 'mixed-result',
    path: 'practise/mixed/',
    study: async (learner, course) => takeQuiz(learner, await loadMixedQuiz(learner, course), { missed: [1] }),
    readyText: '4 of 5 right',
  },
];
