/**
 * A map of the consistency models, with lines from each model to those that it implies. The reader judges a history by
 * a model before seeing the verdict.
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
  const [chosenId, setChosen] = useState<string | null>(null);
  const [turns, setTurns] = useState(0);
  const [answers, setAnswers] = useState<Readonly<Record<string, boolean>>>({});
  const chosen = models.find(({ id }) => id === chosenId);
  const histories = chosen ? selectModelsToJudge(models, chosen) : [];
  const owner = histories[turns % histories.length];
  const prompt = `${chosenId} ${owner?.id}`;
  const answer = answers[prompt];

  const choose = (model: ConsistencyModel) => {
    setChosen(model.id);
    setTurns(0);
    announce(`${model.name}. ${markupToPlainText(model.meaning)}`);
  };
  return (
    <figure class={styles.figure} aria-labelledby={titleId}>
      <figcaption id={titleId} class={styles.title}>
        {title}
      </figcaption>
      <ModelHierarchy
        models={models}
        chosen={chosen}
        judgedHistory={answer === undefined ? undefined : owner?.history}
        onChoose={choose}
      />
      {chosen && owner ? (
        <>
          <About models={models} model={chosen} />
          <HistoryQuestion
            key={prompt}
            models={models}
            model={chosen}
            owner={owner}
            position={{ number: (turns % histories.length) + 1, of: histories.length }}
            takesFocus={turns > 0}
            answer={answer}
            onAnswer={(isAllowed) => setAnswers({ ...answers, [prompt]: isAllowed })}
            onAnother={() => setTurns(turns + 1)}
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

/** What the model promises, and which models it implies or is implied by. */
function About({ models, model }: { readonly models: readonly ConsistencyModel[]; readonly model: ConsistencyModel }) {
  const all = findImpliedModels(models, model.id);
  const direct = models.filter(({ id }) => model.implies.includes(id));
  const further = models.filter(({ id }) => all.has(id) && !model.implies.includes(id));
  const stronger = findStrongerModels(models, model.id);
  const through =
    further.length > 0 && `, and through ${direct.length > 1 ? 'them' : 'it'} ${formatModelNames(further)}`;
  return (
    <div class={styles.about}>
      <h2 class={styles.name}>{model.name}</h2>
      <p class="read">
        <Prose text={`${model.meaning} ${model.sources.map((id) => `[@${id}]`).join(' ')}`} />
      </p>
      <p class={styles.note}>
        {direct.length > 0 ? (
          <>
            Implies {formatModelNames(direct)}
            {through}.
          </>
        ) : (
          'Implies none of the others.'
        )}{' '}
        {stronger.length > 0 ? `Implied directly by ${formatModelNames(stronger)}.` : 'None of the others implies it.'}
      </p>
    </div>
  );
}
