import { MessageChannel } from 'node:worker_threads';
import { onTestFinished, vi } from 'vitest';
import { serveTasks, type WorkerTasks } from '#device/workers/serve-tasks.ts';

/**
 * For the rest of this test, every new `Worker` serves `tasks` on this thread. Messages are cloned and delivered
 * asynchronously, as they are between threads. Returns the list of the workers that have been started.
 */
export function stubWorker(tasks: WorkerTasks): readonly { readonly isTerminated: boolean }[] {
  const workers: FakeWorker[] = [];
  class FakeWorker extends EventTarget {
    isTerminated = false;
    private readonly channel = new MessageChannel();

    constructor() {
      super();
      workers.push(this);
      const { port1: pagePort, port2: workerPort } = this.channel;
      pagePort.on('message', (data: unknown) => this.dispatchEvent(new MessageEvent('message', { data })));
      serveTasks(tasks, {
        addEventListener: (_type, listener) => workerPort.on('message', (data) => listener({ data })),
        postMessage: (message) => workerPort.postMessage(message),
        reportError: () => this.dispatchEvent(new Event('error')),
      });
    }

    postMessage(message: unknown): void {
      this.channel.port1.postMessage(message);
    }

    terminate(): void {
      this.isTerminated = true;
      this.channel.port1.close();
    }
  }
  vi.stubGlobal('Worker', FakeWorker);
  onTestFinished(() => void vi.unstubAllGlobals());
  return workers;
}

/** A task that makes its worker fire `error`, as a crash or a failed download does. */
export const crash = (): Promise<never> => Promise.reject(new Error('out of memory'));
