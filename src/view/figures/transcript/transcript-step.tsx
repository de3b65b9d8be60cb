import type { RecordedStep } from '#content/figures/record.ts';
import { describeRecordedEvent } from './describe-event.ts';
import { Prose } from '../prose.tsx';
import styles from './transcript.module.css';

interface TranscriptStepProps {
  readonly step: RecordedStep;
  /** Whether the command has printed nothing, not even later. */
  readonly isSilent: boolean;
}

/** One command with its output, or something that happened to a server or to the network. */
export function TranscriptStep({ step, isSilent }: TranscriptStepProps) {
  const { who, at, command, output = [], event, marked = [], says } = step;
  return (
    <li class={styles.step}>
      <div class={styles.terminal}>
        {event === undefined ? (
          <Who who={who} at={at} />
        ) : (
          <p class={styles.event}>
            <Prose text={describeRecordedEvent(step)} />
          </p>
        )}
        {command !== undefined && <ShellCommand text={command} />}
        {output.map((line, index) => (
          <samp key={index} class={styles.line} data-marked={marked.includes(index) || undefined}>
            <Words text={line} />
          </samp>
        ))}
        {isSilent && <p class={styles.silent}>no output</p>}
      </div>
      {says !== undefined && (
        <p class={styles.says}>
          <Prose text={says} />
        </p>
      )}
    </li>
  );
}

/** Who typed a command, and to which server it went. */
const Who = ({ who, at }: Pick<RecordedStep, 'who' | 'at'>) => (
  <p class={styles.who}>
    {who}
    {at !== undefined && (
      <>
        {' '}
        <span aria-hidden="true">→</span>
        <span class="hidden-text">to</span> {at}
      </>
    )}
  </p>
);

/** A command after the `$` of a terminal, which is not copied with it. */
export const ShellCommand = ({ text }: { readonly text: string }) => (
  <code class={styles.command}>
    <Words text={text} />
  </code>
);

/** Keeps each word whole, because a browser would also break a line within `--command-timeout`. */
const Words = ({ text }: { readonly text: string }) => (
  <>{text.split(/(\s+)/).map((word, index) => (index % 2 === 0 ? <span key={index}>{word}</span> : word))}</>
);
