/** Finds GitHub's folds, whose summary is the question. If all of them only say "Answer", they are no cards by themselves. */
import { type MarkdownBlock, type RawCard, splitBlocksAt } from './block.ts';
import { splitSideLabel } from './side-label.ts';
import { blocksToMarkdown, dedentLines } from './side-text.ts';

export function findCollapsibleCards(blocks: readonly MarkdownBlock[]): readonly RawCard[] {
  const drafts = splitBlocksAt(blocks, ({ maskedText }) => /<details\b/i.test(maskedText)).flatMap((part) => {
    const own = part.slice(0, part.findIndex(({ maskedText }) => /<\/details>/i.test(maskedText)) + 1);
    const [asked = '', ...told] = blocksToMarkdown(own).split(/<\/summary>/i);
    const question = asked.split(/<summary[^<>]*>/i)[1]?.trim();
    if (!question) return [];
    return { blocks: own, question: withoutStrayTags(question), answer: withoutStrayTags(answerIn(told.join(''))) };
  });
  const areDifferent = new Set(drafts.map(({ question }) => question)).size > drafts.length / 2;
  const hasLabel = drafts.some(({ question }) => /^\W*(?:show |view )?(?:answer|solution)\W*$/i.test(question));
  return areDifferent && !hasLabel ? drafts.map(withoutLabels) : [];
}

/** Releases up to 1.4.0 left the labels on the card, so its key still comes from the labelled question. */
function withoutLabels(draft: RawCard): RawCard {
  const question = splitSideLabel(draft.question, 'question');
  const answer = splitSideLabel(draft.answer, 'answer', question.label !== '');
  if (question.label === '' && answer.label === '') return draft;
  return {
    ...draft,
    labels: [question.label, answer.label],
    question: question.text,
    answer: answer.text,
    keyQuestion: draft.question,
    formerAnswer: draft.answer,
  };
}

/** Some decks set every answer in bold type, which then means nothing. */
function answerIn(inside: string): string {
  const [first = '', ...lines] = inside.replace(/<\/details>.*$/i, '').split('\n');
  const text = [first, ...dedentLines(lines)].join('\n');
  return text.replace(/^\s*(?:<br ?\/?>)?\s*/, '').replace(/^<b>/, '');
}

/** A browser ignores a tag that closes nothing, so the authors of such files never notice it. */
function withoutStrayTags(side: string): string {
  const open = new Map<string, number>();
  return side.replaceAll(/`[^`]+`|<(\/?)(b|i|code)>/g, (whole, slash: string | undefined, name: string | undefined) => {
    if (name === undefined) return whole;
    const depth = (open.get(name) ?? 0) + (slash ? -1 : 1);
    open.set(name, Math.max(0, depth));
    return depth < 0 ? '' : whole;
  });
}
