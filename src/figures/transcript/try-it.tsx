import { Button } from '#ui/controls/button.tsx';
import { copyText } from '#ui/controls/copy-text.ts';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { Command } from './transcript-step.tsx';
import css from './transcript.module.css';

interface TryItProps {
  readonly commands: readonly string[];
  readonly isOpen?: boolean;
}

/** Commands that show the same on the reader's own machine. */
export const TryIt = ({ commands, isOpen = false }: TryItProps) => (
  <Disclosure summary="Try it yourself" isOpen={isOpen}>
    <p>
      {commands[0]?.startsWith('npm ')
        ? 'Run this on Linux, in a copy of Quorum’s repository.'
        : 'Paste the whole list into bash or zsh. It starts its own servers and removes them afterwards. A single line could reach a server of yours.'}
    </p>
    <ol class={css.commands}>
      {commands.map((command) => (
        <li key={command}>
          <Command text={command} />
        </li>
      ))}
    </ol>
    <Button onClick={() => void copyText(commands.join('\n'))}>Copy the commands</Button>
  </Disclosure>
);
