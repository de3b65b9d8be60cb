/**
 * Selects the example histories that teach a consistency model, and converts each to a run that the diagram can draw.
 */
import { formatList } from '#base/format-list.ts';
import type { Run } from '#content/figures/figure.ts';
import { findStrongerModels } from '#content/reference/model-order.ts';
import type { HistoryOperation, ConsistencyModel } from '#content/reference/models.ts';

/**
 * Returns the models whose example histories the learner checks against `model`: the model itself, plus any child (a
 * model that it directly implies) or sibling (a model with the same parent) whose history it forbids. The list is
 * rotated by an amount that depends on the model, so that the first answer isn't always "allowed".
 */
export function selectModelsToJudge(
  models: readonly ConsistencyModel[],
  model: ConsistencyModel,
): readonly ConsistencyModel[] {
  const strongerModels = findStrongerModels(models, model.id);
  const isChildOrSibling = ({ id }: ConsistencyModel) =>
    [model, ...strongerModels].some((parent) => parent.implies.includes(id));
  const forbiddenModels = models.filter(
    (candidate) => isChildOrSibling(candidate) && candidate.history.forbiddenBy.includes(model.id),
  );
  const selectedModels = [model, ...forbiddenModels];
  const startIndex = models.indexOf(model) % selectedModels.length;
  return [...selectedModels.slice(startIndex), ...selectedModels.slice(0, startIndex)];
}

/** Converts a history to a run, with a column for each client and a bar for each operation. */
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
      text: describeOperation(operation),
    })),
  };
}

function describeOperation({ client, transaction, op, from, until }: HistoryOperation): string {
  const transactionSuffix = transaction === undefined ? '' : `, in ${transaction}`;
  return `${client}${transactionSuffix}, from ${from} to ${until}: ${op}.`;
}

export const formatModelNames = (models: readonly ConsistencyModel[]): string =>
  formatList(models.map(({ name }) => name));
