import { Disclosure } from '#ui/controls/disclosure.tsx';
import { figureJson } from '#lab/figure-json.ts';
import type { LabModel } from './lab-model.ts';
import type { RunProgress } from './lab-state.ts';
import styles from './lab-screen.module.css';
import { SavedSetUps } from './saved-set-ups.tsx';

interface KeepPartProps {
  readonly model: LabModel;
  readonly progress: RunProgress;
}

/** Keeps a set-up under a name, and writes the run down for a figure. */
export function KeepPart({ model, progress }: KeepPartProps) {
  return (
    <>
      <Disclosure summary="Saved set-ups">
        <SavedSetUps model={model} />
      </Disclosure>
      <Disclosure summary="For authors: this run as a figure">
        <p class="quiet">This is the run up to the present moment, as the simulation of a figure.</p>
        <textarea
          class={styles.text}
          aria-label="Figure JSON"
          readOnly
          rows={12}
          value={figureJson(progress, momentOf(model, progress))}
        />
      </Disclosure>
    </>
  );
}

const momentOf = (model: LabModel, { run }: RunProgress): number => run.kept()[model.cursor.value]?.at ?? 0;
