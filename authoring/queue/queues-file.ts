/**
 * The schema of `queues.json`. That file defines the queues that the course quotes, and stores the result that `npm run
 * prove` computed for each one.
 */
import * as z from 'zod';
import { schemaKey, slug } from '#content/ids.ts';

const parametersSchema = z.strictObject({
  perSecond: z.number().positive().describe('How many new requests arrive in a second, on average and at random.'),
  workers: z.int().min(1).max(1000).describe('How many requests are worked on at once.'),
  workMs: z.number().positive().describe('How long the work on a request takes, on average.'),
  isWorkFixed: z.boolean().optional().describe('Makes all work equally long. Otherwise its length is exponential.'),
  timeoutMs: z.number().positive().optional().describe('How long a client waits. Its request stays in the queue.'),
  retries: z.int().min(0).max(5).optional().describe('How often a client tries again after a timeout or a rejection.'),
  jitterMs: z.number().min(0).optional().describe('The longest random wait before a retry.'),
  budget: z.number().min(0).optional().describe('How many retries each new request pays for, such as 0.1.'),
  limit: z.int().min(0).optional().describe('How many requests may wait. Any further one is rejected at once.'),
  order: z.enum(['oldest', 'newest']).optional().describe('Which request a free worker takes, by default the oldest.'),
  skipsAfterMs: z.number().positive().optional().describe('A request that has waited longer is dropped without work.'),
  stallMs: z.number().min(0).optional().describe('For how long the workers take nothing, from second 20 on.'),
  laterPerSecond: z.number().positive().optional().describe('Takes the place of perSecond from second 60 on.'),
  isEmptied: z.boolean().optional().describe('Drops all waiting requests at second 60.'),
});

const resultSchema = z.strictObject({
  fingerprint: z.string().describe('Ties these figures to the parameters and to the version of the model.'),
  figures: z
    .record(z.string(), z.tuple([z.number(), z.number(), z.number()]))
    .describe('The least, the mean and the largest value of each figure over all seeds.'),
  curves: z.record(z.string(), z.array(z.number())).describe('The rows of values for charts.'),
});

const queueSchema = parametersSchema.partial().extend({
  id: slug.describe('The name by which a text quotes this queue.'),
  like: slug.optional().describe('The id of an earlier queue, which has the parameters that are left out here.'),
  result: resultSchema.optional().describe('What the model gives. Only npm run prove writes it.'),
});

export const queuesFile = z.strictObject({
  ...schemaKey,
  queues: z.array(queueSchema).describe('Each queue is one set of parameters for the model.'),
});

export type QueueParameters = z.infer<typeof parametersSchema>;
export type QueueResult = z.infer<typeof resultSchema>;
export type QueueDefinition = z.infer<typeof queueSchema>;

/**
 * Returns a queue's parameters, including any that it inherits through `like`, or an error message if they're invalid.
 */
export function resolveQueueParameters(
  definitions: readonly QueueDefinition[],
  definition: QueueDefinition,
): QueueParameters | string {
  const { id, like, result: _result, ...ownParameters } = definition;
  const earlierQueues = definitions.slice(0, definitions.indexOf(definition));
  if (earlierQueues.some((queue) => queue.id === id)) return `the id ${id} is already taken`;
  const baseQueue = earlierQueues.find((queue) => queue.id === like);
  if (like !== undefined && !baseQueue) return `there is no queue ${like} before this one`;
  const inheritedParameters = baseQueue ? resolveQueueParameters(definitions, baseQueue) : {};
  if (typeof inheritedParameters === 'string') return `the queue ${like} has to be mended first`;
  const parsed = parametersSchema.safeParse({ ...inheritedParameters, ...ownParameters });
  return parsed.success
    ? parsed.data
    : 'a queue needs perSecond, workers and workMs, unless it is like one that has them';
}
