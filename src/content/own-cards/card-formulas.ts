import { type CardNode, parseCardMarkdown } from './markdown-nodes.ts';
import type { CardText } from './own-card.ts';

/** Whether either side of a Markdown card has a formula. */
export const hasFormula = ({ prompt, answer }: CardText): boolean =>
  [prompt, answer].some(
    (text) => text.includes('$') && parseCardMarkdown([{ text, isCloze: false }], true).some(containsFormula),
  );

export const containsFormula = (node: CardNode): boolean =>
  node.kind === 'formula' || (node.kind === 'element' && node.children.some(containsFormula));
