import { allItems, type Course } from '../course.ts';
import { issueAt, withRemedy, type ContentIssue } from '../issue.ts';
import { listMarkupNodes, type MarkupNode } from '#content/text/markup.ts';
import { parseParagraphs } from '#content/text/paragraph-breaks.ts';
import { getItemOptions } from './item-parts.ts';
import type { LintRule } from './lint-index.ts';
import {
  doubleNegatives,
  bannedPhrases,
  bannedOptionPhrases,
  NEGATION_PATTERN,
  NEGATIVE_QUESTION_PATTERN,
  type BannedPhrase,
} from './banned-phrases.ts';
import { allTexts, type LocatedText } from './texts.ts';

export const checkWording: LintRule = (course) =>
  withRemedy('Reword the text without that.', [
    ...allTexts(course).flatMap((text) =>
      reasons(proseOf(text.nodes), bannedPhrases).map((reason) => issueAt(text, '', reason)),
    ),
    ...allItems(course).flatMap((item) => {
      const facts = proseOf(listMarkupNodes(item.value.text ?? ''));
      const prompt = proseOf(listMarkupNodes(item.value.prompt));
      const isNegative = NEGATIVE_QUESTION_PATTERN.test(prompt);
      return [
        ...reasons(facts, doubleNegatives).map((reason) => issueAt(item, 'text', reason)),
        ...reasons(prompt, doubleNegatives).map((reason) => issueAt(item, 'prompt', reason)),
        ...getItemOptions(item.value).flatMap((option, index) => {
          const prose = proseOf(listMarkupNodes(option.text));
          const said = reasons(prose, [...bannedOptionPhrases, ...doubleNegatives]);
          const twice =
            isNegative && NEGATION_PATTERN.test(prose)
              ? ['no double negative: the question already asks what is not true']
              : [];
          return [...said, ...twice].map((reason) => issueAt(item, `options[${index}].text`, reason));
        }),
      ];
    }),
  ]);

const reasons = (prose: string, phrases: readonly BannedPhrase[]): readonly string[] =>
  phrases.filter(({ pattern }) => pattern.test(prose)).map(({ reason }) => reason);

/** Without code and citations. */
const proseOf = (nodes: readonly MarkupNode[]): string =>
  nodes.map((node) => (node.kind === 'text' || node.kind === 'blank' ? node.text : '')).join('');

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

export const findMarkupErrors = (text: string, nodes = listMarkupNodes(text)): readonly string[] => [
  ...leftovers
    .filter(([pattern]) => nodes.some((node) => node.kind === 'text' && pattern.test(node.text)))
    .map(([, reason]) => reason),
  ...nodes.flatMap((node) => (node.kind === 'blank' ? ankiGapErrors(node.text) : [])),
];

/** Learners' own cards use Anki's `{{c1::words::hint}}`, but a course card would show all of that as its answer. */
function ankiGapErrors(gap: string): readonly string[] {
  const words = /^c\d+::(.*?)(?:::|$)/i.exec(gap)?.[1];
  return words === undefined ? [] : [`gaps in a course aren’t numbered, so write {{${words}}} instead of {{${gap}}}`];
}

export const checkMarkup = (course: Course): readonly ContentIssue[] =>
  allTexts(course)
    .filter((text) => text.isMarkup)
    .flatMap((text) =>
      findMarkupErrors(text.value, nodesWithoutBreaks(text)).map((reason) => issueAt(text, '', reason)),
    );

/** Only a block's text and a concept's explanation may have paragraph breaks. Any other line break is reported. */
function nodesWithoutBreaks({ path, value, nodes }: LocatedText): readonly MarkupNode[] {
  const allowsBreaks = /\b(blocks|atWork|explanation)\[\d+\]\.text$/.test(path);
  return allowsBreaks ? parseParagraphs(value).flat().flatMap(withDescendants) : nodes;
}

const withDescendants = (node: MarkupNode): readonly MarkupNode[] =>
  'children' in node ? [node, ...node.children.flatMap(withDescendants)] : [node];
