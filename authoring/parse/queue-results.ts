/**
 * The build never runs the queue model. It uses the results that `npm run prove` stored, and rejects any that are
 * stale.
 */
import type { Section } from '#content/lessons/section.ts';
import type { Step } from '#content/lessons/step.ts';
import { issueAt, issueIf, type ContentIssue, type Located } from '../issue.ts';
import { resolveQueueClaims, findClaimListKey, type AskWithQueueClaims } from '../queue/claims.ts';
import { resolveQueueParameters, type QueueDefinition } from '../queue/queues-file.ts';
import type { QueueResults } from '../queue/quotations.ts';
import { isQueueResultFresh } from '../queue/results.ts';

const RUN_PROVE_HINT = 'run npm run prove -- --queues';

/** Reports queues whose parameters are invalid, or whose stored result is missing or stale. */
export function checkQueueResults(queues: readonly Located<QueueDefinition>[]): readonly ContentIssue[] {
  const definitions = queues.map(({ value }) => value);
  return queues.flatMap((queue) => {
    const { result } = queue.value;
    const parameters = resolveQueueParameters(definitions, queue.value);
    if (typeof parameters === 'string') return [issueAt(queue, '', parameters)];
    return issueIf(
      !result || !isQueueResultFresh(parameters, result),
      queue,
      'result',
      `it is missing or stale; ${RUN_PROVE_HINT}`,
    );
  });
}

/**
 * Reports answers whose `claims` (such as `storm/goodput > 250`) are invalid, or whose stored `isRight` disagrees with
 * the queue model's results. See `queue/claims.ts`.
 */
export function checkQueueClaims(section: Located<Section>, results: QueueResults): readonly ContentIssue[] {
  return (section.value.steps ?? []).flatMap((step, index) => {
    const ask = (step.ask ?? {}) as AskWithQueueClaims;
    const listKey = findClaimListKey(ask);
    const path = `steps[${index}].ask`;
    if (!listKey) return issueIf(ask.wanted !== undefined, section, path, '“wanted” needs positions with “claims”');
    const answers = ask[listKey] ?? [];
    const resolved = resolveQueueClaims(answers, ask.wanted, results);
    if (!resolved.ok) return [issueAt(section, path, resolved.error)];
    const isStale = resolved.value.some(
      ({ isRight = false }, answerIndex) => isRight !== (answers[answerIndex]?.isRight ?? false),
    );
    return issueIf(isStale, section, path, `the model gives another answer than “isRight”; ${RUN_PROVE_HINT}`);
  });
}

/** Removes `claims` and `wanted` from a step, because the app doesn't need them. */
export function stripQueueClaims(step: Step): Step {
  const { wanted: _wanted, ...ask } = (step.ask ?? {}) as AskWithQueueClaims;
  const listKey = findClaimListKey(ask);
  if (!listKey) return step;
  const answers = ask[listKey]?.map(({ claims: _claims, ...answer }) => answer);
  return { ...step, ask: { ...ask, [listKey]: answers } as Step['ask'] };
}
