/** The build computes nothing about queues. It takes what `npm run prove` has stored, and refuses it if it is stale. */
import type { Section } from '#content/lessons/section.ts';
import type { Step } from '#content/lessons/step.ts';
import { issueAt, issueIf, type ContentIssue, type Located } from '../issue.ts';
import { decidedByQueues, listOfAnswers, type Claiming } from '../queue/claims.ts';
import { parametersOf, type WrittenQueue } from '../queue/queues-file.ts';
import type { QueueResults } from '../queue/quotations.ts';
import { isFresh } from '../queue/results.ts';

const PROVE = 'run npm run prove -- --queues';

export function queueIssues(queues: readonly Located<WrittenQueue>[]): readonly ContentIssue[] {
  const all = queues.map(({ value }) => value);
  return queues.flatMap((queue) => {
    const { result } = queue.value;
    const parameters = parametersOf(all, queue.value);
    if (typeof parameters === 'string') return [issueAt(queue, '', parameters)];
    return issueIf(!result || !isFresh(parameters, result), queue, 'result', `it is missing or stale; ${PROVE}`);
  });
}

/** Finds the stored answers that the model does not give. */
export function claimIssues(section: Located<Section>, results: QueueResults): readonly ContentIssue[] {
  return (section.value.steps ?? []).flatMap((step, index) => {
    const ask = (step.ask ?? {}) as Claiming;
    const list = listOfAnswers(ask);
    const path = `steps[${index}].ask`;
    if (!list) return issueIf(ask.wanted !== undefined, section, path, '“wanted” needs positions with “claims”');
    const answers = ask[list] ?? [];
    const decided = decidedByQueues(answers, ask.wanted, results);
    if (!decided.ok) return [issueAt(section, path, decided.error)];
    const isStale = decided.value.some(({ isRight = false }, at) => isRight !== (answers[at]?.isRight ?? false));
    return issueIf(isStale, section, path, `the model gives another answer than “isRight”; ${PROVE}`);
  });
}

/** No page needs the claims. */
export function withoutClaims(step: Step): Step {
  const { wanted: _wanted, ...ask } = (step.ask ?? {}) as Claiming;
  const list = listOfAnswers(ask);
  if (!list) return step;
  const answers = ask[list]?.map(({ claims: _claims, ...answer }) => answer);
  return { ...step, ask: { ...ask, [list]: answers } as Step['ask'] };
}
