import { issueAt } from '../issue.ts';
import { markupNodes } from '#content/markup.ts';
import type { Rule } from './known.ts';
import { allTexts } from './texts.ts';

/** Characters that are left in plain text, but were probably meant as markup. */
const leftovers: readonly (readonly [RegExp, string])[] = [
  [/\*/, 'a * is not closed'],
  [/`/, 'a ` is not closed'],
  [/\[@/, 'a citation is written [@source-id], one id in each'],
  [/\]\(/, 'a link is written [words](concept:id), [words](section:module/id) or [words](https://…)'],
  [/\{\{|\}\}/, 'a gap is written {{words}}'],
  [/<\/?[a-z][^>]*>/i, 'HTML is not understood'],
  [/^#+ |^- |\n/m, 'headings, dashes and line breaks are not understood'],
];

export const markupErrors = (text: string, nodes = markupNodes(text)): readonly string[] =>
  leftovers
    .filter(([pattern]) => nodes.some((node) => node.kind === 'text' && pattern.test(node.text)))
    .map(([, reason]) => reason);

export const markupIsBalanced: Rule = (course) =>
  allTexts(course)
    .filter((text) => text.isMarkup)
    .flatMap((text) => markupErrors(text.value, text.nodes).map((reason) => issueAt(text, '', reason)));
