/** The worker that runs the design tool's searches. It posts each reply as soon as it's ready. */
import { generateDesignReplies, type DesignRequest } from '#optional/design/rules/replies.ts';

async function handleRequest(request: DesignRequest): Promise<void> {
  for await (const reply of generateDesignReplies(request)) postMessage(reply);
}

// A rejected promise in a worker doesn't reach the page, but an error passed to `reportError` does.
addEventListener('message', (event: MessageEvent<DesignRequest>) => void handleRequest(event.data).catch(reportError));
