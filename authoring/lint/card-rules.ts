import type { AnswerFigure, Card } from '#content/questions/card.ts';
import { allCards } from '../course.ts';
import { hasLegacyFigure } from '#authoring/legacy-formats/card-figures.ts';
import { markAsFlaw, markAsStyle, issueAt, issueIf, type ContentIssue, type Located } from '../issue.ts';
import { getValueAtPath } from '../json-path.ts';
import { countWords, listMarkupNodes, markupToPlainText } from '#content/text/markup.ts';
import { findSemanticErrors } from '#authoring/pictures/semantic-errors.ts';
import { findPictureProblems, type PictureProblems } from '#authoring/pictures/picture-problems.ts';
import type { LintRule } from './lint-index.ts';

/** Answers should have fewer than 12 words. With more than 20, a card no longer asks for a single fact. */
const mostWordsOfAnswer = 20;
const mostInList = 4;
const mostRows = 7;

/** Each card asks for a single fact, and nobody can answer it without knowing that fact. */
export const checkCards: LintRule = (course) =>
  allCards(course).flatMap((card) => [...formIssues(card), ...markAsStyle(factIssues(card))]);

export const checkCardFigures: LintRule = (course) =>
  allCards(course).flatMap((card) => {
    const { figure } = card.value;
    if (!figure) return [];
    const isConverted = hasLegacyFigure(getValueAtPath(course.writtenFiles.get(card.file), card.path));
    const { errors, flaws } = figureFaults(figure, isConverted);
    const located = (reason: string): ContentIssue => issueAt(card, 'figure', reason);
    return [...errors.map(located), ...markAsFlaw(flaws.map(located))];
  });

/** A converted figure was made for another layout, so it only has to make sense. */
function figureFaults(figure: AnswerFigure, isConverted: boolean): Pick<PictureProblems, 'errors' | 'flaws'> {
  if (figure.kind === 'drawing') return { errors: [], flaws: [] };
  if (isConverted) return { errors: figure.kind === 'sequence' ? findSemanticErrors(figure, []) : [], flaws: [] };
  const { errors, shortRows, flaws } = findPictureProblems([], { id: 'figure', picture: figure });
  const rows = figure.kind === 'sequence' ? figure.events.filter(({ isBeside }) => !isBeside).length : 0;
  const tooLong = rows > mostRows ? [`it has ${rows} rows; at most ${mostRows} fit below an answer`] : [];
  return { errors, flaws: [...shortRows, ...flaws, ...tooLong] };
}

function formIssues(card: Located<Card>): readonly ContentIssue[] {
  const gaps = listMarkupNodes(card.value.prompt).filter((node) => node.kind === 'blank').length;
  const hasAnswer = card.value.answer !== undefined;
  return [
    ...markAsFlaw(issueIf(gaps > 1, card, 'prompt', `a cloze hides one thing, not ${gaps}`)),
    ...markAsFlaw(issueIf(gaps > 0 && hasAnswer, card, 'answer', 'a cloze has its answer in the prompt')),
    ...issueIf(gaps === 0 && !hasAnswer, card, 'answer', 'a card has an answer, or one {{blank}} in its prompt'),
  ];
}

function factIssues(card: Located<Card>): readonly ContentIssue[] {
  if (card.value.answer === undefined) return [];
  const answer = markupToPlainText(card.value.answer);
  const words = countWords(answer);
  const listed = measureLongestList(answer);
  return [
    ...issueIf(
      isYesNoQuestion(markupToPlainText(card.value.prompt), answer),
      card,
      'prompt',
      'do not ask a yes-or-no question',
    ),
    ...issueIf(words > mostWordsOfAnswer, card, 'answer', `${words} words; an answer has at most ${mostWordsOfAnswer}`),
    ...issueIf(listed > mostInList, card, 'answer', `a list of ${listed}; at most ${mostInList}, or a card for each`),
  ];
}

const auxiliary = /^(is|are|was|were|does|do|did|can|could|will|would|should|has|have|had|must|may|might)(n[’']t)? /i;

export function isYesNoQuestion(prompt: string, answer: string): boolean {
  if (/^(yes|no)\b(?! (one|more|longer|node|other))/i.test(answer)) return true;
  const question = prompt.split(/(?<=[.?:]) /).at(-1) ?? prompt;
  return auxiliary.test(question) && question.endsWith('?') && !/ or /i.test(question);
}

/** The number of members in the longest list within a sentence. "a, b, c and d" has four. */
export function measureLongestList(text: string): number {
  const lists = text.match(/[^.;:()]+/g) ?? [];
  const inline = lists.map((list) => {
    const last = /(.*?),? (?:and|or) [^,]*$/is.exec(list)?.[1];
    const commas = last?.match(/, /g)?.length ?? 0;
    return commas === 0 ? 1 : commas + 2;
  });
  return Math.max(1, ...inline, (text.match(/;/g)?.length ?? 0) + 1);
}
