/**
 * Recomputes the queues whose results are missing or stale, and writes the answers that depend on them into the steps.
 */
import { resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { formatIssue, type ContentIssue } from '../issue.ts';
import { checkSchema } from '../parse/check-schema.ts';
import { parseJson, type ContentFile } from '../parse/parse-json.ts';
import { resolveQueueClaims, findClaimListKey, type AskWithQueueClaims } from '../queue/claims.ts';
import { resolveQueueParameters, queuesFile } from '../queue/queues-file.ts';
import type { QueueResults } from '../queue/quotations.ts';
import { isQueueResultFresh, computeQueueResult } from '../queue/results.ts';
import { writeContentFile } from '../write-content.ts';

/** Prints any issues, and returns whether there were none. A course without `queues.json` counts as a success. */
export function updateQueueResults(root: string, files: readonly ContentFile[]): boolean {
  const file = files.find(({ path }) => path.endsWith('/queues.json'));
  if (!file) return true;
  const issues: ContentIssue[] = [];
  const results = updateStoredResults(root, file, issues);
  const sections = files.filter(({ path, text }) => path.includes('/sections/') && text.includes('"claims"'));
  if (issues.length === 0) for (const section of sections) updateSectionAnswers(root, section, results, issues);
  for (const issue of issues) console.error(formatIssue(issue));
  return issues.length === 0;
}

/** Rewrites `queues.json` with fresh results, and returns them by queue ID. Any problems are appended to `issues`. */
function updateStoredResults(root: string, file: ContentFile, issues: ContentIssue[]): QueueResults {
  const json = parseJson(file);
  const parsed = json.ok ? checkSchema(queuesFile, json.value) : undefined;
  if (!json.ok) issues.push(json.error);
  else if (parsed && !parsed.ok) issues.push(...parsed.error.map((error) => ({ file: file.path, ...error })));
  if (!json.ok || !parsed?.ok) return new Map();
  const source = json.value as typeof parsed.value;
  const queues = source.queues.map((queue, index, definitions) => {
    const parameters = resolveQueueParameters(definitions, queue);
    if (typeof parameters === 'string') issues.push({ file: file.path, path: `queues[${index}]`, reason: parameters });
    if (typeof parameters === 'string' || (queue.result && isQueueResultFresh(parameters, queue.result))) return queue;
    console.log(`queue ${queue.id}`);
    return { ...queue, result: computeQueueResult(parameters) };
  });
  writeIfChanged(root, file, source, { ...source, queues });
  return new Map(queues.flatMap(({ id, result }) => (result ? [[id, result]] : [])));
}

/** Rewrites a section's file with `isRight` set from its answers' claims. Any problems are appended to `issues`. */
function updateSectionAnswers(root: string, file: ContentFile, results: QueueResults, issues: ContentIssue[]): void {
  const json = parseJson(file);
  if (!json.ok) {
    issues.push(json.error);
    return;
  }
  const source = json.value as { readonly steps?: readonly { readonly ask?: AskWithQueueClaims }[] };
  const steps = source.steps?.map((step, index) => {
    const listKey = step.ask && findClaimListKey(step.ask);
    if (!listKey) return step;
    const resolved = resolveQueueClaims(step.ask?.[listKey] ?? [], step.ask?.wanted, results);
    if (resolved.ok) return { ...step, ask: { ...step.ask, [listKey]: resolved.value } };
    issues.push({ file: file.path, path: `steps[${index}].ask`, reason: resolved.error });
    return step;
  });
  writeIfChanged(root, file, source, { ...source, steps });
}

function writeIfChanged(root: string, { path }: ContentFile, before: unknown, after: unknown): void {
  const text = JSON.stringify(after);
  if (isDeepStrictEqual(JSON.parse(text), before)) return;
  writeContentFile(resolve(root, path), text);
  console.log(`  written into ${path}`);
}
