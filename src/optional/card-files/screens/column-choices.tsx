import { useState } from 'preact/hooks';
import { formatList } from '#base/format-list.ts';
import { ALL_OTHER_COLUMNS, type ColumnMapping } from '#optional/card-files/rules/table/columns.ts';
import { parseField } from '#optional/card-files/rules/html/html-text.ts';
import { MAX_IMPORT_COLUMNS } from '#optional/card-files/rules/limits.ts';
import { isCustomSeparator } from '#optional/card-files/rules/table/separator.ts';
import type { SourceChoices } from '#optional/card-files/services/source-preview.ts';
import type { TableGuesses } from '#optional/card-files/worker/import/text-cards.ts';
import styles from '#view/features/card-editor/card-forms.module.css';
import { SelectField } from '#view/ui/fields/select-field.tsx';
import type { ImportModel } from './import-model.ts';
import { truncateWithEllipsis } from './import-messages.ts';
import { SeparatorFields } from './separator-choices.tsx';

/** The roles that a column can have, each with its label. */
const columnRoles = [
  ['question', 'Question'],
  ['answer', 'Answer'],
  ['remark', 'Below the answer'],
  ['tags', 'Tags'],
] as const;

/**
 * Lets the learner correct our guesses about a table: each column's role, the separator, the header row and HTML. If
 * we're unsure about either of the last two, `ParsingChoices` asks about it instead.
 */
export function ColumnChoices({ model, guesses }: { readonly model: ImportModel; readonly guesses: TableGuesses }) {
  const { table, samples, columns: columnsByNoteType } = guesses;
  const tableWithChoices = { ...table, ...model.choices.value };
  // An Anki text export can mix several note types. Each has its own column mapping, and one is edited at a time.
  const [selectedNoteType, setSelectedNoteType] = useState('');
  const noteTypes = [...samples.keys()].slice(0, 100);
  const noteType = samples.has(selectedNoteType) ? selectedNoteType : (noteTypes[0] ?? '');
  const mapping = model.choices.value.columns?.get(noteType) ?? columnsByNoteType.get(noteType);
  const choose = (change: SourceChoices) => void model.choose(change);
  // Each option is labelled with its column's name or, failing that, its first non-blank sample cell.
  const columnOptions = table.names.map((name, column) => {
    const example = samples.get(noteType)?.find(({ cells }) => cells[column]?.trim())?.cells[column] ?? '';
    const label = name || parseField(example.slice(0, 2000), table.isHtml).text;
    return [String(column), truncateWithEllipsis(`${column + 1}: ${label || 'no text'}`, 40)] as const;
  });
  const assignRole = (oldMapping: ColumnMapping, role: keyof ColumnMapping, column: number) => {
    // A column can only have one role, so if another role is using it, the two roles swap columns. That's also how the
    // learner swaps question and answer. -1 means no column. `ALL_OTHER_COLUMNS` (-2) is only valid for `remark`, so a
    // displaced role gets -1 instead.
    const displacedRole = columnRoles.find(
      ([candidateRole]) => column >= 0 && oldMapping[candidateRole] === column,
    )?.[0];
    const newMapping = {
      ...oldMapping,
      ...(displacedRole && { [displacedRole]: Math.max(-1, oldMapping[role]) }),
      [role]: column,
    };
    choose({ columns: new Map(model.choices.value.columns).set(noteType, newMapping) });
  };
  return (
    <>
      {noteTypes.length > 1 && (
        <SelectField
          label="For the note type"
          value={noteType}
          options={noteTypes.map((name) => [name, name])}
          onChange={setSelectedNoteType}
        />
      )}
      {mapping &&
        columnRoles.map(([role, label]) => (
          <SelectField
            key={role}
            label={label}
            value={String(mapping[role])}
            options={[
              ...columnOptions,
              ...(role === 'remark' ? [[String(ALL_OTHER_COLUMNS), 'All other columns'] as const] : []),
              ['-1', 'None'],
            ]}
            onChange={(column) => assignRole(mapping, role, Number(column))}
          />
        ))}
      {table.separators.length > 0 && <SeparatorFields model={model} table={table} />}
      {!table.ambiguousFirstRow && !table.hasKeys && (
        <LabelledCheckbox
          label="First row contains column names"
          isChecked={tableWithChoices.hasNames}
          onChange={(hasNames) => choose({ hasNames })}
        />
      )}
      {!table.isHtmlGuessed && <HtmlChoice model={model} table={table} />}
    </>
  );
}

export function HtmlChoice({ model, table }: { readonly model: ImportModel; readonly table: TableGuesses['table'] }) {
  return (
    <LabelledCheckbox
      label="Cells contain HTML"
      isChecked={model.choices.value.isHtml ?? table.isHtml}
      onChange={(isHtml) => void model.choose({ isHtml })}
    />
  );
}

interface LabelledCheckboxProps {
  readonly label: string;
  readonly isChecked: boolean;
  readonly onChange: (isChecked: boolean) => void;
}

export function LabelledCheckbox({ label, isChecked, onChange }: LabelledCheckboxProps) {
  return (
    <label class={styles.tick}>
      <input type="checkbox" checked={isChecked} onChange={(event) => onChange(event.currentTarget.checked)} />
      {label}
    </label>
  );
}

const quote = (name: string): string => `“${truncateWithEllipsis(name, 30)}”`;

/** Returns the column's name in quotation marks, or its number if it has no name. */
export const describeColumn = ({ names }: TableGuesses['table'], column: number): string =>
  names[column] ? quote(names[column]) : `${column + 1}`;

const MAX_LISTED_COLUMNS = 8;

/** Describes how the table was split, where its column names came from, and which columns aren't imported. */
export function describeTableGuesses({
  table,
  columns: columnsByNoteType,
  unused: unusedColumns,
}: TableGuesses): string {
  const allUnusedNames = unusedColumns.map((column) => describeColumn(table, column));
  const unusedNames =
    allUnusedNames.length > MAX_LISTED_COLUMNS
      ? [...allUnusedNames.slice(0, MAX_LISTED_COLUMNS - 1), `${allUnusedNames.length - MAX_LISTED_COLUMNS + 1} more`]
      : allUnusedNames;
  // The key '' is for rows without a note type. `table.hasKeys` means that the column names are JSON keys.
  const { question = -1, answer = -1, remark = -1, tags = -1 } = columnsByNoteType.get('') ?? {};
  const [questionKey, answerKey, remarkKey] = [question, answer, remark].map((column) => table.names[column]);
  const sentences = [
    isCustomSeparator(table.separator) && `Each line is split at ${quote(table.separator.trim())}.`,
    table.hasKeys &&
      questionKey &&
      answerKey &&
      `Questions come from ${quote(questionKey)} and answers from ${quote(answerKey)}.`,
    table.hasKeys && remarkKey && `${quote(remarkKey)} goes below the answer.`,
    table.hasNames &&
      !table.hasKeys &&
      !table.ambiguousFirstRow &&
      'The first row of the table contains the column names.',
    table.names[tags] === '' && `Column ${tags + 1} becomes tags.`,
    unusedNames.length === 1 && `Column ${unusedNames[0]} isn’t imported.`,
    unusedNames.length > 1 && `Columns ${formatList(unusedNames)} aren’t imported.`,
    table.hasMoreColumns && `Only the first ${MAX_IMPORT_COLUMNS} columns are read.`,
  ];
  return sentences.filter(Boolean).join(' ');
}
