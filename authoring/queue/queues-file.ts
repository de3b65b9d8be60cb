/** `queues.json` names the queues whose figures the course quotes, and keeps what `npm run prove` has computed for each. */
import * as z from 'zod';
import { schemaKey, slug } from '#content/ids.ts';

const parameters = z.strictObject({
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

const result = z.strictObject({
  fingerprint: z.string().describe('Ties these figures to the parameters and to the version of the model.'),
  figures: z
    .record(z.string(), z.tuple([z.number(), z.number(), z.number()]))
    .describe('The least, the mean and the largest value of each figure over all seeds.'),
  curves: z.record(z.string(), z.array(z.number())).describe('The rows of values for charts.'),
});

const queue = parameters.partial().extend({
  id: slug.describe('The name by which a text quotes this queue.'),
  like: slug.optional().describe('The id of an earlier queue, which has the parameters that are left out here.'),
  result: result.optional().describe('What the model gives. Only npm run prove writes it.'),
});

export const queuesFile = z.strictObject({
  ...schemaKey,
  queues: z.array(queue).describe('Each queue is one set of parameters for the model.'),
});

export type QueueParameters = z.infer<typeof parameters>;
export type QueueResult = z.infer<typeof result>;
export type QueueDefinition = z.infer<typeof queue>;

/** The parameters of a queue with those that it takes from earlier ones, or else what is wrong with it. */
export function resolveQueueParameters(
  all: readonly QueueDefinition[],
  written: QueueDefinition,
): QueueParameters | string {
  const { id, like, result: _result, ...own } = written;
  const earlier = all.slice(0, all.indexOf(written));
  if (earlier.some((each) => each.id === id)) return `the id ${id} is already taken`;
  const base = earlier.find((each) => each.id === like);
  if (like !== undefined && !base) return `there is no queue ${like} before this one`;
  const taken = base ? resolveQueueParameters(all, base) : {};
  if (typeof taken === 'string') return `the queue ${like} has to be mended first`;
  const whole = parameters.safeParse({ ...taken, ...own });
  return whole.success
    ? whole.data
    : 'a queue needs perSecond, workers and workMs, unless it is like one that has them';
}
