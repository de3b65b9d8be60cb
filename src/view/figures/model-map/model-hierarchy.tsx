import { findImpliedModels, groupModelsIntoLayers, findStrongerModels } from '#content/reference/model-order.ts';
import type { ConsistencyModel } from '#content/reference/models.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { formatModelNames } from './model-history.ts';
import styles from './model-map.module.css';

type Layers = readonly (readonly ConsistencyModel[])[];

interface OrderOfModelsProps {
  readonly models: readonly ConsistencyModel[];
  readonly chosen: ConsistencyModel | undefined;
  /** The history that the reader has judged. Each model then shows whether it allows that history. */
  readonly judgedHistory: ConsistencyModel['history'] | undefined;
  readonly onChoose: (model: ConsistencyModel) => void;
}

/**
 * Draws each layer of models as a row. All rows have the same height and their models are evenly spread, so the lines
 * between them can be drawn without measuring anything.
 */
export function ModelHierarchy({ models, chosen, judgedHistory, onChoose }: OrderOfModelsProps) {
  const layers = groupModelsIntoLayers(models);
  const implied = chosen ? findImpliedModels(models, chosen.id) : new Set<string>();
  const isInCone = (id: string) => id === chosen?.id || implied.has(id);
  return (
    <div class={styles.map} onKeyDown={(event) => walk(event, models, layers)}>
      <Lines models={models} layers={layers} isInCone={isInCone} />
      {layers.map((layer) => (
        <ul key={layer[0]?.id} class={styles.layer}>
          {layer.map((model) => (
            <li key={model.id}>
              <button
                type="button"
                data-print="yes"
                data-model={model.id}
                class={classNames(styles.model, implied.has(model.id) && styles.implied)}
                aria-pressed={model.id === chosen?.id}
                onClick={() => onChoose(model)}
              >
                {model.name}
                <span class="hidden-text">{neighboursOf(models, model)}</span>
                {judgedHistory && <Verdict isAllowed={!judgedHistory.forbiddenBy.includes(model.id)} />}
              </button>
            </li>
          ))}
        </ul>
      ))}
    </div>
  );
}

/** The up and down keys follow the lines, and the left and right keys move along a row. */
function walk(
  event: KeyboardEvent & { readonly currentTarget: HTMLElement },
  models: readonly ConsistencyModel[],
  layers: Layers,
) {
  const from = event.target instanceof HTMLElement ? event.target.dataset['model'] : undefined;
  if (from === undefined || !event.key.startsWith('Arrow')) return;
  // Otherwise the arrow keys would also turn the page.
  event.preventDefault();
  const layer = layers.find((each) => each.some(({ id }) => id === from)) ?? [];
  const index = layer.findIndex(({ id }) => id === from);
  const to: Readonly<Record<string, string | undefined>> = {
    ArrowUp: findStrongerModels(models, from)[0]?.id,
    ArrowDown: layer[index]?.implies[0],
    ArrowLeft: layer[index - 1]?.id,
    ArrowRight: layer[index + 1]?.id,
  };
  event.currentTarget.querySelector<HTMLElement>(`[data-model="${to[event.key]}"]`)?.focus();
}

function neighboursOf(models: readonly ConsistencyModel[], model: ConsistencyModel): string {
  const below = formatModelNames(models.filter(({ id }) => model.implies.includes(id))) || 'none of the others';
  const above = formatModelNames(findStrongerModels(models, model.id));
  return ` implies ${below}${above && `, implied by ${above}`}`;
}

function Verdict({ isAllowed }: { readonly isAllowed: boolean }) {
  return (
    <span class={classNames(styles.mark, isAllowed ? styles.allows : styles.forbids)}>
      <Icon name={isAllowed ? 'check' : 'cross'} />
      <span class="hidden-text">{isAllowed ? '; allows the history' : '; forbids the history'}</span>
    </span>
  );
}

interface LinesProps {
  readonly models: readonly ConsistencyModel[];
  readonly layers: Layers;
  readonly isInCone: (id: string) => boolean;
}

/** The drawing is stretched to the size of the map. It is 100 units wide, and each row is one unit high. */
function Lines({ models, layers, isInCone }: LinesProps) {
  const pointOf = (id: string) => {
    const row = layers.findIndex((layer) => layer.some((model) => model.id === id));
    const layer = layers[row] ?? [];
    const column = layer.findIndex((model) => model.id === id);
    return `${(100 * (column + 0.5)) / layer.length} ${row + 0.5}`;
  };
  const lines = models.flatMap(({ id, implies }) => implies.map((below) => ({ from: id, to: below })));
  return (
    <svg class={styles.lines} viewBox={`0 0 100 ${layers.length}`} preserveAspectRatio="none" aria-hidden="true">
      {lines.map(({ from, to }) => (
        <path
          key={`${from} ${to}`}
          class={classNames(styles.line, isInCone(from) && styles.lineOfCone)}
          d={`M${pointOf(from)}L${pointOf(to)}`}
          vector-effect="non-scaling-stroke"
        />
      ))}
    </svg>
  );
}
