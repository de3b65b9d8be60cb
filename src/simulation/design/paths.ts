/** The addresses of a set-up and of its runs, without the base path. */
import type { DesignAnswer, Finding, FindingId } from './answers.ts';
import type { DesignModel, DesignConfig } from './model.ts';
import { toConfigFragment } from './config-link.ts';

/** Names one run of a set-up. */
export interface FindingRef extends FindingId {
  /** The kind of fault, for one of the answer's `others`. */
  readonly fault?: string;
}

export const designConfigPath = (model: DesignModel, setUp: DesignConfig): string =>
  `/design/${model.id}/#${toConfigFragment(model, setUp)}`;

export function findingPath(model: DesignModel, setUp: DesignConfig, { question, scope, fault }: FindingRef): string {
  const cause = scope === 'zone' ? 'zone' : fault;
  return `/design/${model.id}/run/?question=${question}${cause ? `&with=${cause}` : ''}#${toConfigFragment(model, setUp)}`;
}

/** The finding that the query of a run's address names. */
export function parseFindingQuery(query: string): FindingRef {
  const [question = '', cause] = ['question', 'with'].map((name) => new RegExp(`[?&]${name}=(\\w*)`).exec(query)?.[1]);
  return cause === 'zone'
    ? { question, scope: 'zone' }
    : { question, scope: 'servers', ...(cause && { fault: cause }) };
}

export function resolveFinding(answer: DesignAnswer, { scope, fault }: FindingRef): Finding | null {
  if (fault === undefined) return answer[scope];
  return [answer.servers, ...answer.others].find((finding) => finding?.faults.join() === fault) ?? null;
}
