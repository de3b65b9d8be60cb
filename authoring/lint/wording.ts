import { allItems, type Course } from '../course.ts';
import { issueAt, withRemedy, type ContentIssue, type Located } from '../issue.ts';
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

const REWORDING_REMEDY = 'Reword the text without that.';

/** Reports banned phrases in any text, and double negatives in the items' text, prompts and options. */
export const checkWording: LintRule = (course) =>
  withRemedy(REWORDING_REMEDY, [
    ...allTexts(course).flatMap((text) =>
      findPhraseViolations(extractProse(text.nodes), bannedPhrases).map((reason) => issueAt(text, '', reason)),
    ),
    ...allItems(course).flatMap((item) => {
      const facts = extractProse(listMarkupNodes(item.value.text ?? ''));
      const prompt = extractProse(listMarkupNodes(item.value.prompt));
      const isNegativeQuestion = NEGATIVE_QUESTION_PATTERN.test(prompt);
      return [
        ...findPhraseViolations(facts, doubleNegatives).map((reason) => issueAt(item, 'text', reason)),
        ...findPhraseViolations(prompt, doubleNegatives).map((reason) => issueAt(item, 'prompt', reason)),
        ...getItemOptions(item.value).flatMap((option, index) => {
          const prose = extractProse(listMarkupNodes(option.text));
          const phraseViolations = findPhraseViolations(prose, [...bannedOptionPhrases, ...doubleNegatives]);
          const negationViolations =
            isNegativeQuestion && NEGATION_PATTERN.test(prose)
              ? ['no double negative: the question already asks what is not true']
              : [];
          return [...phraseViolations, ...negationViolations].map((reason) =>
            issueAt(item, `options[${index}].text`, reason),
          );
        }),
      ];
    }),
  ]);

/** Reports each of these phrases that appears in a piece of markup. */
export function checkPhrases(text: Located<string>, phrases: readonly BannedPhrase[]): readonly ContentIssue[] {
  const reasons = findPhraseViolations(extractProse(listMarkupNodes(text.value)), phrases);
  return withRemedy(
    REWORDING_REMEDY,
    reasons.map((reason) => issueAt(text, '', reason)),
  );
}

const findPhraseViolations = (prose: string, phrases: readonly BannedPhrase[]): readonly string[] =>
  phrases.filter(({ pattern }) => pattern.test(prose)).map(({ reason }) => reason);

/** Returns the plain text of the nodes, without code and citations. */
const extractProse = (nodes: readonly MarkupNode[]): string =>
  nodes.map((node) => (node.kind === 'text' || node.kind === 'blank' ? node.text : '')).join('');

/** Characters that were probably meant as markup but were parsed as plain text, each with the message to report. */
const STRAY_MARKUP_PATTERNS: readonly (readonly [RegExp, string])[] = [
  [/\*/, 'a * is not closed'],
  [/`/, 'a ` is not closed'],
  [/\[@/, 'a citation is written [@source-id], one id in each'],
  [/\]\(/, 'a link is written [words](concept:id), [words](section:module/id) or [words](https://…)'],
  [/\{\{|\}\}/, 'a gap is written {{words}}'],
  [/<\/?[a-z][^>]*>/i, 'HTML is not understood'],
  [/^#+ |^- |\n/m, 'headings, dashes and line breaks are not understood'],
];

/** Returns a message for each kind of stray markup in the text, and for each cloze in Anki's syntax. */
export const findMarkupErrors = (text: string, nodes = listMarkupNodes(text)): readonly string[] => [
  ...STRAY_MARKUP_PATTERNS.filter(([pattern]) =>
    nodes.some((node) => node.kind === 'text' && pattern.test(node.text)),
  ).map(([, reason]) => reason),
  ...nodes.flatMap((node) => (node.kind === 'blank' ? findAnkiClozeErrors(node.text) : [])),
];

/**
 * Learners' own cards use Anki's `{{c1::words::hint}}` syntax, but a course card would show all of that as its answer.
 */
function findAnkiClozeErrors(cloze: string): readonly string[] {
  const answer = /^c\d+::(.*?)(?:::|$)/i.exec(cloze)?.[1];
  return answer === undefined
    ? []
    : [`gaps in a course aren’t numbered, so write {{${answer}}} instead of {{${cloze}}}`];
}

export const checkMarkup = (course: Course): readonly ContentIssue[] =>
  allTexts(course)
    .filter((text) => text.isMarkup)
    .flatMap((text) =>
      findMarkupErrors(text.value, listNodesWithoutParagraphBreaks(text)).map((reason) => issueAt(text, '', reason)),
    );

/** Only a block's text and a concept's explanation may have paragraph breaks. Any other line break is reported. */
function listNodesWithoutParagraphBreaks({ path, value, nodes }: LocatedText): readonly MarkupNode[] {
  const allowsBreaks = /\b(blocks|atWork|explanation)\[\d+\]\.text$/.test(path);
  return allowsBreaks ? parseParagraphs(value).flat().flatMap(flattenNode) : nodes;
}

const flattenNode = (node: MarkupNode): readonly MarkupNode[] =>
  'children' in node ? [node, ...node.children.flatMap(flattenNode)] : [node];
