/**
 * A run on real servers, in the text of a section. If the record holds the messages between the servers, their diagram
 * takes the place of the transcript, and also shows the commands.
 */
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { RecordPage } from '#content/compiled.ts';
import type { Run } from '#content/figure.ts';
import type { Block } from '#content/section.ts';
import { href } from '#services/device/navigation-service.ts';
import { nullIfUnavailable } from '#services/content/null-if-unavailable.ts';
import { useServices } from '#services/services.ts';
import { ChangedSince } from '../changed-since.tsx';
import { Prose } from '../prose.tsx';
import { RecordedMessages } from './recorded-messages.tsx';
import css from './record-in-text.module.css';
import { RunOutcome, type RunQuestion } from '#figures/player/run-outcome.tsx';
import { runOfRecord } from './run-of-record.ts';
import { Predict, RunWithQuestion } from '#figures/player/run-with-question.tsx';
import { ScratchWarning } from './scratch-warning.tsx';
import { seenOnAndWhen } from './seen-on.ts';
import { Transcript } from './transcript.tsx';
import { TryIt } from './try-it.tsx';
import { usePicked, type PickedOption } from '#figures/player/use-picked.ts';
import { useRunPlayer } from '#figures/player/use-run-player.ts';

type RecordBlock = Extract<Block, { kind: 'record' }>;

interface Answering {
  /** The option predicted on an earlier visit, or `null`. */
  readonly answered: string | null;
  readonly isSkipped: boolean;
  readonly picked?: PickedOption;
  readonly onPredict: (choice: string) => void;
  /** Called when the learner has seen how the run ends, and with it the verdict. */
  readonly onVerdictShown: () => void;
}

interface RecordInTextProps extends Answering {
  readonly block: RecordBlock;
  /** Shown if the record cannot be loaded. */
  readonly ifMissing: ComponentChildren;
}

/** Loads the record of a block and shows it. */
export function RecordInText({ block, ifMissing, ...answering }: RecordInTextProps) {
  const { content } = useServices();
  const [record, setRecord] = useState<RecordPage | null | undefined>(undefined);
  useEffect(() => {
    const load = async () => {
      const pages = await content.records().catch(nullIfUnavailable);
      setRecord(pages?.records.find(({ id }) => id === block.id) ?? null);
    };
    void load();
  }, []);
  if (record === undefined) return null;
  if (record !== null) return <RecordFigure record={record} ask={block.ask} {...answering} />;
  return <>{ifMissing}</>;
}

interface RecordFigureProps extends Answering {
  readonly record: RecordPage;
  readonly ask: RecordBlock['ask'];
}

function RecordFigure({ record, ask, ...answering }: RecordFigureProps) {
  const run = useMemo(() => runOfRecord(record), [record]);
  const title = ask?.title ?? record.title;
  const isOpen = ask === undefined || answering.answered !== null || answering.isSkipped;
  return (
    <figure class={css.record} aria-label={title}>
      <p class="kicker">{seenOnAndWhen(record)}</p>
      {/* A diagram that asks a question has the title above it already. */}
      {!(run && ask) && <p class={css.title}>{title}</p>}
      {ask === undefined && (
        <p class="read">
          <Prose text={record.summary} />
        </p>
      )}
      <ScratchWarning record={record} />
      {run ? (
        <Messages record={record} run={run} ask={ask} {...answering} />
      ) : (
        <Commands record={record} ask={ask} {...answering} />
      )}
      {isOpen && (
        <>
          <ChangedSince record={record} />
          <TryIt commands={record.tryIt} />
          <p class="quiet">
            <a href={href(`/learn/records/${record.id}/`)}>Results and timings of every run</a>
          </p>
        </>
      )}
    </figure>
  );
}

const questionOf = ({ prompt, options, answer }: NonNullable<RecordBlock['ask']>, record: RecordPage): RunQuestion => ({
  prompt,
  options,
  right: [answer],
  outcome: record.summary,
});

/** The diagram of the messages, which asks the question if there is one. */
function Messages({ record, run, ask, ...answering }: RecordFigureProps & { readonly run: Run }) {
  if (ask === undefined) return <RecordedMessages record={record} />;
  return (
    <RunWithQuestion
      run={run}
      title={ask.title}
      shownBefore={ask.shownBefore}
      question={questionOf(ask, record)}
      {...answering}
    />
  );
}

/** The transcript. If there is a question, it stops there until the learner has answered. */
function Commands({ record, ask, answered, isSkipped, picked, onPredict, onVerdictShown }: RecordFigureProps) {
  const { steps } = record;
  const [chosen, setChosen] = usePicked(picked);
  const [committed, setCommitted] = useState<string | null>(null);
  const [wasSkipped] = useState(isSkipped);
  const prediction = committed ?? answered;
  const isOpen = ask === undefined || prediction !== null || isSkipped;
  /** The learner has already seen or skipped this run, so it does not have to be gone through again. */
  const isAllShown = ask !== undefined && isOpen && committed === null;
  const player = useRunPlayer(steps.length, isAllShown ? steps.length : (ask?.shownBefore ?? 1));
  const isSeenJustNow = committed !== null || (isSkipped && !wasSkipped);
  const commit = () => {
    if (chosen === null) return;
    setCommitted(chosen);
    player.step();
    onPredict(chosen);
  };
  return (
    <>
      <Transcript steps={steps} player={player} isPlayable={isOpen} isAwaited={committed !== null} />
      {ask !== undefined && !isOpen && (
        <Predict question={questionOf(ask, record)} chosen={chosen} onChoose={setChosen} onCommit={commit} />
      )}
      {ask !== undefined && isOpen && player.hasEnded && (
        <RunOutcome
          question={questionOf(ask, record)}
          prediction={prediction}
          seenJustNow={isSeenJustNow ? record.summary : undefined}
          onVerdictShown={onVerdictShown}
        />
      )}
    </>
  );
}
