import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { parseMarkup } from '#content/text/markup.ts';
import { Markup } from '#view/ui/text/markup.tsx';

interface ProseProps {
  /** Markup as in the content files: `**bold**`, `[words](concept:id)`, … */
  readonly text: string;
  /** Renders a cloze blank, given its answer. */
  readonly blank?: (text: string) => ComponentChildren;
  /** The element to wrap the text in. Without it, the text is rendered inline. */
  readonly as?: 'p' | 'li' | 'dd' | 'span' | 'strong';
  readonly class?: string | undefined;
  readonly id?: string | undefined;
}

/** Renders course text from its markup. It isn't in `ui`, because the components there don't parse markup. */
export function Prose({ text, blank, as: Tag, ...attributes }: ProseProps) {
  const nodes = useMemo(() => parseMarkup(text), [text]);
  const content = <Markup nodes={nodes} blank={blank} />;
  return Tag ? <Tag {...attributes}>{content}</Tag> : content;
}
