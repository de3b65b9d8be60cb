import type { RecordedStep } from '#content/figures/record.ts';
import { describeRecordedEvent } from './describe-event.ts';
import { Prose } from '../prose.tsx';
import styles from './transcript.module.css';

interface TranscriptStepProps {
  readonly step: RecordedStep;
  /** The step's command with its throwaway server. */
  readonly shownCommand: string;
  /** Whether the command printed nothing, either immediately or later. */
  readonly isSilent: boolean;
}

/** One command with its output, or something that happened to a server or to the network. */
export function TranscriptStep({ step, shownCommand, isSilent }: TranscriptStepProps) {
  const { who, at, command, output = [], event, marked = [], says } = step;
  return (
    <li class={styles.step}>
      <div class={styles.terminal}>
        {event === undefined ? (
          <CommandSource who={who} at={at} />
        ) : (
          <p class={styles.event}>
            <Prose text={describeRecordedEvent(step)} />
          </p>
        )}
        {command !== undefined && <ShellCommand text={shownCommand} typedText={command} />}
        {output.map((line, index) => (
          <samp key={index} class={styles.line} data-marked={marked.includes(index) || undefined}>
            <UnbrokenWords text={line} />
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

/** Shows who typed a command and which server it went to. */
const CommandSource = ({ who, at }: Pick<RecordedStep, 'who' | 'at'>) => (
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

interface ShellTextProps {
  readonly text: string;
  /** What was really typed, if that's different. Any word that it lacks is shown in a lighter colour. */
  readonly typedText?: string | undefined;
}

/** Shows a command after a `$` prompt. The prompt isn't included when the command is copied. */
export const ShellCommand = (props: ShellTextProps) => (
  <code class={styles.command}>
    <UnbrokenWords {...props} />
  </code>
);

/**
 * Wraps each word in a span to keep it on one line, because browsers would otherwise break inside `--command-timeout`.
 */
function UnbrokenWords({ text, typedText = text }: ShellTextProps) {
  const typedWords = new Set(typedText.split(/\s+/));
  const renderWord = (word: string, index: number) => (
    <span key={index} data-added={!typedWords.has(word) || undefined}>
      {word}
    </span>
  );
  return <>{text.split(/(\s+)/).map((word, index) => (index % 2 === 0 ? renderWord(word, index) : word))}</>;
}
