/**
 * A map of the consistency models, with a line from each model to the models it implies. The learner decides whether a
 * model allows a history before seeing the verdict.
 */
import { useId, useState } from 'preact/hooks';
import { markupToPlainText } from '#content/text/markup.ts';
import { findImpliedModels, findStrongerModels } from '#content/reference/model-order.ts';
import type { ConsistencyModel, ModelsBlock } from '#content/reference/models.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { selectModelsToJudge, formatModelNames } from './model-history.ts';
import { HistoryQuestion } from './history-question.tsx';
import styles from './model-map.module.css';
import { ModelHierarchy } from './model-hierarchy.tsx';
import { Prose } from '../prose.tsx';

interface ModelMapProps {
  readonly block: ModelsBlock;
}

export function ModelMap({ block: { title, models } }: ModelMapProps) {
  const titleId = useId();
  const [chosenId, setChosenId] = useState<string | null>(null);
  // How many times the learner has pressed "Another history" for the chosen model.
  const [advanceCount, setAdvanceCount] = useState(0);
  // Whether the learner answered "allowed", by `questionKey`.
  const [answers, setAnswers] = useState<Readonly<Record<string, boolean>>>({});
  const chosenModel = models.find(({ id }) => id === chosenId);
  // Each model has one example history, so a history is identified by the model that owns it.
  const historyOwners = chosenModel ? selectModelsToJudge(models, chosenModel) : [];
  const historyOwner = historyOwners[advanceCount % historyOwners.length];
  const questionKey = `${chosenId} ${historyOwner?.id}`;
  const answer = answers[questionKey];

  const chooseModel = (model: ConsistencyModel) => {
    setChosenId(model.id);
    setAdvanceCount(0);
    announce(`${model.name}. ${markupToPlainText(model.meaning)}`);
  };
  return (
    <figure class={styles.figure} aria-labelledby={titleId}>
      <figcaption id={titleId} class={styles.title}>
        {title}
      </figcaption>
      <ModelHierarchy
        models={models}
        chosen={chosenModel}
        judgedHistory={answer === undefined ? undefined : historyOwner?.history}
        onChoose={chooseModel}
      />
      {chosenModel && historyOwner ? (
        <>
          <ModelDetails models={models} model={chosenModel} />
          <HistoryQuestion
            key={questionKey}
            models={models}
            model={chosenModel}
            historyOwner={historyOwner}
            position={{ number: (advanceCount % historyOwners.length) + 1, of: historyOwners.length }}
            takesFocus={advanceCount > 0}
            answer={answer}
            onAnswer={(isAllowed) => setAnswers({ ...answers, [questionKey]: isAllowed })}
            onNextHistory={() => setAdvanceCount(advanceCount + 1)}
          />
        </>
      ) : (
        <p class={styles.note}>
          A line leads down from a model to what it implies. Choose one to see its promise, and a history to judge by
          it.
        </p>
      )}
    </figure>
  );
}

/** Shows what a model guarantees, which models it implies and which models imply it. */
function ModelDetails({
  models,
  model,
}: {
  readonly models: readonly ConsistencyModel[];
  readonly model: ConsistencyModel;
}) {
  const impliedIds = findImpliedModels(models, model.id);
  const directlyImpliedModels = models.filter(({ id }) => model.implies.includes(id));
  const indirectlyImpliedModels = models.filter(({ id }) => impliedIds.has(id) && !model.implies.includes(id));
  const strongerModels = findStrongerModels(models, model.id);
  const indirectClause =
    indirectlyImpliedModels.length > 0 &&
    `, and through ${directlyImpliedModels.length > 1 ? 'them' : 'it'} ${formatModelNames(indirectlyImpliedModels)}`;
  return (
    <div class={styles.about}>
      <h2 class={styles.name}>{model.name}</h2>
      <p class="read">
        <Prose text={`${model.meaning} ${model.sources.map((id) => `[@${id}]`).join(' ')}`} />
      </p>
      <p class={styles.note}>
        {directlyImpliedModels.length > 0 ? (
          <>
            Implies {formatModelNames(directlyImpliedModels)}
            {indirectClause}.
          </>
        ) : (
          'Implies none of the others.'
        )}{' '}
        {strongerModels.length > 0
          ? `Implied directly by ${formatModelNames(strongerModels)}.`
          : 'None of the others implies it.'}
      </p>
    </div>
  );
}
