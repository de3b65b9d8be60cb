import { callWorker, type StartWorker } from '#device/services/call-worker.ts';
import type { DesignReply, DesignRequest } from '#optional/design/rules/replies.ts';
import type { DesignTasks } from '#optional/design/worker/design-search.ts';

interface DesignSearchOptions {
  /** Never called after the signal has aborted. */
  readonly onReply: (reply: DesignReply) => void;
  readonly signal: AbortSignal;
}

const startDesignWorker: StartWorker<DesignTasks> = () =>
  new Worker(new URL('../worker/design-search.ts', import.meta.url), { type: 'module' });

/** Searches a configuration in a worker, until the search ends or the signal aborts. Rejects if the worker fails. */
export async function searchDesign(request: DesignRequest, { onReply, signal }: DesignSearchOptions): Promise<void> {
  const answer = await callWorker(startDesignWorker, 'analyseDesign', request, { report: onReply }, signal);
  if (answer === null && !signal.aborted) throw new Error('The design worker failed.');
}
