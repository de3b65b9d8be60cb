/** Says what was guessed about how to read a file's tables, with a checkbox that undoes each guess. */
import type { VNode } from 'preact';
import { formatList } from '#base/format-list.ts';
import { MAX_IMPORT_COLUMNS } from '#optional/card-files/rules/limits.ts';
import { dropBlankCells } from '#optional/card-files/rules/table/source-rows.ts';
import type { TableGuesses } from '#optional/card-files/rules/table/table-reading.ts';
import type { SourceChoices } from '#optional/card-files/services/source-preview.ts';
import type { ImportModel } from './import-model.ts';
import { truncateWithEllipsis } from './import-messages.ts';
import styles from './import-screen.module.css';
import { LabelledCheckbox } from './labelled-checkbox.tsx';
import { formatSeparator, type TableChoiceProps } from './separator-choices.tsx';

const swapReasons = {
  questions: 'Only the second column has question marks.',
  deck: 'These cards are the other way round in a deck that you have.',
};

interface ReadingGuessesProps {
  readonly model: ImportModel;
  readonly tables: readonly TableGuesses[];
}

export function ReadingGuesses({ model, tables }: ReadingGuessesProps): VNode | null {
  const choices = model.choices.value;
  const [guesses] = tables;
  if (!guesses) return null;
  const { table } = guesses;
  const swapReason = tables.find((other) => other.swapReason)?.swapReason;
  const tagsColumn = guesses.columns.get('')?.tags ?? -1;
  const choose = (change: SourceChoices): void => void model.choose(change);
  return (
    <div class={`stack tight ${styles.guesses}`}>
      {tables.some(({ hasOptions }) => hasOptions) && (
        <LabelledCheckbox
          label="Show each question’s options"
          detail={choices.hidesOptions ? 'Some questions may make no sense without them.' : ''}
          isChecked={!choices.hidesOptions}
          onChange={(isShown) => choose({ hidesOptions: !isShown })}
        />
      )}
      {(swapReason || choices.keepsSides !== undefined) && (
        <LabelledCheckbox
          label="Swap questions and answers"
          detail={swapReason ? swapReasons[swapReason] : ''}
          isChecked={!choices.keepsSides}
          onChange={(isSwapped) => choose({ keepsSides: !isSwapped, columns: new Map() })}
        />
      )}
      {!table.hasKeys && !table.headers.isAnki && <HeaderRowChoice model={model} table={table} />}
      {(choices.ignoresTags !== undefined || (table.names[tagsColumn] === '' && !table.headers.isAnki)) && (
        <LabelledCheckbox
          label="Last column contains tags"
          isChecked={!choices.ignoresTags}
          onChange={(hasTags) => choose({ ignoresTags: !hasTags, columns: new Map() })}
        />
      )}
      {table.isHtmlGuessed && <HtmlChoice model={model} table={table} />}
      {table.isMarkdownGuessed && <MarkdownChoice model={model} table={table} />}
    </div>
  );
}

export function HeaderRowChoice({ model, table }: TableChoiceProps): VNode {
  return (
    <LabelledCheckbox
      label="First row contains column names"
      detail={truncateWithEllipsis(dropBlankCells(table.firstRow).join(' · '), 60)}
      isChecked={model.choices.value.hasNames ?? table.hasNames}
      onChange={(hasNames) => void model.choose({ hasNames })}
    />
  );
}

export function HtmlChoice({ model, table }: TableChoiceProps): VNode {
  return (
    <LabelledCheckbox
      label="Cells contain HTML"
      isChecked={model.choices.value.isHtml ?? table.isHtml}
      onChange={(isHtml) => void model.choose({ isHtml })}
    />
  );
}

export function MarkdownChoice({ model, table }: TableChoiceProps): VNode {
  return (
    <LabelledCheckbox
      label="Cells contain Markdown"
      isChecked={model.choices.value.hasMarkdownCells ?? table.hasMarkdownCells}
      onChange={(hasMarkdownCells) => void model.choose({ hasMarkdownCells })}
    />
  );
}

/** Returns the column's name in quotation marks, or its number if it has no name. */
export const describeColumn = ({ names }: TableGuesses['table'], column: number): string =>
  names[column] ? `“${truncateWithEllipsis(names[column], 30)}”` : `${column + 1}`;

const MAX_LISTED_COLUMNS = 8;

/** Describes how the table was split, and which of its columns are imported. */
export function describeTableGuesses({ table, columns, unused }: TableGuesses): string {
  // A table in Markdown notes, which has an ID, puts its unused columns below the answer.
  const unusedNames = [table.numberColumn, ...(table.id ? [] : unused)]
    .filter((column) => column >= 0 && !Object.values(columns.get('') ?? {}).includes(column))
    .map((column) => describeColumn(table, column));
  if (unusedNames.length > MAX_LISTED_COLUMNS) {
    unusedNames.splice(MAX_LISTED_COLUMNS - 1, Infinity, `${unusedNames.length - MAX_LISTED_COLUMNS + 1} more`);
  }
  // The key '' is for rows without a note type.
  const { question = -1, answer = -1, remark = -1 } = columns.get('') ?? {};
  const describe = (column: number): string =>
    `${table.names[column] ? '' : 'column '}${describeColumn(table, column)}`;
  const isDeclared = table.headers.isAnki || table.isMarkdown;
  const sentences = [
    table.separator && !isDeclared && `Each line is split at the ${formatSeparator(table.separator)}.`,
    (table.hasKeys || table.names.length > 2) &&
      Math.min(question, answer) >= 0 &&
      `Questions come from ${describe(question)} and answers from ${describe(answer)}.`,
    table.names[remark] && `${describe(remark)} goes below the answer.`,
    unusedNames.length === 1 && `Column ${unusedNames[0]} isn’t imported.`,
    unusedNames.length > 1 && `Columns ${formatList(unusedNames)} aren’t imported.`,
    table.hasMoreColumns && `Only the first ${MAX_IMPORT_COLUMNS} columns are read.`,
  ];
  return sentences.filter(Boolean).join(' ');
}
