import { countWords } from '#content/text/markup.ts';
import type { WorkedExample } from '#content/reference/worked-example.ts';
import { markAsFlaw, markAsStyle, issueIf, type ContentIssue, type Located } from '../issue.ts';
import { isInAmountRange, formatAmountRange, EXAMPLE_ANSWER_WORD_RANGE } from './amounts.ts';
import { checkUncitedNumber } from './citation-rules.ts';
import type { LintRule } from './lint-index.ts';
import { checkReferenceList } from './check-reference.ts';

/**
 * A worked example answers the questions in order, at about the length that a learner would write. It may skip some, so
 * that adding a question doesn't mean extending every example.
 */
export const checkWorkedExamples: LintRule = ({ workedExamples }, { questions }) =>
  workedExamples.flatMap((example) => {
    const { system, answers } = example.value;
    const answered = answers.map(({ question }) => question);
    return [
      ...checkReferenceList(example, 'answers[].question', answered, questions, 'question'),
      ...markAsFlaw(orderIssues(example, [...questions], answered)),
      ...answers.flatMap(({ text }, index) => {
        const words = countWords(text);
        const isLengthWrong = !isInAmountRange(words, EXAMPLE_ANSWER_WORD_RANGE);
        return markAsStyle(
          issueIf(
            isLengthWrong,
            example,
            `answers[${index}].text`,
            `${words} words; ${formatAmountRange(EXAMPLE_ANSWER_WORD_RANGE)}`,
          ),
        );
      }),
      ...checkUncitedNumber(example, 'system', system),
      ...answers.flatMap(({ text }, index) => checkUncitedNumber(example, `answers[${index}].text`, text)),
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
