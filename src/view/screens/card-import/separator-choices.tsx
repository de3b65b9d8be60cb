/** Lets the learner choose the separator of a table, or type one that we haven't found. */
import { standardSeparators } from '#study/card-files/separator.ts';
import type { TableGuesses } from '#device/services/cards/source-preview.ts';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import { SelectField } from '#view/features/cards/select-field.tsx';
import type { ImportModel } from './import-model.ts';

interface SeparatorProps {
  readonly model: ImportModel;
  readonly table: TableGuesses['table'];
}

const nameOf = (separator: string): string =>
  [...standardSeparators].find(([, each]) => each === separator)?.[0] ?? `“${separator.trim()}”`;

const choose = (model: ImportModel, separator: string): void => void model.choose({ separator, columns: new Map() });

/** Only appears if several separators fit the file. */
export function SeparatorChoice({ model, table }: SeparatorProps) {
  if (table.separators.length < 2) return null;
  return (
    <OptionList
      legend="More than one separator fits this file. Which one comes between question and answer?"
      options={table.separators.map((separator) => ({ id: separator, text: `The ${nameOf(separator)}` }))}
      chosen={model.choices.value.separator ?? table.separator}
      onChoose={(separator) => choose(model, separator)}
    />
  );
}

export function SeparatorFields({ model, table }: SeparatorProps) {
  const chosen = model.choices.value.separator ?? table.separator;
  const offered = new Set([...standardSeparators.values(), ...table.separators, chosen]);
  return (
    <>
      <SelectField
        label="Separator"
        value={chosen}
        options={Array.from(offered, (separator) => [separator, nameOf(separator)])}
        onChange={(separator) => choose(model, separator)}
      />
      <label class="field">
        <span>Or type another separator</span>
        <input
          type="text"
          autocapitalize="off"
          autocomplete="off"
          spellcheck={false}
          onChange={({ currentTarget: { value } }) => choose(model, value || (table.separators[0] ?? chosen))}
        />
      </label>
    </>
  );
}
