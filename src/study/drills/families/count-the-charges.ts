import { formatList } from '#base/format-list.ts';
import { shuffle, type Random } from '#base/random.ts';
import {
  sampleWithMistakes,
  buildAnswerOptions,
  type CandidateAnswers,
  type WithMistakes,
} from '../candidate-answers.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';

interface Attempt {
  /** The idempotency key. */
  readonly key: string;
  /** The hours since the first attempt. It's always 0 below level 3, so no key expires. */
  readonly hour: number;
  /** Which message the network lost. `answer` is the response. */
  readonly lost: 'request' | 'answer' | 'nothing';
}
interface Payment {
  readonly attempts: readonly Attempt[];
  /** Whether the question says that keys expire after `KEY_LIFETIME_HOURS`. */
  readonly forgetsKeys: boolean;
}

const KEY_LIFETIME_HOURS = 24;
const lostMessageLabels = { request: 'request', answer: 'response', nothing: 'nothing' };

/** Asks how many of a payment's attempts are charged, given their idempotency keys and which messages were lost. */
export const countTheCharges: DrillFamily<WithMistakes<Payment>> = {
  id: 'count-the-charges',
  title: 'How many times was the customer charged?',

  draw: (random, level) =>
    sampleWithMistakes(
      random,
      () =>
        sampleUntil(
          () => drawPayment(random, level),
          ({ attempts }) => attempts.some(({ lost }) => lost === 'answer'),
        ),
      listAnswers,
    ),

  ask(payment) {
    const { attempts, forgetsKeys, mistakes } = payment;
    const charges = findCharges(filterArrived(attempts));
    const describeOutcome = (attempt: Attempt) => {
      if (attempt.lost === 'request') return 'never arrived';
      if (!charges.includes(attempt)) return 'had a known key';
      return `charged the card with a ${charges.find(({ key }) => key === attempt.key) === attempt ? 'new' : 'forgotten'} key`;
    };
    const outcomes = attempts.map(describeOutcome);
    const clauses = [...new Set(outcomes)].map((outcome) => {
      const attemptNumbers = outcomes.flatMap((otherOutcome, index) => (otherOutcome === outcome ? [index + 1] : []));
      return `${attemptNumbers.length > 1 ? 'attempts' : 'attempt'} ${formatList(attemptNumbers)} ${outcome}`;
    });
    return {
      kind: 'single',
      prompt: `An app keeps trying to pay for one order. The card provider checks idempotency keys and ${forgetsKeys ? `keeps each for ${KEY_LIFETIME_HOURS} hours after the charge` : 'never forgets one'}. How many times is the card charged?`,
      grid: buildGrid(payment, []),
      options: buildAnswerOptions(listAnswers(payment), mistakes),
      solution: {
        text: `From the provider’s point of view, ${clauses.join('; ')}.`,
        grid: buildGrid(payment, charges),
      },
    };
  },
};

function drawPayment(random: Random, level: DrillLevel): Payment {
  const keys = shuffle(['a7', 'c2', 'e9', 'f4', 'b5'], random);
  const length = level === 1 ? 3 : 4;
  // At level 1, either every attempt has a new key or none does.
  const newKeyProbability = { 1: randomIntBetween(random, 0, 1), 2: 0.5, 3: 0.1 }[level];
  let keyIndex = 0;
  let hour = 0;
  const attempts = Array.from({ length }, (_, index): Attempt => {
    if (random() < newKeyProbability) keyIndex++;
    // Using multiples of five means that no attempt arrives exactly when its key expires.
    if (level === 3 && index > 0) hour += 5 * randomIntBetween(random, 1, 5);
    // Only the last attempt can get a response, because the app wouldn't retry after that.
    const lost = pickRandom(random, ['request', 'answer', index === length - 1 ? 'nothing' : 'answer'] as const);
    return { key: keys[keyIndex] as string, hour, lost };
  });
  return { attempts, forgetsKeys: level === 3 };
}

const filterArrived = (attempts: readonly Attempt[]) => attempts.filter(({ lost }) => lost !== 'request');

/** Returns the attempts that charge the card: those whose key hasn't been charged within its lifetime. */
function findCharges(attempts: readonly Attempt[], keyLifetimeHours = KEY_LIFETIME_HOURS): readonly Attempt[] {
  const charges: Attempt[] = [];
  for (const attempt of attempts) {
    if (!charges.some(({ key, hour }) => key === attempt.key && attempt.hour - hour < keyLifetimeHours)) {
      charges.push(attempt);
    }
  }
  return charges;
}

const listAnswers = ({ attempts }: Payment): CandidateAnswers => [
  [
    'unknown-keys',
    findCharges(filterArrived(attempts)).length,
    'The provider charges the card whenever a request arrives with a key it doesn’t recognise.',
  ],
  [
    'keys-last-forever',
    findCharges(filterArrived(attempts), Infinity).length,
    'This counts each key once, but a retry is charged again once the provider has forgotten its key.',
  ],
  [
    'silence-means-failed',
    attempts.filter(({ lost }) => lost === 'nothing').length,
    'This counts the responses that reached the app, but losing a response doesn’t undo the charge.',
  ],
  ['knows-the-order', 1, 'There’s only one order, but the provider treats a request with a new key as a new purchase.'],
  [
    'keys-do-nothing',
    filterArrived(attempts).length,
    'This counts every request that arrives, but a request with a known key just gets the stored response.',
  ],
  [
    'lost-requests-count',
    findCharges(attempts).length,
    'This assumes that every request arrives, but the provider never sees a lost request.',
  ],
  [
    'every-attempt',
    attempts.length,
    'This counts every attempt, but the provider doesn’t charge for lost requests or for duplicates that it recognises.',
  ],
];

const buildGrid = ({ attempts, forgetsKeys }: Payment, highlightedAttempts: readonly Attempt[]) => ({
  caption: 'Each attempt and what the network lost',
  columns: [...(forgetsKeys ? ['Hour'] : []), 'Key', 'Lost'],
  rows: attempts.map((attempt, index) => ({
    name: `Attempt ${index + 1}`,
    cells: toGridCells(
      [...(forgetsKeys ? [attempt.hour] : []), attempt.key, lostMessageLabels[attempt.lost]],
      highlightedAttempts.includes(attempt),
    ),
  })),
});
