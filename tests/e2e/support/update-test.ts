/** Extends the app's `test`, so that a test can see and delay the messages that a page sends to its service workers. */
import type { Page } from '@playwright/test';
import { expect, test as base } from './app-test.ts';

interface WorkerMail {
  /** The types of the messages that this page has posted, in order. */
  readonly types: string[];
  /** Messages of this type wait in `delayed`. */
  delayedType?: string;
  readonly delayed: (() => void)[];
}

declare const workerMail: WorkerMail;

export const test = base.extend({
  context: async ({ context }, use) => {
    await context.addInitScript(() => {
      const mail: WorkerMail = { types: [], delayed: [] };
      const post = Reflect.get(ServiceWorker.prototype, 'postMessage');
      Object.assign(window, { workerMail: mail });
      Object.assign(ServiceWorker.prototype, {
        postMessage(this: ServiceWorker, message: { readonly type: string }, ports: unknown) {
          const send = (): void => Reflect.apply(post, this, [message, ports]);
          mail.types.push(message.type);
          if (message.type === mail.delayedType) mail.delayed.push(send);
          else send();
        },
      });
    });
    await use(context);
  },
});

export const readSentWorkerMessages = (page: Page): Promise<readonly string[]> => page.evaluate(() => workerMail.types);

/** Waits for the last thing that a page does by itself after its start. In 3c1a735d, that is to send PAGE_IDLE. */
export const waitForIdleWork = (page: Page): Promise<void> =>
  expect.poll(async () => (await readSentWorkerMessages(page)).join()).toMatch(/PAGE_RUNS|PAGE_IDLE/);

/** Keeps the new worker from taking over after a tap, as a browser may, until the returned function is called. */
export async function delayWorkerActivation(page: Page): Promise<() => Promise<void>> {
  await page.evaluate(() => (workerMail.delayedType = 'SKIP_WAITING'));
  return () => page.evaluate(() => workerMail.delayed.splice(0).forEach((send) => send()));
}
