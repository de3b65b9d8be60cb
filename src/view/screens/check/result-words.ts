import { counted, nounFor } from '#base/counted.ts';
import { PASS_RIGHT } from '#assessment/check-result.ts';
import type { CheckAnswer } from '#assessment/check-attempt.ts';

type JudgedAnswer = Pick<CheckAnswer, 'isRight' | 'confidence'>;

/** What the result of a check says first. It begins with the pass, or else with how well the learner judged the misses. */
export function resultWords(answers: readonly JudgedAnswer[], isPassed: boolean, listedSections = 0): string {
  const missed = answers.filter(({ isRight }) => !isRight);
  if (isPassed && missed.length === 0) return perfectWords(answers);
  if (isPassed) return 'Well done, you passed! Your reviews will bring back what you missed.';
  return `${misjudgedWords(missed)} ${standingWords(answers.length - missed.length, listedSections)}`.trim();
}

export const retryWords = (missed: number): string => `Retry ${counted(missed, 'question')}`;

/** What a pass means for somebody who has not read these sections. */
export function testedOutWords(module: string, unread: readonly { readonly cards: number }[]): string {
  const cards = unread.reduce((sum, section) => sum + section.cards, 0);
  return `Module ${module} counts as done, so you can skip ${unread.length === 1 ? 'its last unread section' : `its ${unread.length} unread sections`}. Your reviews will offer ${counted(cards, 'more card')}, within your limit of new cards.`;
}

function perfectWords(answers: readonly JudgedAnswer[]): string {
  const doubted = answers.filter(({ confidence }) => confidence !== 'sure').length;
  if (doubted === 0) return 'Well done! You were sure of every answer, and you were right every time.';
  if (doubted === answers.length) return 'Well done! You got every answer right, so you know more than you think.';
  return `Well done! You got every answer right, even the ${doubted === 1 ? 'one' : doubted} that you were not sure of.`;
}

function misjudgedWords(missed: readonly JudgedAnswer[]): string {
  const sure = missed.filter(({ confidence }) => confidence === 'sure').length;
  if (sure > 0) return `You were sure of ${counted(sure, 'wrong answer')}.`;
  return missed.length > 0 ? 'You had doubts wherever you were wrong.' : '';
}

function standingWords(right: number, listedSections: number): string {
  if (right >= PASS_RIGHT) return 'Your score is high enough, but you also need a right answer for each objective.';
  const advice = listedSections > 0 ? `Read the ${nounFor(listedSections, 'section')} below` : 'Review what you missed';
  return `You need ${PASS_RIGHT} right answers to pass. ${advice}, then try again.`;
}
