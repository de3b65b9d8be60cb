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
  readonly key: string;
  readonly hour: number;
  readonly lost: 'request' | 'answer' | 'nothing';
}
interface Payment {
  readonly attempts: readonly Attempt[];
  readonly forgetsKeys: boolean;
}

const KEY_HOURS = 24;
const lostTexts = { request: 'request', answer: 'response', nothing: 'nothing' };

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
      answersOf,
    ),

  ask(payment) {
    const { attempts, forgetsKeys, mistakes } = payment;
    const charges = charged(arrived(attempts));
    const fateOf = (attempt: Attempt) => {
      if (attempt.lost === 'request') return 'never arrived';
      if (!charges.includes(attempt)) return 'had a known key';
      return `charged the card with a ${charges.find(({ key }) => key === attempt.key) === attempt ? 'new' : 'forgotten'} key`;
    };
    const fates = attempts.map(fateOf);
    const clauses = [...new Set(fates)].map((fate) => {
      const numbers = fates.flatMap((other, at) => (other === fate ? [at + 1] : []));
      return `${numbers.length > 1 ? 'attempts' : 'attempt'} ${formatList(numbers)} ${fate}`;
    });
    return {
      kind: 'single',
      prompt: `An app keeps trying to pay for one order. The card provider checks idempotency keys and ${forgetsKeys ? `keeps each for ${KEY_HOURS} hours after the charge` : 'never forgets one'}. How many times is the card charged?`,
      grid: gridOf(payment, []),
      options: buildAnswerOptions(answersOf(payment), mistakes),
      solution: {
        text: `From the provider’s point of view, ${clauses.join('; ')}.`,
        grid: gridOf(payment, charges),
      },
    };
  },
};

function drawPayment(random: Random, level: DrillLevel): Payment {
  const keys = shuffle(['a7', 'c2', 'e9', 'f4', 'b5'], random);
  const length = level === 1 ? 3 : 4;
  const newKeyShare = { 1: randomIntBetween(random, 0, 1), 2: 0.5, 3: 0.1 }[level];
  let keyAt = 0;
  let hour = 0;
  const attempts = Array.from({ length }, (_, at): Attempt => {
    if (random() < newKeyShare) keyAt++;
    // With multiples of five, no attempt arrives just as its key expires.
    if (level === 3 && at > 0) hour += 5 * randomIntBetween(random, 1, 5);
    const lost = pickRandom(random, ['request', 'answer', at === length - 1 ? 'nothing' : 'answer'] as const);
    return { key: keys[keyAt] as string, hour, lost };
  });
  return { attempts, forgetsKeys: level === 3 };
}

const arrived = (attempts: readonly Attempt[]) => attempts.filter(({ lost }) => lost !== 'request');

function charged(attempts: readonly Attempt[], keyHours = KEY_HOURS): readonly Attempt[] {
  const charges: Attempt[] = [];
  for (const attempt of attempts) {
    if (!charges.some(({ key, hour }) => key === attempt.key && attempt.hour - hour < keyHours)) charges.push(attempt);
  }
  return charges;
}

const answersOf = ({ attempts }: Payment): CandidateAnswers => [
  [
    'unknown-keys',
    charged(arrived(attempts)).length,
    'The provider charges the card whenever a request arrives with a key it doesn’t recognise.',
  ],
  [
    'keys-last-forever',
    charged(arrived(attempts), Infinity).length,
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
    arrived(attempts).length,
    'This counts every request that arrives, but a request with a known key just gets the stored response.',
  ],
  [
    'lost-requests-count',
    charged(attempts).length,
    'This assumes that every request arrives, but the provider never sees a lost request.',
  ],
  [
    'every-attempt',
    attempts.length,
    'This counts every attempt, but the provider doesn’t charge for lost requests or for duplicates that it recognises.',
  ],
];

const gridOf = ({ attempts, forgetsKeys }: Payment, highlighted: readonly Attempt[]) => ({
  caption: 'Each attempt and what the network lost',
  columns: [...(forgetsKeys ? ['Hour'] : []), 'Key', 'Lost'],
  rows: attempts.map((attempt, at) => ({
    name: `Attempt ${at + 1}`,
    cells: toGridCells(
      [...(forgetsKeys ? [attempt.hour] : []), attempt.key, lostTexts[attempt.lost]],
      highlighted.includes(attempt),
    ),
  })),
});
