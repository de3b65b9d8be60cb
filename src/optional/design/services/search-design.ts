import { generateDesignReplies, type DesignReply, type DesignRequest } from '#optional/design/rules/replies.ts';
import { askWorker, type TypedWorker } from '#device/services/ask-worker.ts';

type DesignWorker = TypedWorker<DesignRequest, DesignReply>;

interface DesignSearchOptions {
  /** Never called after the signal has aborted. */
  readonly onReply: (reply: DesignReply) => void;
  readonly signal: AbortSignal;
}

const startDesignWorker = (): DesignWorker =>
  new Worker(new URL('../worker/design-search.ts', import.meta.url), { type: 'module' });

/**
 * Searches a configuration in a worker, which is terminated when the search ends or the signal aborts. If the worker is
 * unavailable or fails, this falls back to the main thread, and rejects if that fails too.
 */
export async function searchDesign(request: DesignRequest, { onReply, signal }: DesignSearchOptions): Promise<void> {
  if (signal.aborted) return;
  const hasEnded = await askWorker<DesignRequest, DesignReply, true>(startDesignWorker, (worker, resolve) => {
    signal.addEventListener('abort', () => resolve(true), { once: true });
    worker.addEventListener('message', ({ data }) => {
      if (!signal.aborted) onReply(data);
      // This is the last reply.
      if (data.kind === 'combinations') resolve(true);
    });
    worker.postMessage(request);
  });
  if (hasEnded) return;
  for await (const reply of generateDesignReplies(request)) {
    if (signal.aborted) return;
    onReply(reply);
    // Yield, so that the page can paint the reply and handle taps before the search continues.
    await new Promise((resolve) => setTimeout(resolve));
    if (signal.aborted) return;
  }
}
