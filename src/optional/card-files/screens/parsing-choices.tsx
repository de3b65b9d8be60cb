/**
 * Questions about how to parse a file, which only the learner can answer for certain. Each one only appears if it
 * applies to the file, and starts with our guess selected if we have one.
 */
import { formatList } from '#base/format-list.ts';
import { formatCount } from '#base/plural.ts';
import type { StyleGuess } from '#optional/card-files/rules/markdown/markdown-cards.ts';
import { type MarkdownStyle, markdownStyles } from '#optional/card-files/rules/markdown/card-styles.ts';

import { OptionList } from '#view/ui/answers/option-list.tsx';
import { SelectField } from '#view/ui/fields/select-field.tsx';
import type { CardsPreview } from '#optional/card-files/worker/import/cards-preview.ts';
import { ColumnQuestions } from './column-questions.tsx';
import type { ImportModel } from './import-model.ts';
import { truncateWithEllipsis } from './import-messages.ts';
import { LabelledCheckbox } from './labelled-checkbox.tsx';
import { describeColumn, ReadingGuesses } from './reading-guesses.tsx';
import { SeparatorChoice, type TableChoiceProps } from './separator-choices.tsx';

const styleLabels: Readonly<Record<MarkdownStyle, string>> = {
  headings: 'Headings',
  lines: 'Lines or list items',
  labels: 'Labels such as Q: and A:',
  obsidian: 'Obsidian’s ::, ? and ==',
  tagged: 'Lines with #card',
  tables: 'Table rows',
  folds: 'Collapsible answers',
  pairs: 'Lines with =',
  slides: 'Slides',
  paragraphs: 'First lines of paragraphs',
};

interface PreviewProps {
  readonly model: ImportModel;
  readonly preview: CardsPreview;
}

export function ParsingChoices({ model, preview }: PreviewProps) {
  const { styles: styleGuess, tables = [], unanswered: unansweredCount } = preview;
  return (
    <>
      {styleGuess && <StyleChoice model={model} styleGuess={styleGuess} />}
      <AmbiguousLinesChoice model={model} preview={preview} />
      {tables.map(({ table }, index) => (
        <QuizChoice key={index} model={model} table={table} />
      ))}
      <ColumnQuestions model={model} tables={tables} />
      {tables[0] && <SeparatorChoice model={model} table={tables[0].table} />}
      <ReadingGuesses model={model} tables={tables} />
      {unansweredCount > 0 && (
        <LabelledCheckbox
          label={`Import ${formatCount(unansweredCount, 'card')} without an answer (suspended)`}
          isChecked={model.choices.value.includesUnanswered === true}
          onChange={(includesUnanswered) => void model.choose({ includesUnanswered })}
        />
      )}
    </>
  );
}

/**
 * Asks which style of cards the Markdown uses. We guess a style for each file, so there may be none, one or several.
 */
function StyleChoice({ model, styleGuess }: { readonly model: ImportModel; readonly styleGuess: StyleGuess }) {
  const { guessed: guessedStyles, counts: cardCounts, doubtfulLabels } = styleGuess;
  const onlyStyle = guessedStyles.length === 1 ? guessedStyles[0] : undefined;
  const noStyleLabel = guessedStyles.length === 0 ? 'None, as in a document' : 'A different one in each file';
  return (
    <>
      {guessedStyles.length === 0 && !model.choices.value.style && (
        <p>This reads like a document. If it does contain cards, choose their style.</p>
      )}
      {doubtfulLabels && !model.choices.value.style && (
        <p>
          Do {formatList(doubtfulLabels.map((label) => `“${label}”`))} label the questions and answers? If so, choose
          the style “{styleLabels.labels}”.
        </p>
      )}
      <SelectField
        label="Card style"
        value={model.choices.value.style ?? onlyStyle ?? ''}
        options={[
          ...(onlyStyle ? [] : [['', noStyleLabel] as const]),
          ...Array.from(
            cardCounts,
            ([style, count]) => [style, `${styleLabels[style]} (${formatCount(count, 'card')})`] as const,
          ),
        ]}
        onChange={(value) => void model.choose({ style: markdownStyles.find((style) => style === value) })}
      />
    </>
  );
}

/**
 * Asks how to read Markdown lines that could either start a card or continue an answer. It stays on screen once the
 * learner has chosen, even if no such warnings remain.
 */
function AmbiguousLinesChoice({ model, preview: { remarks: warnings } }: PreviewProps) {
  const ambiguousLines = warnings.filter(({ kind }) => kind === 'readAsQuestion' || kind === 'readAsAnswer');
  const { doubtfulLines: ambiguousLinesChoice } = model.choices.value;
  if (ambiguousLines.length === 0 && ambiguousLinesChoice === undefined) return null;
  const example = `“${truncateWithEllipsis(ambiguousLines[0]?.row.cells[0] ?? '', 60)}”`;
  const linesText =
    ambiguousLines.length === 1 ? example : `${formatCount(ambiguousLines.length, 'line')}, such as ${example},`;
  return (
    <OptionList
      legend={`${ambiguousLines.length > 0 ? `${linesText} could start a card or continue an answer. ` : ''}How should lines like this be read?`}
      options={[
        { id: '', text: 'As listed under “Worth checking”' },
        { id: 'questions', text: 'Always as a question' },
        { id: 'answers', text: 'Always as part of an answer' },
      ]}
      chosen={ambiguousLinesChoice ?? ''}
      onChoose={(id) => void model.choose({ doubtfulLines: id === 'questions' || id === 'answers' ? id : undefined })}
    />
  );
}

/** Asks about a table that has the structure of a quiz. Unless we're certain, the learner has to answer to go on. */
function QuizChoice({ model, table }: TableChoiceProps) {
  if (!table.quizLayout) return null;
  const { keys, isCertain } = table.quizLayout;
  const { isQuizByTable } = model.choices.value;
  const isQuiz = isQuizByTable?.get(table.id) ?? (isCertain || undefined);
  const keyNames = formatList(keys.map((key) => describeColumn(table, key)));
  const keySubject = keys.length > 1 ? `columns ${keyNames} say` : `column ${keyNames} says`;
  const keyText = keys.length === 0 ? '' : `, and ${keySubject} which option is correct`;
  return (
    <OptionList
      legend={`Are ${table.id ? `the rows under “${truncateWithEllipsis(table.id, 60)}”` : 'these'} multiple-choice questions?`}
      options={[
        { id: 'true', text: `Yes${keyText}` },
        { id: 'false', text: 'No, they’re ordinary cards' },
      ]}
      chosen={isQuiz === undefined ? null : String(isQuiz)}
      // Any columns that the learner has chosen were meant for the other reading.
      onChoose={(id) =>
        void model.choose({ isQuizByTable: new Map(isQuizByTable).set(table.id, id === 'true'), columns: new Map() })
      }
    />
  );
}
