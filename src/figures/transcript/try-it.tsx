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
