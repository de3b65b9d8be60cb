/** Asks about the columns that we can't read without guessing. No answer is preselected, and the import waits for them. */
import type { VNode } from 'preact';
import { type ColumnQuestion, getQuestionId } from '#optional/card-files/rules/table/column-question.ts';
import type { AnswerKeyNotation } from '#optional/card-files/rules/quiz/key-readings.ts';
import type { TableGuesses } from '#optional/card-files/rules/table/table-reading.ts';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import type { ImportModel } from './import-model.ts';
import { truncateWithEllipsis } from './import-messages.ts';

interface ColumnQuestionsProps {
  readonly model: ImportModel;
  readonly tables: readonly TableGuesses[];
}

export function ColumnQuestions({ model, tables }: ColumnQuestionsProps): VNode {
  const { columnAnswers } = model.choices.value;
  const questionsById = new Map(
    tables.flatMap(({ questions }) => questions).map((question) => [getQuestionId(question), question]),
  );
  return (
    <>
      {Array.from(questionsById, ([id, question]) => {
        const [legend, textsByAnswer] = describeQuestion(question);
        return (
          <OptionList
            key={id}
            legend={legend}
            options={textsByAnswer.map(([answer, text]) => ({ id: answer, text }))}
            chosen={columnAnswers?.get(id) ?? null}
            onChoose={(answer) => void model.choose({ columnAnswers: new Map(columnAnswers).set(id, answer) })}
          />
        );
      })}
    </>
  );
}

const quote = (text: string): string => `“${truncateWithEllipsis(text, 40)}”`;

export const describeQuestionColumn = ({ column }: ColumnQuestion): string =>
  `column ${/^\d+$/.test(column) ? column : quote(column)}`;

const notationTexts: Readonly<Record<Exclude<AnswerKeyNotation, 'label'>, string>> = {
  fromZero: 'An option, counting from 0',
  fromOne: 'An option, counting from 1 or A',
  text: 'The answer itself',
  flags: 'A yes or no for each option, in order',
};

type Answer = readonly [answer: string, text: string];

function describeQuestion(question: ColumnQuestion): readonly [legend: string, answers: readonly Answer[]] {
  const { kind, values } = question;
  const column = describeQuestionColumn(question);
  const example = quote(question.example);
  const yesOrNo = (yesText: string, noText: string): readonly Answer[] => [
    ['yes', yesText],
    ['no', noText],
  ];
  switch (kind) {
    case 'mark':
      return [
        `Which value in ${column} marks a correct option?`,
        [...values.map((mark): Answer => [mark, quote(mark)]), ['', 'None of these, so skip those questions']],
      ];
    case 'notation':
      return [
        `What does ${example} mean in ${column}?`,
        Object.entries(notationTexts).filter(([notation]) => values.includes(notation)),
      ];
    case 'answerText':
      return [
        `In ${column}, ${example} matches none of its question’s options. Is it the answer itself?`,
        yesOrNo('Yes, import such answers as they’re written', 'No, skip those questions'),
      ];
    case 'moreAnswers':
      return [
        `Does ${column} name more correct options, such as ${example}?`,
        yesOrNo('Yes, add them to the answers', 'No, leave it out'),
      ];
    case 'extraCells':
      return [
        `Some rows reach into ${column}, which has no name. Is ${example} all one answer?`,
        yesOrNo('Yes, it’s all part of the answer', 'No, that’s a separate column'),
      ];
  }
}
