import { expect, test } from 'vitest';
import { callWorker, type StartWorker } from '#device/services/call-worker.ts';
import type { Asker } from '#device/workers/serve-tasks.ts';
import { stubWorker } from '#tests/support/stub-worker.ts';

const tasks = {
  askAll: (questions: readonly string[], { ask }: Asker<string, string>) => Promise.all(questions.map(ask)),
};
const startWorker: StartWorker<typeof tasks> = () => new Worker('worker.js');

test('each question gets its own response, even if an earlier one takes longer', async () => {
  stubWorker(tasks);
  const ask = async (question: string) => {
    if (question === 'slow') await new Promise(setImmediate);
    return question.toUpperCase();
  };
  expect(await callWorker(startWorker, 'askAll', ['slow', 'fast'], { ask })).toEqual(['SLOW', 'FAST']);
});

test('if the page can’t respond to a question, the call rejects and the worker is terminated', async () => {
  const workers = stubWorker(tasks);
  const ask = () => Promise.reject(new Error('unreadable'));
  await expect(callWorker(startWorker, 'askAll', ['image'], { ask })).rejects.toThrow('unreadable');
  expect(workers).toMatchObject([{ isTerminated: true }]);
});

test('a worker that the browser refuses to start counts as failed', async () => {
  const startBlockedWorker: typeof startWorker = () => {
    throw new DOMException('Blocked by a policy.', 'SecurityError');
  };
  expect(await callWorker(startBlockedWorker, 'askAll', [], { ask: async () => '' })).toBeNull();
});
