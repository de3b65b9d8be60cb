import type { ComponentChildren } from 'preact';
import type { CodeSnippetBlock } from '#content/lessons/section.ts';
import styles from './code-block.module.css';
import { CopyButton } from '#view/ui/controls/copy-button.tsx';
import { WORD_SEPARATOR } from './word-separator.ts';

/** `command` covers shell commands, SQL statements and lines in a config file. */
type Language = CodeSnippetBlock['language'] | 'command';

/** `comment` is the marker that starts a line comment. Without one, comments aren't highlighted. */
const LANGUAGES: Readonly<Record<Language, { readonly name: string; readonly comment?: string }>> = {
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

/** The stylesheet has a rule for each even indent up to this many spaces. */
const MAX_INDENT = 12;

interface CodeBlockProps {
  readonly id?: string | undefined;
  readonly language: Language;
  readonly lines: readonly string[];
  readonly caption?: ComponentChildren;
  /** A line below the code. */
  readonly note?: ComponentChildren;
}

/**
 * A block of code with a copy button. Long lines wrap with a hanging indent, so that readers don't have to scroll
 * sideways and won't mistake the continuation for a new line.
 */
export function CodeBlock({ id, language, lines, caption, note }: CodeBlockProps) {
  return (
    <figure id={id} class={`terminal ${styles.block}`}>
      <figcaption class={styles.caption}>
        <span class={styles.language}>
          {LANGUAGES[language].name}
          {WORD_SEPARATOR}
        </span>
        {caption && <span>{caption}</span>}
        <CopyButton variant="quiet" getText={() => lines.join('\n')}>
          Copy<span class="hidden-text"> this code</span>
        </CopyButton>
      </figcaption>
      <pre class={styles.code}>
        <code>
          {lines.map((line) => (
            <CodeLine text={line} comment={findTrailingComment(line, LANGUAGES[language].comment)} />
          ))}
        </code>
      </pre>
      {note && <p class={styles.note}>{note}</p>}
    </figure>
  );
}

/** Renders one line. `comment` is the line's trailing comment, or ''. */
function CodeLine({ text, comment }: { readonly text: string; readonly comment: string }) {
  const indent = text.length - text.trimStart().length;
  const code = text.slice(0, text.length - comment.length);
  return (
    <span class={styles.line} data-indent={Math.min(indent - (indent % 2), MAX_INDENT) || undefined}>
      {/* An empty line needs a line break, or it would have no height. */}
      {text === ''
        ? '\n'
        : code
            .split(/(\S*-\S+)/)
            .map((part, index) =>
              index % 2 === 0 ? addBreakOpportunities(part) : <UnbrokenWord>{part}</UnbrokenWord>,
            )}
      {comment && <span class={styles.comment}>{comment}</span>}
    </span>
  );
}

/**
 * Allows a line break after an opening parenthesis that's followed by at least four word characters, so that nested
 * calls don't break in the middle of a name.
 */
const addBreakOpportunities = (code: string): ComponentChildren =>
  code.split(/(\((?=\w{4}))/).map((part, index) => (index % 2 === 0 ? part : [part, <wbr />]));

/** Keeps a hyphenated word such as `--keys-only` on one line. Browsers would otherwise break it after a hyphen. */
const UnbrokenWord = ({ children }: { readonly children: string }) => <span class={styles.whole}>{children}</span>;

/**
 * Returns the comment at the end of a line, including its marker, or ''. A marker only counts outside quotes, and at
 * the start of the line or after a space.
 */
export function findTrailingComment(line: string, marker: string | undefined): string {
  if (marker === undefined) return '';
  let openQuote = '';
  for (let index = 0; index < line.length; index++) {
    const character = line.charAt(index);
    if (openQuote !== '') openQuote = character === openQuote ? '' : openQuote;
    else if (`"'\``.includes(character)) openQuote = character;
    else if (line.startsWith(marker, index) && /^$| /.test(line.charAt(index - 1))) return line.slice(index);
  }
  return '';
}
