/** The build computes nothing about queues. It takes what `npm run prove` has stored, and refuses it if it is stale. */
import type { Section } from '#content/lessons/section.ts';
import type { Step } from '#content/lessons/step.ts';
import { issueAt, issueIf, type ContentIssue, type Located } from '../issue.ts';
import { resolveQueueClaims, findClaimListKey, type AskWithQueueClaims } from '../queue/claims.ts';
import { resolveQueueParameters, type QueueDefinition } from '../queue/queues-file.ts';
import type { QueueResults } from '../queue/quotations.ts';
import { isQueueResultFresh } from '../queue/results.ts';

const PROVE = 'run npm run prove -- --queues';

export function checkQueueResults(queues: readonly Located<QueueDefinition>[]): readonly ContentIssue[] {
  const all = queues.map(({ value }) => value);
  return queues.flatMap((queue) => {
    const { result } = queue.value;
    const parameters = resolveQueueParameters(all, queue.value);
    if (typeof parameters === 'string') return [issueAt(queue, '', parameters)];
    return issueIf(
      !result || !isQueueResultFresh(parameters, result),
      queue,
      'result',
      `it is missing or stale; ${PROVE}`,
    );
  });
}

/** Finds the stored answers that the model does not give. */
export function checkQueueClaims(section: Located<Section>, results: QueueResults): readonly ContentIssue[] {
  return (section.value.steps ?? []).flatMap((step, index) => {
    const ask = (step.ask ?? {}) as AskWithQueueClaims;
    const list = findClaimListKey(ask);
    const path = `steps[${index}].ask`;
    if (!list) return issueIf(ask.wanted !== undefined, section, path, '“wanted” needs positions with “claims”');
    const answers = ask[list] ?? [];
    const decided = resolveQueueClaims(answers, ask.wanted, results);
    if (!decided.ok) return [issueAt(section, path, decided.error)];
    const isStale = decided.value.some(({ isRight = false }, at) => isRight !== (answers[at]?.isRight ?? false));
    return issueIf(isStale, section, path, `the model gives another answer than “isRight”; ${PROVE}`);
  });
}

/** No page needs the claims. */
export function stripQueueClaims(step: Step): Step {
  const { wanted: _wanted, ...ask } = (step.ask ?? {}) as AskWithQueueClaims;
  const list = findClaimListKey(ask);
  if (!list) return step;
  const answers = ask[list]?.map(({ claims: _claims, ...answer }) => answer);
  return { ...step, ask: { ...ask, [list]: answers } as Step['ask'] };
}
