import { markAsFlaw, type ContentIssue, type Located, issueAt, issueIf, locateChild } from '../issue.ts';
import { findImpliedModels, findStrongerModels } from '#content/reference/model-order.ts';
import type { ConsistencyModel } from '#content/reference/models.ts';
import { allBlocks } from '../paragraphs.ts';
import type { LintIndex, LintRule } from './lint-index.ts';
import { checkReferenceList } from './check-reference.ts';

/**
 * Checks each `models` block, which is a map of consistency models. `implies` mustn't form a cycle. Each model has an
 * example history of operations, and the list of models that forbid it (`forbiddenBy`) must agree with `implies`.
 */
export const checkConsistencyModels: LintRule = (course, lintIndex) =>
  allBlocks(course).flatMap((block) => {
    if (block.value.kind !== 'models') return [];
    const { models } = block.value;
    return models.flatMap((model, index) =>
      checkModel(locateChild(block, `models[${index}]`, model), index, models, lintIndex.sources),
    );
  });

function checkModel(
  located: Located<ConsistencyModel>,
  index: number,
  models: readonly ConsistencyModel[],
  sourceIds: LintIndex['sources'],
): readonly ContentIssue[] {
  const model = located.value;
  const modelIds = new Set(models.map(({ id }) => id));
  const isDuplicate = models.findIndex(({ id }) => id === model.id) < index;
  const hasCycle = findImpliedModels(models, model.id).has(model.id);
  return [
    ...checkReferenceList(located, 'sources[]', model.sources, sourceIds, 'source'),
    ...issueIf(isDuplicate, located, 'id', `the id ${model.id} is used more than once`),
    ...checkReferenceList(located, 'implies[]', model.implies, modelIds, 'model'),
    ...issueIf(hasCycle, located, 'implies', `${model.id} implies itself through other models`),
    ...checkReferenceList(located, 'history.forbiddenBy[]', model.history.forbiddenBy, modelIds, 'model'),
    ...checkOperations(located),
    ...markAsFlaw(checkForbiddenBy(located, models)),
  ];
}

/** Checks that a history's operations are sorted by start time, and that each client only has one in progress. */
function checkOperations(located: Located<ConsistencyModel>): readonly ContentIssue[] {
  const { operations } = located.value.history;
  return operations.flatMap(({ client, from, until }, index) => {
    const path = `history.operations[${index}]`;
    const earlierOperations = operations.slice(0, index);
    const isOutOfOrder = earlierOperations.some((earlier) => earlier.from > from);
    const isClientBusy = earlierOperations.some((earlier) => earlier.client === client && earlier.until >= from);
    return [
      ...issueIf(until <= from, located, `${path}.until`, 'it ends before it begins'),
      ...issueIf(isOutOfOrder, located, `${path}.from`, 'operations must be in the order of their calls'),
      ...markAsFlaw(issueIf(isClientBusy, located, `${path}.from`, `${client} asks again before it has its answer`)),
    ];
  });
}

/**
 * A model allows its own example history, and so does every weaker model that it implies. The models that directly
 * imply it must forbid that history, and so must any model that implies one in `forbiddenBy`.
 */
function checkForbiddenBy(
  located: Located<ConsistencyModel>,
  models: readonly ConsistencyModel[],
): readonly ContentIssue[] {
  const { id, history } = located.value;
  const { forbiddenBy } = history;
  const path = 'history.forbiddenBy';
  const allowingIds = new Set([id, ...findImpliedModels(models, id)]);
  const missingIds = [id, ...forbiddenBy]
    .flatMap((modelId) => findStrongerModels(models, modelId).map((strongerModel) => strongerModel.id))
    .filter((strongerId) => !allowingIds.has(strongerId) && !forbiddenBy.includes(strongerId));
  return [
    ...Array.from(new Set(missingIds), (modelId) =>
      issueAt(located, path, `the stronger model ${modelId} must forbid it too`),
    ),
    ...forbiddenBy.flatMap((modelId) =>
      issueIf(allowingIds.has(modelId), located, path, `${modelId} allows it, because ${id} does`),
    ),
  ];
}
