import type { RecordSummary } from '#content/compiled.ts';
import type { Block, CodeSnippetBlock } from '#content/lessons/section.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { Prose } from '#view/figures/prose.tsx';
import { formatSeenOn } from '#view/figures/transcript/seen-on.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { CodeBlock } from '#view/ui/text/code-block.tsx';
import { FrameList } from './frame-list.tsx';
import { Paragraphs } from './paragraphs.tsx';
import styles from './prose-block.module.css';

interface ProseBlockProps {
  readonly block: Extract<Block, { kind: 'paragraph' | 'list' | 'incident' | 'table' | 'code' | 'frames' }>;
  /** The heading level for the block's title, if it has one. */
  readonly heading?: 'h2' | 'h3' | 'h4';
  /**
   * Whether to set the block's `id` attribute. Pass false if the block is already on the page, because IDs must be
   * unique.
   */
  readonly hasAnchorId?: boolean;
  /** The recorded runs that a paragraph can link to. */
  readonly records: readonly RecordSummary[];
}

/** Shows a block of text that has no interactive parts. */
export function ProseBlock({ block, heading: Heading = 'h2', hasAnchorId = true, records }: ProseBlockProps) {
  const id = hasAnchorId ? block.id : undefined;
  switch (block.kind) {
    case 'paragraph':
      return (
        <Paragraphs id={id} text={block.text}>
          <RecordedRunLinks records={records.filter(({ id: recordId }) => block.records?.includes(recordId))} />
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
          note={checked && <Prose text={describeCodeCheck(checked)} />}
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

const describeCodeCheck = (checked: NonNullable<CodeSnippetBlock['checked']>): string =>
  checked.how === 'run'
    ? `Tested as shown on ${checked.version}.`
    : `Not run, but checked against the documentation or source of ${checked.version} [@${checked.source}].`;

/** Links to the runs recorded on real servers that back up a paragraph. */
export const RecordedRunLinks = ({ records }: { readonly records: readonly RecordSummary[] }) => (
  <>
    {records.map((record) => (
      <span key={record.id} class={styles.seenOn}>
        {formatSeenOn(record)}: <a href={href(`/learn/records/${record.id}/`)}>{record.title}</a>
      </span>
    ))}
  </>
);

/** On a phone, a row of three or more cells has room for its longest cell, plus this many characters in the others. */
const MAX_OTHER_CELLS_CHARACTERS = 30;

const isCrowded = (row: readonly string[]): boolean =>
  row.length > 2 && row.join('').length - Math.max(...row.map((cell) => cell.length)) > MAX_OTHER_CELLS_CHARACTERS;

/** If any row is crowded, the table's cells are stacked vertically on a phone. */
function Table({ head, rows }: { readonly head: readonly string[]; readonly rows: readonly (readonly string[])[] }) {
  const isStacked = rows.some(isCrowded);
  return (
    <table class={isStacked ? styles.stacked : undefined}>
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
                {isStacked && head[column] && <small aria-hidden>{markupToPlainText(head[column] ?? '')}</small>}
                <Prose text={text} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
