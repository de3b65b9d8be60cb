/**
 * Scenes of the Learn, Practise and Progress tabs and the lists they lead to: on the first day, after a few weeks, and
 * at the end of the course.
 */
import type { Page } from '@playwright/test';
import { drawWrittenCheck } from '#tests/support/attempts.ts';
import { getMajorRevision } from '#content/revision.ts';
import { outagePromptKey } from '#study/progress/course/outages.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { buildPuzzleSolved } from '#tests/support/puzzle-events.ts';
import { buildFinishedQuiz, buildOpenQuiz } from '#tests/support/quiz-events.ts';
import { noExtraStudy, clickButton, type ScreenshotScene } from './scene.ts';
import { sceneTime } from './studied-weeks.ts';

type StudyFunction = NonNullable<ScreenshotScene['study']>;

/**
 * Returns a `study` function that passes the checks of the first `moduleCount` modules. With just one module, the score
 * is 9 of 10. Otherwise, every answer is correct.
 */
const passChecks =
  (moduleCount: number): StudyFunction =>
  async (learner, { content }) => {
    for (const { id } of (await content.track()).modules.slice(0, moduleCount)) {
      const bank = await content.check(id);
      const items = bank ? drawWrittenCheck(bank, 3) : [];
      if (bank) await learner.takeCheck(bank, { items, answered: 10, missed: moduleCount === 1 ? [4] : [] });
    }
  };

export const passAllChecks = passChecks(Infinity);

/** The learner has passed every check and read the closing section, so the week's outage is next. */
export const finishCourse: StudyFunction = async (learner, course) => {
  await passAllChecks(learner, course);
  for (const { id: module, deeper } of (await course.content.track()).modules) {
    for (const { id: section } of deeper.filter(({ isClosing }) => isClosing)) {
      await learner.append({ kind: 'sectionRead', module, section });
    }
  }
};

/** The learner has passed the first module, started the second, solved some puzzle rounds and finished an outage. */
const studyHalfway: StudyFunction = async (learner, course) => {
  await passChecks(1)(learner, course);
  const module = await course.content.module('5.2');
  if (module) for (const { id } of module.sections.slice(0, 2)) await learner.read(module, id);
  await learner.review();
  for (const { id: puzzle, rounds } of (await course.content.puzzles()).puzzles.slice(0, 3)) {
    for (const { id: round } of rounds) {
      await learner.append(buildPuzzleSolved(puzzle, round));
    }
  }
  await learner.append({ kind: 'promptAnswered', prompt: outagePromptKey('github-2018'), choice: '1', isRight: true });
};

/** The learner has passed two quizzes, failed one and left one unfinished, and has taken the exam. */
export const takeQuizzes: StudyFunction = (learner) =>
  learner.append(
    ...buildFinishedQuiz('quiz-latency', 5),
    ...buildFinishedQuiz('quiz-partial-failure', 4),
    ...buildFinishedQuiz('quiz-cap-theorem', 2),
    ...buildOpenQuiz('quiz-consensus', 2),
    ...buildFinishedQuiz('exam', 16, 20),
  );

/** The learner has finished the course and mastered half of its concepts. Two quizzes and three puzzles are left. */
const masterHalf: StudyFunction = async (learner, course) => {
  const { cards, masteryGoals } = await course.content.deck();
  learner.goTo(2);
  await finishCourse(learner, course);
  for (const daysAgo of [2, 1]) {
    learner.goTo(daysAgo);
    for (const card of cards.filter(({ isDeeper }) => !isDeeper)) {
      await learner.grade(card.id, getMajorRevision(card), 'review', 'easy');
    }
  }
  const failedScores: Readonly<Record<string, number>> = { 'leader-election': 2, 'eventual-consistency': 3 };
  for (const { id, puzzles } of masteryGoals) {
    await learner.append(...buildFinishedQuiz(`quiz-${id}`, failedScores[id] ?? 5));
    const [puzzle] = ['latency', 'version-vectors', 'crdts'].includes(id) ? [] : puzzles;
    if (!puzzle) continue;
    for (const { id: round } of puzzle.rounds) {
      await learner.append(buildPuzzleSolved(puzzle.id, round));
    }
  }
};

const masterAll: StudyFunction = async (learner, course) => {
  await masterHalf(learner, course);
  learner.goTo(0);
  for (const { id, puzzles } of (await course.content.deck()).masteryGoals) {
    await learner.append(...buildFinishedQuiz(`quiz-${id}`, 5));
    for (const puzzle of puzzles) {
      await learner.append(...puzzle.rounds.map((round) => buildPuzzleSolved(puzzle.id, round.id)));
    }
  }
};

async function expandAll(page: Page): Promise<void> {
  await page.locator('main summary').first().waitFor();
  for (const summary of await page.locator('main summary').all()) await summary.click();
}

async function returnAfterBreak(page: Page, days: number): Promise<void> {
  await page.clock.setFixedTime(sceneTime.at + days * DAY_MS);
  await page.reload();
}

const outagePath = 'outages/zalando-2019/';

const inspectCoreDns = (page: Page): Promise<void> => clickButton(page, 'Look at CoreDNS');

const openShareOptions = (page: Page): Promise<void> => clickButton(page, 'Send this to a colleague');

/** Inspects CoreDNS and picks a wrong diagnosis. */
async function diagnose(page: Page): Promise<void> {
  await inspectCoreDns(page);
  await page.getByRole('button', { name: /connections/ }).click();
}

/** Plays the outage through to its flashcard, and reveals the answer. */
async function playToCard(page: Page): Promise<void> {
  await diagnose(page);
  await clickButton(page, 'Next');
  await page.getByRole('button', { name: /more memory/ }).click();
  while (await page.getByRole('button', { name: 'Next', exact: true }).isVisible()) await clickButton(page, 'Next');
  await clickButton(page, 'Show answer');
}

export const tabScenes: readonly ScreenshotScene[] = [
  { name: 'learn-first-visit', path: 'learn/', readyText: 'The numbering starts at 5.1' },
  { name: 'learn', path: 'learn/', study: studyHalfway, readyText: 'min left' },
  { name: 'learn-complete', path: 'learn/', study: passAllChecks, readyText: 'You’ve passed every check' },
  { name: 'learn-unfolded', path: 'learn/', act: expandAll, readyText: 'START HERE' },
  {
    name: 'module',
    path: 'learn/5.1/',
    study: noExtraStudy,
    readyText: /^(Start|Continue): Clocks and the order of events/,
  },
  { name: 'module-unfolded', path: 'learn/5.2/', act: expandAll, readyText: 'Print this module' },
  { name: 'module-passed', path: 'learn/5.2/', study: passAllChecks, readyText: 'You passed this module' },
  { name: 'revision-sheet', path: 'revise/5.1/', readyText: 'Take the check' },
  { name: 'practise-first', path: 'practise/', readyText: 'Not started' },
  { name: 'practise', path: 'practise/', study: studyHalfway, readyText: '1 of 12 finished' },
  { name: 'practise-questions', path: 'practise/questions/', study: studyHalfway, readyText: 'passed, 9 of 10' },
  { name: 'practise-quizzes', path: 'practise/questions/', study: takeQuizzes, readyText: '2 of 5 answered' },
  { name: 'outages', path: 'outages/', study: studyHalfway, readyText: '✓ finished' },
  { name: 'outage-of-the-week', path: '', study: finishCourse, readyText: 'This week’s real outage' },
  { name: 'outage-alert', path: outagePath, readyText: 'You are on call' },
  { name: 'outage-evidence', path: outagePath, act: inspectCoreDns, readyText: 'You look at CoreDNS' },
  { name: 'outage-verdict', path: outagePath, act: diagnose, readyText: 'Not quite.' },
  { name: 'outage-ending', path: 'outages/github-2018/#source-github-2018', readyText: 'Send this to a colleague' },
  {
    name: 'outage-sharing',
    path: `${outagePath}#source-zalando-2019`,
    act: openShareOptions,
    readyText: 'Put a colleague on call',
  },
  { name: 'outage-card', path: outagePath, act: playToCard, readyText: 'Got it' },
  { name: 'list-of-puzzles-first-visit', path: 'puzzles/', readyText: 'Start here' },
  { name: 'list-of-puzzles', path: 'puzzles/', study: studyHalfway, readyText: 'Up next' },
  { name: 'design-models', path: 'design/', readyText: 'Nothing leaves this device' },
  { name: 'your-system', path: 'questions/', study: noExtraStudy, readyText: '1 design review' },
  {
    name: 'your-system-unfolded',
    path: 'questions/#what-if-it-is-slow',
    readyText: 'A node pauses for garbage collection',
  },
  { name: 'concept-mastered', path: 'concepts/raft/', study: masterHalf, readyText: 'Mastered' },
  {
    name: 'concept-refresh',
    path: 'concepts/raft/',
    study: masterHalf,
    act: (page) => returnAfterBreak(page, 120),
    readyText: 'Needs a refresh',
  },
  { name: 'concepts-mastered', path: 'concepts/', study: masterHalf, readyText: 'Partial failure' },
  { name: 'you-first-visit', path: 'you/', readyText: 'History and course record' },
  { name: 'you', path: 'you/', study: studyHalfway, readyText: 'You remember' },
  { name: 'you-mastering', path: 'you/', study: masterHalf, readyText: 'You remember' },
  { name: 'you-mastering-record', path: 'you/record/', study: masterHalf, readyText: 'This record is self-assessed' },
  { name: 'today-all-mastered', path: '', study: masterAll, readyText: 'You’ve mastered all' },
  {
    name: 'you-after-a-break',
    path: 'you/',
    study: masterHalf,
    act: (page) => returnAfterBreak(page, 120),
    readyText: 'Needs a refresh',
  },
  { name: 'you-finished', path: 'you/', study: passAllChecks, readyText: 'History and course record' },
  { name: 'you-unfolded', path: 'you/', study: masterHalf, act: expandAll, readyText: 'Read or skip its sections' },
];
