import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { parseMarkup } from '#content/text/markup.ts';
import { Markup } from '#view/ui/text/markup.tsx';

interface ProseProps {
  /** Markup as in the content files: `**bold**`, `[words](concept:id)`, … */
  readonly text: string;
  readonly blank?: (text: string) => ComponentChildren;
  /** The element that holds only this text. Without it, the text stands inline. */
  readonly as?: 'p' | 'li' | 'dd' | 'span' | 'strong';
  readonly class?: string | undefined;
  readonly id?: string | undefined;
}

/** Shows a text of the course. It is not one of the widgets in `ui`, because they do not parse markup. */
export function Prose({ text, blank, as: Tag, ...attributes }: ProseProps) {
  const nodes = useMemo(() => parseMarkup(text), [text]);
  const words = <Markup nodes={nodes} blank={blank} />;
  return Tag ? <Tag {...attributes}>{words}</Tag> : words;
}
