import { countWords } from '#content/text/markup.ts';
import type { WorkedExample } from '#content/reference/worked-example.ts';
import { markAsFlaw, markAsStyle, issueIf, type ContentIssue, type Located } from '../issue.ts';
import { isInAmountRange, formatAmountRange, EXAMPLE_ANSWER_WORD_RANGE } from './amounts.ts';
import { checkUncitedNumber } from './citation-rules.ts';
import type { LintRule } from './lint-index.ts';
import { checkReferenceList } from './check-reference.ts';

/**
 * A worked example answers the questions in `questions.json` for one system. Checks that its answers are in order, and
 * about as long as a learner's would be. It can skip questions, so that adding one doesn't mean extending every
 * example.
 */
export const checkWorkedExamples: LintRule = ({ workedExamples }, { questions }) =>
  workedExamples.flatMap((example) => {
    const { system, answers } = example.value;
    const answeredIds = answers.map(({ question }) => question);
    return [
      ...checkReferenceList(example, 'answers[].question', answeredIds, questions, 'question'),
      ...markAsFlaw(checkAnswerOrder(example, [...questions], answeredIds)),
      ...answers.flatMap(({ text }, index) => {
        const wordCount = countWords(text);
        const isLengthWrong = !isInAmountRange(wordCount, EXAMPLE_ANSWER_WORD_RANGE);
        return markAsStyle(
          issueIf(
            isLengthWrong,
            example,
            `answers[${index}].text`,
            `${wordCount} words; ${formatAmountRange(EXAMPLE_ANSWER_WORD_RANGE)}`,
          ),
        );
      }),
      ...checkUncitedNumber(example, 'system', system),
      ...answers.flatMap(({ text }, index) => checkUncitedNumber(example, `answers[${index}].text`, text)),
    ];
  });

function checkAnswerOrder(
  example: Located<WorkedExample>,
  questionIds: readonly string[],
  answeredIds: readonly string[],
): readonly ContentIssue[] {
  const actualOrder = answeredIds.filter((id) => questionIds.includes(id)).join(', ');
  const expectedOrder = questionIds.filter((id) => answeredIds.includes(id)).join(', ');
  return issueIf(
    actualOrder !== expectedOrder,
    example,
    'answers',
    `answer each question once, in this order: ${expectedOrder}`,
  );
}
