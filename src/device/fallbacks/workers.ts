/** A worker has built-ins of its own, so it has to begin with the fallbacks too, and load its program after them. */

/** Makes every new worker of this page start with the script at `url`. The worker's name says which program follows. */
export function routeWorkersThroughScript(url: string): void {
  self.Worker = class extends Worker {
    constructor(program: string | URL) {
      super(url, { type: 'module', name: new URL(program, location.href).href });
    }
  };
}

/** Runs the program of this worker, and then gives it the messages that have arrived meanwhile. */
export async function runWorkerScript(url: string): Promise<void> {
  const early: unknown[] = [];
  const keep = ({ data }: MessageEvent) => early.push(data);
  addEventListener('message', keep);
  // Unlike a rejected promise, a reported error reaches the page, which would otherwise wait for ever.
  await import(/* @vite-ignore */ url).catch(reportError);
  removeEventListener('message', keep);
  for (const data of early) dispatchEvent(new MessageEvent('message', { data }));
}
