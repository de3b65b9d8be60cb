import type { ComponentChildren } from 'preact';
import type { CodeSnippetBlock } from '#content/lessons/section.ts';
import styles from './code-block.module.css';
import { CopyButton } from '#view/ui/controls/copy-button.tsx';
import { WORD_SEPARATOR } from './word-separator.ts';

/** A `command` may be for a shell, for SQL or for a file of settings. */
type Language = CodeSnippetBlock['language'] | 'command';

const languages: Readonly<Record<Language, { readonly name: string; readonly comment?: string }>> = {
  sql: { name: 'SQL', comment: '--' },
  go: { name: 'Go', comment: '//' },
  python: { name: 'Python', comment: '#' },
  shell: { name: 'Shell', comment: '#' },
  yaml: { name: 'YAML', comment: '#' },
  json: { name: 'JSON' },
  http: { name: 'HTTP' },
  text: { name: 'Text' },
  command: { name: 'Command' },
};

/** The stylesheet has a rule for every second space up to this many. */
const DEEPEST_INDENT = 12;

interface CodeBlockProps {
  readonly id?: string | undefined;
  readonly language: Language;
  readonly lines: readonly string[];
  readonly caption?: ComponentChildren;
  /** A line below the code. */
  readonly note?: ComponentChildren;
}

/**
 * Code to read and to copy. A line that is too long for the screen goes on below, further in than it began, so nobody
 * has to scroll sideways or mistakes the rest for a new line.
 */
export function CodeBlock({ id, language, lines, caption, note }: CodeBlockProps) {
  return (
    <figure id={id} class={`terminal ${styles.block}`}>
      <figcaption class={styles.caption}>
        <span class={styles.language}>
          {languages[language].name}
          {WORD_SEPARATOR}
        </span>
        {caption && <span>{caption}</span>}
        <CopyButton variant="quiet" text={() => lines.join('\n')}>
          Copy<span class="hidden-text"> this code</span>
        </CopyButton>
      </figcaption>
      <pre class={styles.code}>
        <code>
          {lines.map((line) => (
            <Line text={line} comment={findTrailingComment(line, languages[language].comment)} />
          ))}
        </code>
      </pre>
      {note && <p class={styles.note}>{note}</p>}
    </figure>
  );
}

function Line({ text, comment }: { readonly text: string; readonly comment: string }) {
  const spaces = text.length - text.trimStart().length;
  const code = text.slice(0, text.length - comment.length);
  return (
    <span class={styles.line} data-indent={Math.min(spaces - (spaces % 2), DEEPEST_INDENT) || undefined}>
      {/* An empty line needs a line break, because it would have no height otherwise. */}
      {text === ''
        ? '\n'
        : code.split(/(\S*-\S+)/).map((part, index) => (index % 2 === 0 ? withBreaks(part) : <Whole>{part}</Whole>))}
      {comment && <span class={styles.comment}>{comment}</span>}
    </span>
  );
}

/** Lets a line break after an opening parenthesis, so that nested calls don't break in the middle of a name. */
const withBreaks = (code: string): ComponentChildren =>
  code.split(/(\((?=\w{4}))/).map((part, index) => (index % 2 === 0 ? part : [part, <wbr />]));

/** A word with a dash, as in `--keys-only`. A browser would break the line after the dash, and tear the word apart. */
const Whole = ({ children }: { readonly children: string }) => <span class={styles.whole}>{children}</span>;

/** The comment at the end of a line, with its marker. Markers inside quotes, or inside a word, begin no comment. */
export function findTrailingComment(line: string, marker: string | undefined): string {
  if (marker === undefined) return '';
  let quote = '';
  for (let at = 0; at < line.length; at++) {
    const character = line.charAt(at);
    if (quote !== '') quote = character === quote ? '' : quote;
    else if (`"'\``.includes(character)) quote = character;
    else if (line.startsWith(marker, at) && /^$| /.test(line.charAt(at - 1))) return line.slice(at);
  }
  return '';
}
