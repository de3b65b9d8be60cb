import { useEffect, useId, useState } from 'preact/hooks';
import { useServices } from '#services/services.ts';
import type { SavedSetUp } from '#services/simulation/lab-set-ups.ts';
import { Button } from '#ui/controls/button.tsx';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { IconButton } from '#ui/controls/icon-button.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { figureJson } from '#lab/figure-json.ts';
import type { LabModel } from './lab-model.ts';
import type { RunProgress } from './lab-state.ts';
import styles from './lab-screen.module.css';
import { labHref, settingsIn } from './settings-link.ts';
import { linkText } from '#lab/settings-text.ts';

interface KeepPartProps {
  readonly model: LabModel;
  readonly progress: RunProgress;
}

/** Keeps a set-up under a name, and writes the run down for a figure. */
export function KeepPart({ model, progress }: KeepPartProps) {
  return (
    <>
      <Disclosure summary="Saved set-ups">
        <Saved model={model} />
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

function Saved({ model }: { readonly model: LabModel }) {
  const { labSetUps } = useServices();
  const [saved, setSaved] = useState<readonly SavedSetUp[]>([]);
  const [name, setName] = useState('');
  const [fault, setFault] = useState<string | null>(null);
  const id = useId();
  const after = (outcome: Awaited<ReturnType<typeof labSetUps.list>>) => {
    if (outcome.ok) setSaved(outcome.value);
    setFault(outcome.ok ? null : 'This browser cannot save it at the moment. Copy a link to the moment instead.');
  };
  useEffect(() => void labSetUps.list().then(after), []);
  const save = async () => {
    after(await labSetUps.save({ name: name.trim(), link: linkText(model.settings.peek()) }));
    setName('');
    announce('Saved.');
  };
  return (
    <>
      <form
        class={styles.save}
        onSubmit={(event) => {
          event.preventDefault();
          if (name.trim() !== '') void save();
        }}
      >
        <div class={styles.field}>
          <label class={styles.label} for={id}>
            Name of this set-up
          </label>
          <input
            id={id}
            class={styles.number}
            type="text"
            maxLength={60}
            value={name}
            autoComplete="off"
            onInput={(event) => setName(event.currentTarget.value)}
          />
        </div>
        <Button type="submit" isOff={name.trim() === ''}>
          Save
        </Button>
      </form>
      {fault !== null && <p class="quiet">{fault}</p>}
      <ul class={styles.faults} aria-label="Saved set-ups">
        {saved.map((each) => (
          <li key={each.name}>
            <a
              href={labHref(each.link)}
              onClick={(event) => {
                event.preventDefault();
                const settings = settingsIn(each.link);
                if (settings) model.change(settings);
              }}
            >
              {each.name}
            </a>
            <IconButton
              icon="cross"
              label={`Delete “${each.name}”`}
              onClick={() => void labSetUps.remove(each.name).then(after)}
            />
          </li>
        ))}
      </ul>
    </>
  );
}
