/** An answer of a step may claim something about queues, such as `storm/goodput > 250`. The model then decides if it is right. */
import { failed, ok, type Result } from '#base/result.ts';
import { describeMissingMetric, type QueueResults } from './quotations.ts';

interface Answer {
  readonly id: string;
  readonly isRight?: boolean | undefined;
  readonly claims?: readonly string[] | undefined;
}

/** The question of a step, as it is written. */
export interface AskWithQueueClaims {
  readonly options?: readonly Answer[] | undefined;
  readonly targets?: readonly Answer[] | undefined;
  readonly positions?: readonly Answer[] | undefined;
  readonly wanted?: 'first' | 'last' | undefined;
}

const CLAIM = /^([^/\s]+)\/(\S+) ([<>]) (\d+(?:\.\d+)?)$/;

export const findClaimListKey = (ask: AskWithQueueClaims): 'options' | 'targets' | 'positions' | undefined =>
  (['options', 'targets', 'positions'] as const).find((list) => ask[list]?.some(({ claims }) => claims));

/** The answers, with `isRight` as the model decides it. It refuses a claim that holds with only some of the seeds. */
export function resolveQueueClaims(
  answers: readonly Answer[],
  wanted: AskWithQueueClaims['wanted'],
  results: QueueResults,
): Result<readonly Answer[], string> {
  const holding: Answer[] = [];
  for (const answer of answers) {
    if (!answer.claims) return failed(`the model decides this question, so “${answer.id}” needs “claims” too`);
    const verdicts = answer.claims.map((claim) => holds(claim, results));
    const refused = verdicts.find((verdict) => !verdict.ok);
    if (refused) return refused;
    if (verdicts.every((verdict) => verdict.ok && verdict.value)) holding.push(answer);
  }
  if (holding.length === 0) return failed('the model makes no answer right');
  const right = { first: holding.slice(0, 1), last: holding.slice(-1), all: holding }[wanted ?? 'all'];
  return ok(answers.map((answer) => ({ ...answer, isRight: right.includes(answer) || undefined })));
}

function holds(claim: string, results: QueueResults): Result<boolean, string> {
  const [, id, name, sign, bound] = CLAIM.exec(claim) ?? [];
  if (!id || !name) return failed(`a claim is written like “storm/goodput > 250”, and not “${claim}”`);
  const range = results.get(id)?.figures[name];
  if (!range) return failed(describeMissingMetric(results, id, name));
  const [least, , most] = range;
  const holdsFor = (value: number): boolean => (sign === '<' ? value < Number(bound) : value > Number(bound));
  if (holdsFor(least) === holdsFor(most)) return ok(holdsFor(least));
  return failed(`“${claim}” depends on the seed, because the runs give ${least} to ${most}; ask about a clearer case`);
}
