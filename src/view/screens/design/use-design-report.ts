/** Searches the set-up that a component shows, and remembers the latest results, so that going back needs no search. */
import { useEffect, useState } from 'preact/hooks';
import type { Alternative } from '#simulation/design/alternatives.ts';
import type { DesignAnswers } from '#simulation/design/answers.ts';
import type { ChangeRule } from '#simulation/design/change-rules.ts';
import type { Combinations } from '#simulation/design/combinations.ts';
import type { DesignConfig } from '#simulation/design/model.ts';
import type { DesignReply } from '#simulation/design/replies.ts';
import { searchDesign } from '#device/services/design/search-design.ts';

/** What is known about one set-up so far. Each part is `null` until the search has it. */
export interface DesignReport {
  readonly answers: DesignAnswers | null;
  /** The alternatives that are one change away. */
  readonly singles: readonly Alternative[] | null;
  readonly combinations: Combinations | null;
  readonly hasFailed: boolean;
}

export const SEARCH_FAILED_MESSAGE = 'The search failed on this device. Reload the page to try again.';

const MOST_REPORTS = 20;
const nothingYet: DesignReport = { answers: null, singles: null, combinations: null, hasFailed: false };
const reports = new Map<string, DesignReport>();

/** The report is looked up by the set-up at every render, so it never belongs to an earlier one. `null` searches nothing. */
export function useDesignReport(setUp: DesignConfig | null, changes: readonly ChangeRule[] = []): DesignReport {
  const key = JSON.stringify([setUp, changes.length]);
  const [, setLatest] = useState(nothingYet);
  const [failedKey, setFailedKey] = useState<string | null>(null);
  useEffect(() => {
    if (setUp === null || reports.get(key)?.combinations) return undefined;
    const search = new AbortController();
    const onReply = (reply: DesignReply) => setLatest(remember(key, reply));
    setFailedKey(null);
    searchDesign({ setUp, changes }, { onReply, signal: search.signal }).catch((error: unknown) => {
      console.error(error);
      setFailedKey(key);
    });
    return () => search.abort();
  }, [key]);
  const report = reports.get(key) ?? nothingYet;
  return failedKey === key ? { ...report, hasFailed: true } : report;
}

function remember(key: string, reply: DesignReply): DesignReport {
  const { kind: _, ...part } = reply;
  const report = { ...(reports.get(key) ?? nothingYet), ...part };
  reports.delete(key);
  reports.set(key, report);
  for (const oldest of [...reports.keys()].slice(0, -MOST_REPORTS)) reports.delete(oldest);
  return report;
}
