import type { ComponentChildren, VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { parseParagraphs } from '#content/text/paragraph-breaks.ts';
import { Markup } from '#view/ui/text/markup.tsx';

interface ParagraphsProps {
  readonly text: string;
  /**
   * The anchor ID. It's set on an element that contains all the paragraphs, because cards, notes and links refer to the
   * text as a whole.
   */
  readonly id?: string | undefined;
  /** Appended to the last paragraph. */
  readonly children?: ComponentChildren;
}

/** Body text that may contain paragraph breaks. */
export function Paragraphs({ text, id, children }: ParagraphsProps): VNode {
  const parsedParagraphs = useMemo(() => parseParagraphs(text), [text]);
  const isSingle = parsedParagraphs.length === 1;
  const paragraphs = parsedParagraphs.map((nodes, index) => (
    <p key={index} id={isSingle ? id : undefined} class="read">
      <Markup nodes={nodes} />
      {index === parsedParagraphs.length - 1 && children}
    </p>
  ));
  if (isSingle) return <>{paragraphs}</>;
  return (
    <div id={id} class="stack loose" data-paragraphs>
      {paragraphs}
    </div>
  );
}
