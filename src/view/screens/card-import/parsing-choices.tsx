/** The questions about a file that only the learner can answer for certain. Our guess is chosen until they do. */
import { formatCount } from '#base/plural.ts';
import type { StyleGuess } from '#study/card-files/markdown/markdown-cards.ts';
import { type MarkdownStyle, markdownStyles } from '#study/card-files/markdown/card-styles.ts';
import { dropBlankCells } from '#study/card-files/source-rows.ts';
import type { TableGuesses } from '#device/services/cards/source-preview.ts';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import { SelectField } from '#view/features/cards/select-field.tsx';
import { HtmlChoice, LabelledCheckbox } from './column-choices.tsx';
import type { ImportModel } from './import-model.ts';
import { truncateWithEllipsis } from './import-messages.ts';
import type { ImportPreviewData } from './load-preview.ts';
import { SeparatorChoice } from './separator-choices.tsx';

const styleNames: Readonly<Record<MarkdownStyle, string>> = {
  headings: 'Headings',
  lines: 'Lines or list items',
  labels: 'Q: and A:',
  obsidian: 'Obsidian’s ::, ? and ==',
  tagged: 'Lines with #card',
  tables: 'Table rows',
  folds: 'Collapsible answers',
  pairs: 'Lines with =',
  slides: 'Slides',
  paragraphs: 'First lines of paragraphs',
};

export function ParsingChoices({
  model,
  preview,
}: {
  readonly model: ImportModel;
  readonly preview: ImportPreviewData;
}) {
  const { styles, guesses, unanswered } = preview;
  return (
    <>
      {styles && <StyleChoice model={model} styles={styles} />}
      <DoubtfulLinesChoice model={model} remarks={preview.remarks} />
      <NotationChoice model={model} remarks={preview.remarks} />
      {guesses && <SeparatorChoice model={model} table={guesses.table} />}
      {guesses && <FirstRowChoice model={model} table={guesses.table} />}
      {guesses?.table.isHtmlGuessed && <HtmlChoice model={model} table={guesses.table} />}
      {unanswered > 0 && (
        <LabelledCheckbox
          label={`Import ${formatCount(unanswered, 'card')} without an answer (suspended)`}
          isChecked={model.choices.value.includesUnanswered === true}
          onChange={(takesUnanswered) => void model.choose({ includesUnanswered: takesUnanswered })}
        />
      )}
    </>
  );
}

function StyleChoice({ model, styles }: { readonly model: ImportModel; readonly styles: StyleGuess }) {
  const { guessed, counts } = styles;
  const only = guessed.length === 1 ? guessed[0] : undefined;
  const without = guessed.length === 0 ? 'None, as in a document' : 'A different one in each file';
  return (
    <>
      {guessed.length === 0 && !model.choices.value.style && (
        <p>This reads like a document. If it does contain cards, choose their style.</p>
      )}
      <SelectField
        label="Card style"
        value={model.choices.value.style ?? only ?? ''}
        options={[
          ...(only ? [] : [['', without] as const]),
          ...Array.from(
            counts,
            ([style, count]) => [style, `${styleNames[style]} (${formatCount(count, 'card')})`] as const,
          ),
        ]}
        onChange={(value) => void model.choose({ style: markdownStyles.find((style) => style === value) })}
      />
    </>
  );
}

function DoubtfulLinesChoice({
  model,
  remarks,
}: {
  readonly model: ImportModel;
  readonly remarks: ImportPreviewData['remarks'];
}) {
  const doubtful = remarks.filter(({ kind }) => kind === 'readAsQuestion' || kind === 'readAsAnswer');
  const { doubtfulLines } = model.choices.value;
  if (doubtful.length === 0 && doubtfulLines === undefined) return null;
  const example = `“${truncateWithEllipsis(doubtful[0]?.row.cells[0] ?? '', 60)}”`;
  const lines = doubtful.length === 1 ? example : `${formatCount(doubtful.length, 'line')}, such as ${example},`;
  return (
    <OptionList
      legend={`${doubtful.length > 0 ? `${lines} could start a card or continue an answer. ` : ''}How should lines like this be read?`}
      options={[
        { id: '', text: 'As listed under “Worth checking”' },
        { id: 'questions', text: 'Always as a question' },
        { id: 'answers', text: 'Always as part of an answer' },
      ]}
      chosen={doubtfulLines ?? ''}
      onChoose={(id) => void model.choose({ doubtfulLines: id === 'questions' || id === 'answers' ? id : undefined })}
    />
  );
}

const notations = [
  { id: 'fromZero', text: 'An option, counting from 0' },
  { id: 'fromOne', text: 'An option, counting from 1 or A' },
  { id: 'text', text: 'The answer itself' },
] as const;

function NotationChoice({
  model,
  remarks,
}: {
  readonly model: ImportModel;
  readonly remarks: ImportPreviewData['remarks'];
}) {
  const { notation } = model.choices.value;
  if (notation === undefined && !remarks.some(({ kind }) => kind === 'ambiguousOption')) return null;
  return (
    <OptionList
      legend="What does an answer such as “1” mean in this file?"
      options={[{ id: '', text: 'Not sure, so show each possibility' }, ...notations]}
      chosen={notation ?? ''}
      onChoose={(chosen) => void model.choose({ notation: notations.find(({ id }) => id === chosen)?.id })}
    />
  );
}

function FirstRowChoice({ model, table }: { readonly model: ImportModel; readonly table: TableGuesses['table'] }) {
  if (!table.ambiguousFirstRow) return null;
  return (
    <OptionList
      legend={`What is the first row, “${truncateWithEllipsis(dropBlankCells(table.ambiguousFirstRow).join(', '), 60)}”?`}
      options={[
        { id: 'names', text: 'Column names' },
        { id: 'card', text: 'A card' },
      ]}
      chosen={(model.choices.value.hasNames ?? table.hasNames) ? 'names' : 'card'}
      onChoose={(id) => void model.choose({ hasNames: id === 'names' })}
    />
  );
}
