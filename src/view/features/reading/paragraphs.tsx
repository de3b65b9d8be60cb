import type { ComponentChildren, VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { parseParagraphs } from '#content/text/paragraph-breaks.ts';
import { Markup } from '#view/ui/text/markup.tsx';

interface ParagraphsProps {
  readonly text: string;
  /** Covers all the paragraphs, because cards, notes and links refer to the whole text. */
  readonly id?: string | undefined;
  /** Ends the last paragraph. */
  readonly children?: ComponentChildren;
}

/** Running text that may contain paragraph breaks. */
export function Paragraphs({ text, id, children }: ParagraphsProps): VNode {
  const parsed = useMemo(() => parseParagraphs(text), [text]);
  const isSingle = parsed.length === 1;
  const paragraphs = parsed.map((nodes, index) => (
    <p key={index} id={isSingle ? id : undefined} class="read">
      <Markup nodes={nodes} />
      {index === parsed.length - 1 && children}
    </p>
  ));
  if (isSingle) return <>{paragraphs}</>;
  return (
    <div id={id} class="stack loose" data-paragraphs>
      {paragraphs}
    </div>
  );
}
