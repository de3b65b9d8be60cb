/** Each worker has its own built-ins, so it has to load the polyfills before it loads its real script. */

/**
 * Makes every new worker on this page start with the script at `url`. The worker's name holds its real script's URL.
 */
export function routeWorkersThroughScript(url: string): void {
  self.Worker = class extends Worker {
    constructor(scriptUrl: string | URL) {
      super(url, { type: 'module', name: new URL(scriptUrl, location.href).href });
    }
  };
}

/** Loads the worker's real script, then redispatches the messages that arrived while it was loading. */
export async function runWorkerScript(url: string): Promise<void> {
  const bufferedMessages: unknown[] = [];
  const bufferMessage = ({ data }: MessageEvent) => bufferedMessages.push(data);
  addEventListener('message', bufferMessage);
  // Unlike a rejected promise, a reported error reaches the page, which would otherwise wait forever.
  await import(/* @vite-ignore */ url).catch(reportError);
  removeEventListener('message', bufferMessage);
  for (const data of bufferedMessages) dispatchEvent(new MessageEvent('message', { data }));
}
