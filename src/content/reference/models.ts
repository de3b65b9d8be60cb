import * as z from 'zod';
import { markup, slug } from '../ids.ts';
import { sharedKeys } from '../shared-keys.ts';

const time = z.int().min(0).max(40);

/** A client's call or a part of a transaction, from request to response. Every register starts at 0. */
const operation = z.strictObject({
  client: z.string().max(14).describe('The name of the client.'),
  transaction: z
    .string()
    .max(4)
    .optional()
    .describe(
      'Operations of the same transaction share this name. An operation without it is not part of a transaction.',
    ),
  op: z
    .string()
    .describe('Written as “write x = 1” or “read x: 1”. Several steps are joined by “, ” and happen in this order.'),
  from: time.describe('When the request was sent.'),
  until: time.describe('When the response arrived.'),
});

/**
 * A sequence of clients' requests and the responses they got. Each model has one history as an example: that model
 * allows it, and each of the next stronger models forbids it.
 */
const history = z.strictObject({
  operations: z
    .array(operation)
    .min(2)
    .max(8)
    .describe('The clients’ requests and the responses they received. Each register starts at 0.'),
  forbiddenBy: z.array(slug).describe('The ids of all models on the map that forbid this history.'),
  why: markup.describe('Why they forbid it.'),
});

const model = z.strictObject({
  id: sharedKeys.id,
  name: sharedKeys.name,
  meaning: markup.describe('What the model guarantees.'),
  implies: z
    .array(slug)
    .describe('The ids of the next weaker models. A system that satisfies this model also satisfies them.'),
  history: history.describe('A history that this model allows, and that each of the next stronger models forbids.'),
  sources: z.array(slug).min(1).describe('The ids of the sources that support this.'),
});

/**
 * An interactive map of consistency models and the partial order between them. The learner has to decide whether a
 * model allows a history before the map reveals the answer.
 */
export const modelsBlock = z.strictObject({
  kind: z.literal('models'),
  id: sharedKeys.id,
  title: sharedKeys.title,
  models: z
    .array(model)
    .min(2)
    .max(12)
    .describe('The consistency models on the map. A new one needs a checker in tests/authoring/model-truth.test.ts.'),
});

export type ConsistencyModel = z.infer<typeof model>;
export type ModelsBlock = z.infer<typeof modelsBlock>;
export type HistoryOperation = z.infer<typeof operation>;
