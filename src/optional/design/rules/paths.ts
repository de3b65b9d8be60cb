/** Builds and parses the URLs of a configuration and its runs, without the base path. */
import type { DesignAnswer, Finding, FindingId } from './answers.ts';
import type { DesignModel, DesignConfig } from './model.ts';
import { toConfigFragment } from './config-link.ts';

/** Identifies one of a configuration's runs. */
export interface FindingRef extends FindingId {
  /** The kind of fault, which selects one of the answer's single-fault runs, from `servers` or `others`. */
  readonly fault?: string;
}

export const designConfigPath = (model: DesignModel, config: DesignConfig): string =>
  `/design/${model.id}/#${toConfigFragment(model, config)}`;

/** Returns a URL such as `/design/redis/run/?question=lostWrite&with=crash#…`. `with` is `zone` or a kind of fault. */
export function findingPath(model: DesignModel, config: DesignConfig, { question, scope, fault }: FindingRef): string {
  const cause = scope === 'zone' ? 'zone' : fault;
  return `/design/${model.id}/run/?question=${question}${cause ? `&with=${cause}` : ''}#${toConfigFragment(model, config)}`;
}

/** Parses the query string of a URL built by `findingPath`. */
export function parseFindingQuery(query: string): FindingRef {
  const [question = '', cause] = ['question', 'with'].map((name) => new RegExp(`[?&]${name}=(\\w*)`).exec(query)?.[1]);
  return cause === 'zone'
    ? { question, scope: 'zone' }
    : { question, scope: 'servers', ...(cause && { fault: cause }) };
}

/** Returns the run that the reference identifies, or `null` if the answer has no such run. */
export function resolveFinding(answer: DesignAnswer, { scope, fault }: FindingRef): Finding | null {
  if (fault === undefined) return answer[scope];
  return [answer.servers, ...answer.others].find((finding) => finding?.faults.join() === fault) ?? null;
}
