/** The addresses of a set-up and of its runs, without the base path. */
import type { DesignAnswer, Finding, FindingId } from './answers.ts';
import type { DesignModel, SetUp } from './model.ts';
import { setUpFragment } from './config-link.ts';

/** Names one run of a set-up. */
export interface FindingName extends FindingId {
  /** The kind of fault, for one of the answer's `others`. */
  readonly fault?: string;
}

export const setUpPath = (model: DesignModel, setUp: SetUp): string =>
  `/design/${model.id}/#${setUpFragment(model, setUp)}`;

export function findingPath(model: DesignModel, setUp: SetUp, { question, scope, fault }: FindingName): string {
  const cause = scope === 'zone' ? 'zone' : fault;
  return `/design/${model.id}/run/?question=${question}${cause ? `&with=${cause}` : ''}#${setUpFragment(model, setUp)}`;
}

/** The finding that the query of a run's address names. */
export function findingOfQuery(query: string): FindingName {
  const [question = '', cause] = ['question', 'with'].map((name) => new RegExp(`[?&]${name}=(\\w*)`).exec(query)?.[1]);
  return cause === 'zone'
    ? { question, scope: 'zone' }
    : { question, scope: 'servers', ...(cause && { fault: cause }) };
}

export function namedFinding(answer: DesignAnswer, { scope, fault }: FindingName): Finding | null {
  if (fault === undefined) return answer[scope];
  return [answer.servers, ...answer.others].find((finding) => finding?.faults.join() === fault) ?? null;
}
