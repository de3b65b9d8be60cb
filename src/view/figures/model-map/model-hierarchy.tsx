import { findImpliedModels, groupModelsIntoLayers, findStrongerModels } from '#content/reference/model-order.ts';
import type { ConsistencyModel } from '#content/reference/models.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { formatModelNames } from './model-history.ts';
import styles from './model-map.module.css';

/** The rows of the map, with the strongest models first. */
type Layers = readonly (readonly ConsistencyModel[])[];

interface ModelHierarchyProps {
  readonly models: readonly ConsistencyModel[];
  readonly chosen: ConsistencyModel | undefined;
  /** The history that the learner has given an answer for. Each model then shows whether it allows that history. */
  readonly judgedHistory: ConsistencyModel['history'] | undefined;
  readonly onChoose: (model: ConsistencyModel) => void;
}

/**
 * Draws each layer of models as a row. The rows are equally tall and their models are evenly spaced, so the lines
 * between them can be drawn without measuring anything.
 */
export function ModelHierarchy({ models, chosen, judgedHistory, onChoose }: ModelHierarchyProps) {
  const layers = groupModelsIntoLayers(models);
  const impliedIds = chosen ? findImpliedModels(models, chosen.id) : new Set<string>();
  const isChosenOrImplied = (id: string) => id === chosen?.id || impliedIds.has(id);
  return (
    <div class={styles.map} onKeyDown={(event) => handleArrowKey(event, models, layers)}>
      <ImplicationLines models={models} layers={layers} isChosenOrImplied={isChosenOrImplied} />
      {layers.map((layer) => (
        <ul key={layer[0]?.id} class={styles.layer}>
          {layer.map((model) => (
            <li key={model.id}>
              <button
                type="button"
                data-print="yes"
                data-model={model.id}
                class={classNames(styles.model, impliedIds.has(model.id) && styles.implied)}
                aria-pressed={model.id === chosen?.id}
                onClick={() => onChoose(model)}
              >
                {model.name}
                <span class="hidden-text">{describeNeighbours(models, model)}</span>
                {judgedHistory && <VerdictIcon isAllowed={!judgedHistory.forbiddenBy.includes(model.id)} />}
              </button>
            </li>
          ))}
        </ul>
      ))}
    </div>
  );
}

/** The up and down arrow keys follow the lines, and left and right move along a row. */
function handleArrowKey(
  event: KeyboardEvent & { readonly currentTarget: HTMLElement },
  models: readonly ConsistencyModel[],
  layers: Layers,
) {
  const focusedId = event.target instanceof HTMLElement ? event.target.dataset['model'] : undefined;
  if (focusedId === undefined || !event.key.startsWith('Arrow')) return;
  // Otherwise the arrow keys would also turn the page.
  event.preventDefault();
  const layer = layers.find((candidate) => candidate.some(({ id }) => id === focusedId)) ?? [];
  const index = layer.findIndex(({ id }) => id === focusedId);
  const targetIdByKey: Readonly<Record<string, string | undefined>> = {
    ArrowUp: findStrongerModels(models, focusedId)[0]?.id,
    ArrowDown: layer[index]?.implies[0],
    ArrowLeft: layer[index - 1]?.id,
    ArrowRight: layer[index + 1]?.id,
  };
  event.currentTarget.querySelector<HTMLElement>(`[data-model="${targetIdByKey[event.key]}"]`)?.focus();
}

function describeNeighbours(models: readonly ConsistencyModel[], model: ConsistencyModel): string {
  const weakerNames = formatModelNames(models.filter(({ id }) => model.implies.includes(id))) || 'none of the others';
  const strongerNames = formatModelNames(findStrongerModels(models, model.id));
  return ` implies ${weakerNames}${strongerNames && `, implied by ${strongerNames}`}`;
}

function VerdictIcon({ isAllowed }: { readonly isAllowed: boolean }) {
  return (
    <span class={classNames(styles.mark, isAllowed ? styles.allows : styles.forbids)}>
      <Icon name={isAllowed ? 'check' : 'cross'} />
      <span class="hidden-text">{isAllowed ? '; allows the history' : '; forbids the history'}</span>
    </span>
  );
}

interface ImplicationLinesProps {
  readonly models: readonly ConsistencyModel[];
  readonly layers: Layers;
  /** Whether a model is the chosen one or is implied by it. The lines below these models are highlighted. */
  readonly isChosenOrImplied: (id: string) => boolean;
}

/** The SVG is stretched to the size of the map. It's 100 units wide, and each row is one unit tall. */
function ImplicationLines({ models, layers, isChosenOrImplied }: ImplicationLinesProps) {
  /** Returns the centre of a model's button, as "x y". */
  const formatCoordinates = (id: string) => {
    const row = layers.findIndex((layer) => layer.some((model) => model.id === id));
    const layer = layers[row] ?? [];
    const column = layer.findIndex((model) => model.id === id);
    return `${(100 * (column + 0.5)) / layer.length} ${row + 0.5}`;
  };
  const lines = models.flatMap(({ id, implies }) => implies.map((weakerId) => ({ from: id, to: weakerId })));
  return (
    <svg class={styles.lines} viewBox={`0 0 100 ${layers.length}`} preserveAspectRatio="none" aria-hidden="true">
      {lines.map(({ from, to }) => (
        <path
          key={`${from} ${to}`}
          class={classNames(styles.line, isChosenOrImplied(from) && styles.lineOfCone)}
          d={`M${formatCoordinates(from)}L${formatCoordinates(to)}`}
          vector-effect="non-scaling-stroke"
        />
      ))}
    </svg>
  );
}
