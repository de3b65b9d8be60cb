import { useMemo, useState } from 'preact/hooks';
import { markupToPlainText } from '#content/text/markup.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { RunDiagram } from '#view/figures/run-player/run-diagram.tsx';
import { StepList } from '#view/figures/run-player/step-list.tsx';
import type { LabModel } from './lab-model.ts';
import type { RunProgress } from './lab-state.ts';
import type { RunHistoryEntry } from '#optional/lab/rules/lab-run.ts';
import { getLabMoment } from '#optional/lab/rules/moment.ts';
import historyStyles from './history.module.css';
import styles from './lab-screen.module.css';
import { buildDiagramWindow } from './diagram-window.ts';
import { listOperationLines, formatVirtualTime } from '#optional/lab/rules/lab-text.ts';

interface HistoryProps {
  readonly model: LabModel;
  readonly progress: RunProgress;
}

const MAX_EVENTS_WHILE_PAUSED = 4;
const MAX_EVENTS_WHILE_PLAYING = 10;
const MAX_CLIENT_OPERATIONS = 12;

export function HistoryDialog({
  isOpen,
  onClose,
  ...historyProps
}: HistoryProps & { readonly isOpen: boolean; readonly onClose: () => void }) {
  return (
    <Dialog title="History" isWide={historyProps.progress.moveCount > 0} isOpen={isOpen} onClose={onClose}>
      <HistoryContent {...historyProps} />
    </Dialog>
  );
}

/** Shows a diagram of the messages, a slider to go back to any moment, the recent events and the clients' requests. */
function HistoryContent({ model, progress }: HistoryProps) {
  return (
    <div class={historyStyles.columns}>
      <div class={styles.stack}>
        <DiagramWithSlider model={model} progress={progress} />
      </div>
      <div class={styles.stack}>
        <RecentLabEvents model={model} progress={progress} />
        <ClientOperations model={model} progress={progress} />
      </div>
    </div>
  );
}

/** Lists the latest events up to the moment being viewed. Tapping an event goes back to it. */
export function RecentLabEvents({ model, progress: { setUp, run } }: HistoryProps) {
  const cursor = model.cursor.value;
  const events = run
    .history()
    .flatMap(({ event, at }, index) => (event && index <= cursor ? [{ ...event, at, index }] : []))
    .slice(model.isPlaying.value ? -MAX_EVENTS_WHILE_PLAYING : -MAX_EVENTS_WHILE_PAUSED);
  if (events.length === 0) return null;
  return (
    <ol class={historyStyles.events} aria-label="Latest events">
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

/**
 * Shows the messages that led up to the moment being viewed, as a diagram and optionally as text, above a slider that
 * moves through the history.
 */
function DiagramWithSlider({ model, progress: { setUp, run, moveCount } }: HistoryProps) {
  const [showsText, setShowsText] = useState(false);
  const cursor = model.cursor.value;
  const history = run.history();
  const diagram = useMemo(() => buildDiagramWindow(getLabMoment({ setUp, run }, cursor)), [run, moveCount, cursor]);
  const currentEntry = history[cursor];
  if (history.length === 0) return <p class="quiet">Nothing has happened yet.</p>;
  const seekToEvent = (eventIndex: number) => model.seek(diagram.toHistoryIndex(eventIndex));
  return (
    <>
      {diagram.run.events.length > 0 && (
        <div class={historyStyles.still}>
          <RunDiagram
            run={diagram.run}
            selected={diagram.lastMoveEventIndex}
            onSelect={seekToEvent}
            title={setUp.entry.name}
          />
        </div>
      )}
      <p class="quiet">The diagram leaves out routine messages, such as heartbeats, and repeated losses.</p>
      {showsText && (
        <StepList
          steps={diagram.run.events.map(({ text }) => markupToPlainText(text))}
          current={diagram.lastMoveEventIndex}
          onChoose={seekToEvent}
        />
      )}
      <SliderMarks history={history} />
      <div class={historyStyles.under}>
        <input
          class={historyStyles.scrub}
          type="range"
          min={0}
          max={history.length - 1}
          step={1}
          value={cursor}
          aria-label="Moment"
          aria-valuetext={`Move ${cursor + 1} of ${history.length}${currentEntry?.event ? `: ${currentEntry.event.text}` : ''}`}
          onInput={(event) => model.seek(Number(event.currentTarget.value))}
        />
        <Button variant="quiet" isPressed={showsText} onClick={() => setShowsText(!showsText)}>
          As text
        </Button>
      </div>
    </>
  );
}

/**
 * Draws the marks above the slider. A mark is tall if a node takes or loses charge (`takesCharge`, `losesCharge`), and
 * short for a fault or a repair. The CSS makes faults dashed.
 */
function SliderMarks({ history }: { readonly history: readonly RunHistoryEntry[] }) {
  return (
    <svg
      class={historyStyles.marks}
      viewBox={`0 0 ${Math.max(1, history.length - 1)} 10`}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      {history.flatMap(({ event }, index) =>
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

/** Lists the clients' requests and the responses that they got, newest first. */
function ClientOperations({ model, progress: { setUp, run } }: HistoryProps) {
  const world = run.getStateAt(model.cursor.value).world;
  const lines = listOperationLines(setUp.config, setUp.names, world, MAX_CLIENT_OPERATIONS);
  if (lines.length === 0) return null;
  return (
    <table class={historyStyles.operations}>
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
