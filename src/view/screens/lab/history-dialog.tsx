import { useMemo, useState } from 'preact/hooks';
import { markupToPlainText } from '#content/text/markup.ts';
import { siteOrigin } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { RunDiagram } from '#view/figures/player/run-diagram.tsx';
import { StepList } from '#view/figures/player/step-list.tsx';
import type { LabModel } from './lab-model.ts';
import type { RunProgress } from './lab-state.ts';
import type { RunHistoryEntry } from '#simulation/lab/lab-run.ts';
import { getLabMoment } from '#simulation/lab/moment.ts';
import past from './history.module.css';
import styles from './lab-screen.module.css';
import { buildDiagramWindow } from './diagram-window.ts';
import { labHref } from './settings-link.ts';
import { serialiseLabSettings } from '#simulation/lab/settings-params.ts';
import { listOperationLines, formatVirtualTime } from '#simulation/lab/lab-text.ts';
import { CopyLink } from '#view/features/page/copy-link.tsx';

interface HistoryPartProps {
  readonly model: LabModel;
  readonly progress: RunProgress;
}

/** How many events are listed, and how many requests of clients. */
const LISTED = 4;
const LISTED_WHILE_PLAYING = 10;
const RECENT = 12;

export function HistoryDialog({
  isOpen,
  onClose,
  ...rest
}: HistoryPartProps & { readonly isOpen: boolean; readonly onClose: () => void }) {
  return (
    <Dialog title="History" isWide={rest.progress.count > 0} isOpen={isOpen} onClose={onClose}>
      <HistoryPart {...rest} />
    </Dialog>
  );
}

/** The events so far, the messages over time, a way back to any moment, and what clients were told. */
function HistoryPart({ model, progress }: HistoryPartProps) {
  return (
    <div class={past.columns}>
      <div class={styles.stack}>
        <PausedDiagram model={model} progress={progress} />
      </div>
      <div class={styles.stack}>
        <RecentLabEvents model={model} progress={progress} />
        <Operations model={model} progress={progress} />
        {/* A link that was made for another moment must not stay on the screen. */}
        <LinkToMoment key={`${progress.count} ${model.cursor.value}`} model={model} />
      </div>
    </div>
  );
}

/** The latest events up to the moment that is looked at. A tap on one goes back to it. */
export function RecentLabEvents({ model, progress: { setUp, run } }: HistoryPartProps) {
  const cursor = model.cursor.value;
  const events = run
    .history()
    .flatMap(({ event, at }, index) => (event && index <= cursor ? [{ ...event, at, index }] : []))
    .slice(model.isPlaying.value ? -LISTED_WHILE_PLAYING : -LISTED);
  if (events.length === 0) return null;
  return (
    <ol class={past.events} aria-label="Latest events">
      {events.map(({ kind, text, at, index }) => (
        <li key={index} data-kind={kind}>
          <button type="button" data-print="yes" onClick={() => (model.seek(index), announce(text))}>
            {at > 0 && <span class="quiet">{formatVirtualTime(at, setUp.entry)} </span>}
            {text}
          </button>
        </li>
      ))}
    </ol>
  );
}

function PausedDiagram({ model, progress: { setUp, run, count } }: HistoryPartProps) {
  const [isText, setText] = useState(false);
  const cursor = model.cursor.value;
  const kept = run.history();
  const picture = useMemo(() => buildDiagramWindow(getLabMoment({ setUp, run }, cursor)), [run, count, cursor]);
  const happening = kept[cursor];
  if (kept.length === 0) return <p class="quiet">Nothing has happened yet.</p>;
  const choose = (event: number) => model.seek(picture.indexOf(event));
  return (
    <>
      {picture.run.events.length > 0 && (
        <div class={past.still}>
          <RunDiagram run={picture.run} selected={picture.latest} onSelect={choose} title={setUp.entry.name} />
        </div>
      )}
      <p class="quiet">The diagram leaves out routine messages, such as heartbeats, and repeated losses.</p>
      {isText && (
        <StepList
          steps={picture.run.events.map(({ text }) => markupToPlainText(text))}
          current={picture.latest}
          onChoose={choose}
        />
      )}
      <Marks kept={kept} />
      <div class={past.under}>
        <input
          class={past.scrub}
          type="range"
          min={0}
          max={kept.length - 1}
          step={1}
          value={cursor}
          aria-label="Moment"
          aria-valuetext={`Move ${cursor + 1} of ${kept.length}${happening?.event ? `: ${happening.event.text}` : ''}`}
          onInput={(event) => model.seek(Number(event.currentTarget.value))}
        />
        <Button variant="quiet" isPressed={isText} onClick={() => setText(!isText)}>
          As text
        </Button>
      </div>
    </>
  );
}

/** Marks above the slider: the tall ones are changes of who is in charge, and the dashed ones are faults. */
function Marks({ kept }: { readonly kept: readonly RunHistoryEntry[] }) {
  return (
    <svg
      class={past.marks}
      viewBox={`0 0 ${Math.max(1, kept.length - 1)} 10`}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      {kept.flatMap(({ event }, index) =>
        event && event.kind !== 'change' && event.kind !== 'loss'
          ? [
              <line
                key={index}
                data-kind={event.kind}
                x1={index}
                x2={index}
                y1={event.kind.endsWith('Charge') ? 0 : 3}
                y2="10"
              />,
            ]
          : [],
      )}
    </svg>
  );
}

/** What clients asked for and were told, the latest first. */
function Operations({ model, progress: { setUp, run } }: HistoryPartProps) {
  const world = run.history()[model.cursor.value]?.world ?? run.worldBeforeHistory();
  const lines = listOperationLines(setUp.config, setUp.names, world, RECENT);
  if (lines.length === 0) return null;
  return (
    <table class={past.operations}>
      <thead>
        <tr>
          <th scope="col">Client</th>
          <th scope="col">Request</th>
          <th scope="col">Response</th>
        </tr>
      </thead>
      <tbody>
        {lines.map(({ operation, client, request, response }) => (
          <tr key={operation}>
            <td>{client}</td>
            <td>{request}</td>
            <td>{response ?? <span class="quiet">none yet</span>}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function LinkToMoment({ model }: Pick<HistoryPartProps, 'model'>) {
  const makeLink = () => new URL(labHref(serialiseLabSettings(model.settingsHere())), siteOrigin()).href;
  return <CopyLink makeLink={makeLink}>Copy a link to this moment</CopyLink>;
}
