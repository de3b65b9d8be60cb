import { countWords } from '#content/text/markup.ts';
import type { WorkedExample } from '#content/reference/worked-example.ts';
import { asFlaw, asStyle, issueIf, type ContentIssue, type Located } from '../issue.ts';
import { isWithin, rangeText, wordsOfAnswer } from './amounts.ts';
import { uncitedNumber } from './citation-rules.ts';
import type { Rule } from './lint-index.ts';
import { unresolvedIn } from './check-reference.ts';

/**
 * A worked example answers the questions in order, at about the length that a learner would write. It may skip some, so
 * that adding a question doesn't mean extending every example.
 */
export const examplesAreSound: Rule = ({ workedExamples }, { questions }) =>
  workedExamples.flatMap((example) => {
    const { system, answers } = example.value;
    const answered = answers.map(({ question }) => question);
    return [
      ...unresolvedIn(example, 'answers[].question', answered, questions, 'question'),
      ...asFlaw(orderIssues(example, [...questions], answered)),
      ...answers.flatMap(({ text }, index) => {
        const words = countWords(text);
        const isLengthWrong = !isWithin(words, wordsOfAnswer);
        return asStyle(
          issueIf(isLengthWrong, example, `answers[${index}].text`, `${words} words; ${rangeText(wordsOfAnswer)}`),
        );
      }),
      ...uncitedNumber(example, 'system', system),
      ...answers.flatMap(({ text }, index) => uncitedNumber(example, `answers[${index}].text`, text)),
    ];
  });

function orderIssues(
  example: Located<WorkedExample>,
  asked: readonly string[],
  answered: readonly string[],
): readonly ContentIssue[] {
  const written = answered.filter((id) => asked.includes(id)).join(', ');
  const wanted = asked.filter((id) => answered.includes(id)).join(', ');
  return issueIf(written !== wanted, example, 'answers', `answer each question once, in this order: ${wanted}`);
}
