import { asFlaw, type ContentIssue, type Located, issueAt, issueIf, partAt } from '../issue.ts';
import { allImplied, strongerThan } from '#content/reference/model-order.ts';
import type { Model } from '#content/reference/models.ts';
import { allBlocks } from '../paragraphs.ts';
import type { Known, Rule } from './lint-index.ts';
import { unresolvedIn } from './check-reference.ts';

/**
 * The models of a map must form a partial order, and what the map says about their histories must not contradict that
 * order.
 */
export const modelsAreOrdered: Rule = (course, known) =>
  allBlocks(course).flatMap((block) => {
    if (block.value.kind !== 'models') return [];
    const { models } = block.value;
    return models.flatMap((model, index) =>
      modelIssues(partAt(block, `models[${index}]`, model), index, models, known.sources),
    );
  });

function modelIssues(
  located: Located<Model>,
  index: number,
  models: readonly Model[],
  sources: Known['sources'],
): readonly ContentIssue[] {
  const model = located.value;
  const ids = new Set(models.map(({ id }) => id));
  const isRepeated = models.findIndex(({ id }) => id === model.id) < index;
  const goesRound = allImplied(models, model.id).has(model.id);
  return [
    ...unresolvedIn(located, 'sources[]', model.sources, sources, 'source'),
    ...issueIf(isRepeated, located, 'id', `the id ${model.id} is used more than once`),
    ...unresolvedIn(located, 'implies[]', model.implies, ids, 'model'),
    ...issueIf(goesRound, located, 'implies', `${model.id} implies itself through other models`),
    ...unresolvedIn(located, 'history.forbiddenBy[]', model.history.forbiddenBy, ids, 'model'),
    ...operationIssues(located),
    ...asFlaw(verdictIssues(located, models)),
  ];
}

function operationIssues(located: Located<Model>): readonly ContentIssue[] {
  const { operations } = located.value.history;
  return operations.flatMap(({ client, from, until }, index) => {
    const at = `history.operations[${index}]`;
    const before = operations.slice(0, index);
    const isTooLate = before.some((other) => other.from > from);
    const isBusy = before.some((other) => other.client === client && other.until >= from);
    return [
      ...issueIf(until <= from, located, `${at}.until`, 'it ends before it begins'),
      ...issueIf(isTooLate, located, `${at}.from`, 'operations must be in the order of their calls'),
      ...asFlaw(issueIf(isBusy, located, `${at}.from`, `${client} asks again before it has its answer`)),
    ];
  });
}

/**
 * A model allows its own history, and so do all models that it implies. The next stronger models forbid the history. If
 * a model forbids it, every stronger model must forbid it too.
 */
function verdictIssues(located: Located<Model>, models: readonly Model[]): readonly ContentIssue[] {
  const { id, history } = located.value;
  const { forbiddenBy } = history;
  const path = 'history.forbiddenBy';
  const allows = new Set([id, ...allImplied(models, id)]);
  const missing = [id, ...forbiddenBy]
    .flatMap((each) => strongerThan(models, each).map((stronger) => stronger.id))
    .filter((stronger) => !allows.has(stronger) && !forbiddenBy.includes(stronger));
  return [
    ...Array.from(new Set(missing), (each) => issueAt(located, path, `the stronger model ${each} must forbid it too`)),
    ...forbiddenBy.flatMap((each) => issueIf(allows.has(each), located, path, `${each} allows it, because ${id} does`)),
  ];
}
