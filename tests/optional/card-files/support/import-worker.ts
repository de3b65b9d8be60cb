import { onTestFinished, vi } from 'vitest';
import type { Services } from '#device/services/services.ts';
import { createTextRequestHandler, type TextRequest } from '#optional/card-files/worker/import/text-requests.ts';

/** For the rest of this test, runs the worker that previews text files on this thread, against this device's log. */
export function stubImportWorker({ progress }: Pick<Services, 'progress'>): void {
  class ImportWorker extends EventTarget {
    private readonly handleRequest = createTextRequestHandler(
      (data) => void this.dispatchEvent(Object.assign(new Event('message'), { data })),
      () => progress,
    );

    postMessage(request: TextRequest): void {
      void this.handleRequest(request);
    }

    terminate(): void {}
  }
  vi.stubGlobal('Worker', ImportWorker);
  onTestFinished(() => void vi.unstubAllGlobals());
}
