import { useState } from 'preact/hooks';
import { ALL_OTHER_COLUMNS, type ColumnMapping } from '#optional/card-files/rules/table/columns.ts';
import { parseField } from '#optional/card-files/rules/html/html-text.ts';
import type { TableGuesses } from '#optional/card-files/rules/table/table-reading.ts';
import { SelectField } from '#view/ui/fields/select-field.tsx';
import type { ImportModel } from './import-model.ts';
import { truncateWithEllipsis } from './import-messages.ts';
import { HeaderRowChoice, HtmlChoice, MarkdownChoice } from './reading-guesses.tsx';
import { SeparatorFields } from './separator-choices.tsx';

/** The roles that a column can have, each with its label. */
const columnRoles = [
  ['question', 'Question'],
  ['answer', 'Answer'],
  ['remark', 'Below the answer'],
  ['tags', 'Tags'],
] as const;

/** Lets the learner choose each column's role and the separator, and change what the file declares. */
export function ColumnChoices({ model, guesses }: { readonly model: ImportModel; readonly guesses: TableGuesses }) {
  const { table, samples, columns: columnsByNoteType } = guesses;
  // An Anki text export can mix several note types. Each has its own column mapping, and one is edited at a time.
  const [selectedNoteType, setSelectedNoteType] = useState('');
  const noteTypes = [...samples.keys()].slice(0, 100);
  const noteType = samples.has(selectedNoteType) ? selectedNoteType : (noteTypes[0] ?? '');
  const mapping = model.choices.value.columns?.get(noteType) ?? columnsByNoteType.get(noteType);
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
    void model.choose({ columns: new Map(model.choices.value.columns).set(noteType, newMapping) });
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
      {table.headers.isAnki && <HeaderRowChoice model={model} table={table} />}
      {!table.isHtmlGuessed && <HtmlChoice model={model} table={table} />}
      {!table.isMarkdownGuessed && !table.isMarkdown && !table.isHtml && <MarkdownChoice model={model} table={table} />}
    </>
  );
}
