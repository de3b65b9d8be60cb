import { generateDesignReplies, type DesignRequest } from '#simulation/design/replies.ts';

async function answer(request: DesignRequest): Promise<void> {
  for await (const reply of generateDesignReplies(request)) postMessage(reply);
}

// A rejected promise in a worker does not reach the page, but an error that is reported like this does.
addEventListener('message', (event: MessageEvent<DesignRequest>) => void answer(event.data).catch(reportError));
