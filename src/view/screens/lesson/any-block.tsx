/** Shows any block of a text, and keeps what the reader answers in it. */
import { leftOut } from '#base/left-out.ts';
import type { ModuleContent } from '#content/compiled.ts';
import { isExperiment, type Experiment as ExperimentBlock } from '#content/minutes.ts';
import type { ScreenBlock } from '#content/section.ts';
import { MissingPart } from '#features/page/missing-part.tsx';
import { ProseBlock } from '#features/reading/prose-block.tsx';
import { FigurePlayer } from '#figures/player/figure-player.tsx';
import type { PickedOption } from '#figures/player/use-picked.ts';
import { Deferred } from '#ui/layout/deferred.tsx';
import type { LessonModel } from './lesson-model.ts';
import { recordOf } from './lesson-state.ts';
import styles from './lesson-screen.module.css';

const loadOwnWords = async () => (await import('./own-words.tsx')).OwnWordsQuestion;
const loadRecord = import.meta.env.WITHOUT_LAB
  ? leftOut
  : async () => (await import('#figures/transcript/record-in-text.tsx')).RecordInText;
const loadModelMap = import.meta.env.WITHOUT_LAB
  ? leftOut
  : async () => (await import('#figures/model-map/model-map.tsx')).ModelMap;
const loadHashRing = import.meta.env.WITHOUT_LAB
  ? leftOut
  : async () => (await import('#figures/hash-ring/hash-ring.tsx')).HashRing;

/** Stands in for a figure that is downloaded after the core course. */
const missing = (figure: string) => (
  <p class="quiet">
    <MissingPart offlineWords={`${figure} will appear here once you’re online.`} />
  </p>
);

interface AnyBlockProps {
  readonly block: ScreenBlock;
  readonly records: ModuleContent['records'];
  readonly model: LessonModel;
}

export function AnyBlock({ block, records, model }: AnyBlockProps) {
  if (isExperiment(block)) return <Experiment block={block} model={model} />;
  // Whether the question was answered before is known only after the log has been read.
  if (block.kind === 'own-words')
    return model.state.value.isLoaded && <Deferred load={loadOwnWords} props={{ block, model }} />;
  if (block.kind !== 'record') return <ProseBlock block={block} records={records} />;
  const ifMissing = missing('A recorded run');
  return (
    <div id={block.id} class={styles.record}>
      <Deferred load={loadRecord} props={{ block, ifMissing, ...predictionIn(block, model) }} />
    </div>
  );
}

function predictionIn(block: ScreenBlock, model: LessonModel) {
  const { answer, draft } = recordOf(model.state.value, block.id);
  const picked: PickedOption = [draft ?? null, (option) => model.keepDraft(block, option)];
  return {
    answered: answer?.choice || null,
    isSkipped: answer?.isRight === null,
    picked,
    onPredict: (choice: string) => model.predict(block, choice),
    onVerdictShown: model.verdictSeen,
  };
}

/** The figure of a screen. On a wide screen it is beside the text. */
function Experiment({ block, model }: { readonly block: ExperimentBlock; readonly model: LessonModel }) {
  // On one page, there may be several figures.
  const isOnePage = model.state.value.onePageAt !== null;
  return (
    <aside data-diagram={isOnePage ? undefined : 'picture'} aria-label="Figure">
      {block.kind === 'hash-ring' && (
        <div id={block.id} class={styles.ring}>
          <Deferred load={loadHashRing} props={{ block }} ifMissing={missing('A hash ring')} />
        </div>
      )}
      {block.kind === 'models' && (
        <div id={block.id} class={styles.map}>
          <Deferred load={loadModelMap} props={{ block }} />
        </div>
      )}
      {block.kind === 'figure' && <FigurePlayer figure={block} {...predictionIn(block, model)} />}
    </aside>
  );
}
