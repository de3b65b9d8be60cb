import { markAsFlaw, type ContentIssue, type Located, issueAt, issueIf, locateChild } from '../issue.ts';
import { findImpliedModels, findStrongerModels } from '#content/reference/model-order.ts';
import type { ConsistencyModel } from '#content/reference/models.ts';
import { allBlocks } from '../paragraphs.ts';
import type { LintIndex, LintRule } from './lint-index.ts';
import { checkReferenceList } from './check-reference.ts';

/**
 * The models of a map must form a partial order, and what the map says about their histories must not contradict that
 * order.
 */
export const checkConsistencyModels: LintRule = (course, known) =>
  allBlocks(course).flatMap((block) => {
    if (block.value.kind !== 'models') return [];
    const { models } = block.value;
    return models.flatMap((model, index) =>
      modelIssues(locateChild(block, `models[${index}]`, model), index, models, known.sources),
    );
  });

function modelIssues(
  located: Located<ConsistencyModel>,
  index: number,
  models: readonly ConsistencyModel[],
  sources: LintIndex['sources'],
): readonly ContentIssue[] {
  const model = located.value;
  const ids = new Set(models.map(({ id }) => id));
  const isRepeated = models.findIndex(({ id }) => id === model.id) < index;
  const goesRound = findImpliedModels(models, model.id).has(model.id);
  return [
    ...checkReferenceList(located, 'sources[]', model.sources, sources, 'source'),
    ...issueIf(isRepeated, located, 'id', `the id ${model.id} is used more than once`),
    ...checkReferenceList(located, 'implies[]', model.implies, ids, 'model'),
    ...issueIf(goesRound, located, 'implies', `${model.id} implies itself through other models`),
    ...checkReferenceList(located, 'history.forbiddenBy[]', model.history.forbiddenBy, ids, 'model'),
    ...operationIssues(located),
    ...markAsFlaw(verdictIssues(located, models)),
  ];
}

function operationIssues(located: Located<ConsistencyModel>): readonly ContentIssue[] {
  const { operations } = located.value.history;
  return operations.flatMap(({ client, from, until }, index) => {
    const at = `history.operations[${index}]`;
    const before = operations.slice(0, index);
    const isTooLate = before.some((other) => other.from > from);
    const isBusy = before.some((other) => other.client === client && other.until >= from);
    return [
      ...issueIf(until <= from, located, `${at}.until`, 'it ends before it begins'),
      ...issueIf(isTooLate, located, `${at}.from`, 'operations must be in the order of their calls'),
      ...markAsFlaw(issueIf(isBusy, located, `${at}.from`, `${client} asks again before it has its answer`)),
    ];
  });
}

/**
 * A model allows its own history, and so do all models that it implies. The next stronger models forbid the history. If
 * a model forbids it, every stronger model must forbid it too.
 */
function verdictIssues(
  located: Located<ConsistencyModel>,
  models: readonly ConsistencyModel[],
): readonly ContentIssue[] {
  const { id, history } = located.value;
  const { forbiddenBy } = history;
  const path = 'history.forbiddenBy';
  const allows = new Set([id, ...findImpliedModels(models, id)]);
  const missing = [id, ...forbiddenBy]
    .flatMap((each) => findStrongerModels(models, each).map((stronger) => stronger.id))
    .filter((stronger) => !allows.has(stronger) && !forbiddenBy.includes(stronger));
  return [
    ...Array.from(new Set(missing), (each) => issueAt(located, path, `the stronger model ${each} must forbid it too`)),
    ...forbiddenBy.flatMap((each) => issueIf(allows.has(each), located, path, `${each} allows it, because ${id} does`)),
  ];
}
