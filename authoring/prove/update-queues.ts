/** Computes the queues whose results are missing or stale, and writes the answers that they decide into the steps. */
import { resolve } from 'node:path';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import { formatIssue, type ContentIssue } from '../issue.ts';
import { checkSchema } from '../parse/check-schema.ts';
import { parseJson, type ContentFile } from '../parse/parse-json.ts';
import { resolveQueueClaims, findClaimListKey, type AskWithQueueClaims } from '../queue/claims.ts';
import { resolveQueueParameters, queuesFile } from '../queue/queues-file.ts';
import type { QueueResults } from '../queue/quotations.ts';
import { isQueueResultFresh, computeQueueResult } from '../queue/results.ts';
import { writeContentFile } from '../write-content.ts';

/** Returns whether everything is settled. */
export function updateQueueResults(root: string, files: readonly ContentFile[]): boolean {
  const file = files.find(({ path }) => path.endsWith('/queues.json'));
  if (!file) return true;
  const issues: ContentIssue[] = [];
  const results = settleResults(root, file, issues);
  const sections = files.filter(({ path, text }) => path.includes('/sections/') && text.includes('"claims"'));
  if (issues.length === 0) for (const section of sections) settleAnswers(root, section, results, issues);
  for (const issue of issues) console.error(formatIssue(issue));
  return issues.length === 0;
}

function settleResults(root: string, file: ContentFile, issues: ContentIssue[]): QueueResults {
  const json = parseJson(file);
  const checked = json.ok ? checkSchema(queuesFile, json.value) : undefined;
  if (!json.ok) issues.push(json.error);
  else if (checked && !checked.ok) issues.push(...checked.error.map((error) => ({ file: file.path, ...error })));
  if (!json.ok || !checked?.ok) return new Map();
  const written = json.value as typeof checked.value;
  const queues = written.queues.map((queue, index, all) => {
    const parameters = resolveQueueParameters(all, queue);
    if (typeof parameters === 'string') issues.push({ file: file.path, path: `queues[${index}]`, reason: parameters });
    if (typeof parameters === 'string' || (queue.result && isQueueResultFresh(parameters, queue.result))) return queue;
    console.log(`queue ${queue.id}`);
    return { ...queue, result: computeQueueResult(parameters) };
  });
  writeIfChanged(root, file, written, { ...written, queues });
  return new Map(queues.flatMap(({ id, result }) => (result ? [[id, result]] : [])));
}

function settleAnswers(root: string, file: ContentFile, results: QueueResults, issues: ContentIssue[]): void {
  const json = parseJson(file);
  if (!json.ok) {
    issues.push(json.error);
    return;
  }
  const written = json.value as { readonly steps?: readonly { readonly ask?: AskWithQueueClaims }[] };
  const steps = written.steps?.map((step, index) => {
    const list = step.ask && findClaimListKey(step.ask);
    if (!list) return step;
    const decided = resolveQueueClaims(step.ask?.[list] ?? [], step.ask?.wanted, results);
    if (decided.ok) return { ...step, ask: { ...step.ask, [list]: decided.value } };
    issues.push({ file: file.path, path: `steps[${index}].ask`, reason: decided.error });
    return step;
  });
  writeIfChanged(root, file, written, { ...written, steps });
}

function writeIfChanged(root: string, { path }: ContentFile, before: unknown, after: unknown): void {
  const text = JSON.stringify(after);
  if (canonicalJson(JSON.parse(text)) === canonicalJson(before)) return;
  writeContentFile(resolve(root, path), text);
  console.log(`  written into ${path}`);
}
