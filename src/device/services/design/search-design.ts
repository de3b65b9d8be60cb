import { generateDesignReplies, type DesignReply, type DesignRequest } from '#simulation/design/replies.ts';
import { askWorker, type TypedWorker } from '../ask-worker.ts';

type DesignWorker = TypedWorker<DesignRequest, DesignReply>;

interface DesignSearchOptions {
  /** It is never called once the signal has aborted. */
  readonly onReply: (reply: DesignReply) => void;
  readonly signal: AbortSignal;
}

const startDesignWorker = (): DesignWorker =>
  new Worker(new URL('../../workers/design-search.ts', import.meta.url), { type: 'module' });

/**
 * Searches a set-up in a worker, which ends with the search or when the signal aborts. If there is no worker or if it
 * fails, searches on this thread, and rejects if that fails too.
 */
export async function searchDesign(request: DesignRequest, { onReply, signal }: DesignSearchOptions): Promise<void> {
  if (signal.aborted) return;
  const hasEnded = await askWorker<DesignRequest, DesignReply, true>(startDesignWorker, (worker, resolve) => {
    signal.addEventListener('abort', () => resolve(true), { once: true });
    worker.addEventListener('message', ({ data }) => {
      if (!signal.aborted) onReply(data);
      if (data.kind === 'combinations') resolve(true);
    });
    worker.postMessage(request);
  });
  if (hasEnded) return;
  for await (const reply of generateDesignReplies(request)) {
    if (signal.aborted) return;
    onReply(reply);
    // Lets the page paint the reply and respond to taps before the search goes on.
    await new Promise((resolve) => setTimeout(resolve));
    if (signal.aborted) return;
  }
}
