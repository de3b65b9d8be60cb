/**
 * Sends a message to the service worker (`src/device/service-worker/service-worker.ts`), and resolves with its reply.
 * If there's no reply, the promise never settles.
 */
export function askServiceWorker(worker: ServiceWorker | null, message: object): Promise<unknown> {
  const { port1, port2 } = new MessageChannel();
  worker?.postMessage(message, [port2]);
  port1.start();
  return new Promise((resolve) => port1.addEventListener('message', ({ data }) => resolve(data)));
}
