import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { resolveQueueParameters, queuesFile, type QueueParameters } from '#authoring/queue/queues-file.ts';
import { computeQueueResult } from '#authoring/queue/results.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';

const { queues } = queuesFile.parse(JSON.parse(readFileSync('content/distributed-systems/queues.json', 'utf8')));

// Catches a change to the model that didn't bump its version, which the build can't detect.
test.each(sampleUntilRelease(queues, 4))('the model still gives the stored result for the queue $id', (queue) => {
  expect(computeQueueResult(resolveQueueParameters(queues, queue) as QueueParameters)).toEqual(queue.result);
});
