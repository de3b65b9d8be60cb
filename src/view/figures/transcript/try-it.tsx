import { CopyButton } from '#view/ui/controls/copy-button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { ShellCommand } from './transcript-step.tsx';
import styles from './transcript.module.css';

interface TryItProps {
  readonly commands: readonly string[];
}

/** The lines before this marker only start the servers, so they're shown in a lighter colour. */
const EXPERIMENT_START_MARKER = '# The experiment begins here.';

/** Lists the commands that reproduce a recorded run on the reader's own machine. */
export const TryIt = ({ commands }: TryItProps) => (
  <Disclosure summary="Try it yourself">
    <p>
      {commands[0]?.startsWith('npm ')
        ? 'Run this on Linux, in a copy of Quorum’s repository.'
        : 'Paste the whole list into bash or zsh. It starts its own servers and removes them afterwards.'}
    </p>
    <CopyButton getText={() => commands.join('\n')}>Copy commands</CopyButton>
    <ol class={`terminal ${styles.commands}`}>
      {commands.map((command, index) => (
        <li key={index} data-preparation={index < commands.indexOf(EXPERIMENT_START_MARKER) || undefined}>
          <ShellCommand text={command} />
        </li>
      ))}
    </ol>
  </Disclosure>
);
