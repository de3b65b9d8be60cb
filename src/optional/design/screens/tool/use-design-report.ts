/**
 * Runs the search for the configuration that a component shows. Recent results are cached, so that going back doesn't
 * need another search.
 */
import { useEffect, useState } from 'preact/hooks';
import type { Alternative } from '#optional/design/rules/alternatives.ts';
import type { DesignAnswers } from '#optional/design/rules/answers.ts';
import type { ChangeRule } from '#optional/design/rules/change-rules.ts';
import type { Combinations } from '#optional/design/rules/combinations.ts';
import type { DesignConfig } from '#optional/design/rules/model.ts';
import type { DesignReply } from '#optional/design/rules/replies.ts';
import { searchDesign } from '#optional/design/services/search-design.ts';

/** The search results for one configuration so far. Each result is `null` until the search has produced it. */
export interface DesignReport {
  /** For each question that applies, the runs that cause its harm with the fewest faults. */
  readonly answers: DesignAnswers | null;
  /** The alternatives that are one change away. */
  readonly singles: readonly Alternative[] | null;
  /** The alternatives for findings that no single change helps with. They arrive last, so they complete the report. */
  readonly combinations: Combinations | null;
  readonly hasFailed: boolean;
}

export const SEARCH_FAILED_MESSAGE = 'The search failed on this device. Reload the page to try again.';

const MAX_CACHED_REPORTS = 20;
const emptyReport: DesignReport = { answers: null, singles: null, combinations: null, hasFailed: false };
const reportCache = new Map<string, DesignReport>();

/**
 * Starts the search for `config`, and returns its results so far. If `config` is `null`, the report stays empty.
 * `changes` are the rules that produce the alternatives.
 *
 * The report is looked up in the cache on every render, so it never belongs to a previous configuration.
 */
export function useDesignReport(config: DesignConfig | null, changes: readonly ChangeRule[] = []): DesignReport {
  const key = JSON.stringify([config, changes.length]);
  // This state only triggers a render. The report itself is read from the cache.
  const [, setLatestReport] = useState(emptyReport);
  const [failedKey, setFailedKey] = useState<string | null>(null);
  useEffect(() => {
    if (config === null || reportCache.get(key)?.combinations) return undefined;
    const controller = new AbortController();
    const onReply = (reply: DesignReply) => setLatestReport(cacheReply(key, reply));
    setFailedKey(null);
    searchDesign({ setUp: config, changes }, { onReply, signal: controller.signal }).catch((error: unknown) => {
      console.error(error);
      setFailedKey(key);
    });
    return () => controller.abort();
  }, [key]);
  const report = reportCache.get(key) ?? emptyReport;
  return failedKey === key ? { ...report, hasFailed: true } : report;
}

/** Merges a reply into the cached report, and evicts the reports that were updated least recently. */
function cacheReply(key: string, reply: DesignReply): DesignReport {
  const { kind: _, ...results } = reply;
  const report = { ...(reportCache.get(key) ?? emptyReport), ...results };
  reportCache.delete(key);
  reportCache.set(key, report);
  for (const oldKey of [...reportCache.keys()].slice(0, -MAX_CACHED_REPORTS)) reportCache.delete(oldKey);
  return report;
}
