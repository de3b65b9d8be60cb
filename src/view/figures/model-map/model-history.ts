/**
 * Chooses the histories by which the reader gets to know a consistency model, and turns each into a run that the
 * diagram can draw.
 */
import { formatList } from '#base/format-list.ts';
import type { Run } from '#content/figures/figure.ts';
import { findStrongerModels } from '#content/reference/model-order.ts';
import type { HistoryOperation, ConsistencyModel } from '#content/reference/models.ts';

/**
 * The models whose histories the reader judges by `model`. They are the model itself, and models below or beside it
 * whose history it forbids. The list starts at a different place for each model, so that the first answer is not always
 * "allowed".
 */
export function selectModelsToJudge(
  models: readonly ConsistencyModel[],
  model: ConsistencyModel,
): readonly ConsistencyModel[] {
  const above = findStrongerModels(models, model.id);
  const isNear = ({ id }: ConsistencyModel) => [model, ...above].some((other) => other.implies.includes(id));
  const forbidden = models.filter((other) => isNear(other) && other.history.forbiddenBy.includes(model.id));
  const all = [model, ...forbidden];
  const first = models.indexOf(model) % all.length;
  return [...all.slice(first), ...all.slice(0, first)];
}

/** Draws each client as a column and each operation as a bar. */
export function historyToRun(operations: readonly HistoryOperation[]): Run {
  const clients = [...new Set(operations.map(({ client }) => client))].toSorted();
  return {
    nodes: clients.map((name) => ({ id: name.toLowerCase(), name })),
    events: operations.map((operation) => ({
      kind: 'span',
      at: operation.from,
      until: operation.until,
      node: operation.client.toLowerCase(),
      label: operation.transaction === undefined ? operation.op : `${operation.transaction} · ${operation.op}`,
      text: sentenceOf(operation),
    })),
  };
}

function sentenceOf({ client, transaction, op, from, until }: HistoryOperation): string {
  const part = transaction === undefined ? '' : `, in ${transaction}`;
  return `${client}${part}, from ${from} to ${until}: ${op}.`;
}

export const formatModelNames = (models: readonly ConsistencyModel[]): string =>
  formatList(models.map(({ name }) => name));
