import type { RecordSummary } from '#content/compiled.ts';
import type { Block, CodeSnippetBlock } from '#content/lessons/section.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { Prose } from '#view/figures/prose.tsx';
import { formatSeenOn } from '#view/figures/transcript/seen-on.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { CodeBlock } from '#view/ui/text/code-block.tsx';
import { FrameList } from './frame-list.tsx';
import { Paragraphs } from './paragraphs.tsx';
import styles from './prose-block.module.css';

interface ProseBlockProps {
  readonly block: Extract<Block, { kind: 'paragraph' | 'list' | 'incident' | 'table' | 'code' | 'frames' }>;
  /** The level of a title inside the text. */
  readonly heading?: 'h2' | 'h3' | 'h4';
  /**
   * Whether the block gets its id. Pass false if the same block is on the page a second time, because an id must be
   * unique.
   */
  readonly hasAnchorId?: boolean;
  /** The recorded runs that paragraphs may name. */
  readonly records: readonly RecordSummary[];
}

/** Shows a block of text that has no interactive parts. */
export function ProseBlock({ block, heading: Heading = 'h2', hasAnchorId = true, records }: ProseBlockProps) {
  const id = hasAnchorId ? block.id : undefined;
  switch (block.kind) {
    case 'paragraph':
      return (
        <Paragraphs id={id} text={block.text}>
          <RecordedRunLinks records={records.filter(({ id: record }) => block.records?.includes(record))} />
        </Paragraphs>
      );
    case 'list': {
      const List = block.isOrdered ? 'ol' : 'ul';
      return (
        <List id={id} class="read bullets">
          {block.items.map((text) => (
            <Prose as="li" text={text} />
          ))}
        </List>
      );
    }
    case 'frames':
      return <FrameList id={id} frames={block.frames} />;
    case 'incident':
      return (
        <section id={id} class={styles.incident}>
          <Heading>{block.title}</Heading>
          <Paragraphs text={block.text} />
        </section>
      );
    case 'code': {
      const { language, lines, caption, checked } = block;
      return (
        <CodeBlock
          id={id}
          language={language}
          lines={lines}
          caption={caption && <Prose text={caption} />}
          note={checked && <Prose text={checkedWords(checked)} />}
        />
      );
    }
    case 'table':
      return (
        <div class={styles.scroller} id={id} tabIndex={0} role="region" aria-label={block.head.join(', ')}>
          <Table head={block.head} rows={block.rows} />
        </div>
      );
  }
}

const checkedWords = (checked: NonNullable<CodeSnippetBlock['checked']>): string =>
  checked.how === 'run'
    ? `Tested as shown on ${checked.version}.`
    : `Not run, but checked against the documentation or source of ${checked.version} [@${checked.source}].`;

/** Links to the runs on real servers that bear out a paragraph. */
export const RecordedRunLinks = ({ records }: { readonly records: readonly RecordSummary[] }) => (
  <>
    {records.map((record) => (
      <span key={record.id} class={styles.seenOn}>
        {formatSeenOn(record)}: <a href={href(`/learn/records/${record.id}/`)}>{record.title}</a>
      </span>
    ))}
  </>
);

/** Three columns on a phone have room for one long cell in a row, and for so many characters beside it. */
const MOST_BESIDE_LONGEST = 30;

const isCrowded = (row: readonly string[]): boolean =>
  row.length > 2 && row.join('').length - Math.max(...row.map((cell) => cell.length)) > MOST_BESIDE_LONGEST;

/** On a phone, the cells of a crowded table stand below each other. */
function Table({ head, rows }: { readonly head: readonly string[]; readonly rows: readonly (readonly string[])[] }) {
  const isWordy = rows.some(isCrowded);
  return (
    <table class={isWordy ? styles.stacked : undefined}>
      <thead>
        <tr>
          {head.map((text) => (
            <th scope="col">
              <Prose text={text} />
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr>
            {row.map((text, column) => (
              <td>
                {isWordy && head[column] && <small aria-hidden>{markupToPlainText(head[column] ?? '')}</small>}
                <Prose text={text} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
