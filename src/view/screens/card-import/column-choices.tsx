import { useState } from 'preact/hooks';
import { formatList } from '#base/format-list.ts';
import { ALL_OTHER_COLUMNS, type ColumnMapping } from '#study/card-files/columns.ts';
import { parseField } from '#study/card-files/html-text.ts';
import { MAX_IMPORT_COLUMNS } from '#study/card-files/limits.ts';
import { isCustomSeparator } from '#study/card-files/separator.ts';
import type { TableGuesses } from '#device/services/cards/source-preview.ts';
import forms from '#view/features/cards/card-forms.module.css';
import { SelectField } from '#view/features/cards/select-field.tsx';
import type { ImportModel } from './import-model.ts';
import { truncateWithEllipsis } from './import-messages.ts';
import type { ImportChoices } from './load-preview.ts';
import { SeparatorFields } from './separator-choices.tsx';

const roles = [
  ['question', 'Question'],
  ['answer', 'Answer'],
  ['remark', 'Below the answer'],
  ['tags', 'Tags'],
] as const;

/** Lets the learner correct each of our guesses about a table. */
export function ColumnChoices({ model, guesses }: { readonly model: ImportModel; readonly guesses: TableGuesses }) {
  const { table, samples, columns } = guesses;
  const chosen = { ...table, ...model.choices.value };
  const [wantedType, setType] = useState('');
  const types = [...samples.keys()].slice(0, 100);
  const type = samples.has(wantedType) ? wantedType : (types[0] ?? '');
  const current = model.choices.value.columns?.get(type) ?? columns.get(type);
  const choose = (change: ImportChoices) => void model.choose(change);
  const options = table.names.map((name, column) => {
    const example = samples.get(type)?.find(({ cells }) => cells[column]?.trim())?.cells[column] ?? '';
    const words = name || parseField(example.slice(0, 2000), table.isHtml).text;
    return [String(column), truncateWithEllipsis(`${column + 1}: ${words || 'no text'}`, 40)] as const;
  });
  const assign = (before: ColumnMapping, role: keyof ColumnMapping, column: number) => {
    // A column has one role, so the role that had it takes the other's. That also swaps question and answer.
    const other = roles.find(([each]) => column >= 0 && before[each] === column)?.[0];
    const after = { ...before, ...(other && { [other]: Math.max(-1, before[role]) }), [role]: column };
    choose({ columns: new Map(model.choices.value.columns).set(type, after) });
  };
  return (
    <>
      {types.length > 1 && (
        <SelectField
          label="For the note type"
          value={type}
          options={types.map((each) => [each, each])}
          onChange={setType}
        />
      )}
      {current &&
        roles.map(([role, label]) => (
          <SelectField
            key={role}
            label={label}
            value={String(current[role])}
            options={[
              ...options,
              ...(role === 'remark' ? [[String(ALL_OTHER_COLUMNS), 'All other columns'] as const] : []),
              ['-1', 'None'],
            ]}
            onChange={(column) => assign(current, role, Number(column))}
          />
        ))}
      {table.separators.length > 0 && <SeparatorFields model={model} table={table} />}
      {!table.ambiguousFirstRow && !table.hasKeys && (
        <LabelledCheckbox
          label="First row contains column names"
          isChecked={chosen.hasNames}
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

interface TickProps {
  readonly label: string;
  readonly isChecked: boolean;
  readonly onChange: (isOn: boolean) => void;
}

export function LabelledCheckbox({ label, isChecked, onChange }: TickProps) {
  return (
    <label class={forms.tick}>
      <input type="checkbox" checked={isChecked} onChange={(event) => onChange(event.currentTarget.checked)} />
      {label}
    </label>
  );
}

/** Says how the table was split and where its names came from, and names the columns whose text is on no card. */
export function describeTableGuesses({ table, columns, unused }: TableGuesses): string {
  const quoted = (name: string): string => `“${truncateWithEllipsis(name, 30)}”`;
  const names = unused.map((column) => (table.names[column] ? quoted(table.names[column]) : `${column + 1}`));
  const { question = -1, answer = -1, remark = -1 } = columns.get('') ?? {};
  const [questionKey, answerKey, remarkKey] = [question, answer, remark].map((column) => table.names[column]);
  const sentences = [
    isCustomSeparator(table.separator) && `Each line is split at ${quoted(table.separator.trim())}.`,
    table.hasKeys &&
      questionKey &&
      answerKey &&
      `Questions come from ${quoted(questionKey)} and answers from ${quoted(answerKey)}.`,
    table.hasKeys && remarkKey && `${quoted(remarkKey)} goes below the answer.`,
    table.hasNames &&
      !table.hasKeys &&
      !table.ambiguousFirstRow &&
      'The first row of the table contains the column names.',
    names.length === 1 && `Column ${names[0]} isn’t imported.`,
    names.length > 1 && `Columns ${formatList(names)} aren’t imported.`,
    table.hasMoreColumns && `Only the first ${MAX_IMPORT_COLUMNS} columns are read.`,
  ];
  return sentences.filter(Boolean).join(' ');
}
