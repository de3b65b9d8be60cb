/** Flattens one card from a JSON file into named cells. */
import { findColumnRole } from '#optional/card-files/rules/table/column-names.ts';
import { isOptionListName } from '#optional/card-files/rules/quiz/quiz-names.ts';
import { dropBlankCells } from '#optional/card-files/rules/table/source-rows.ts';
import { isJsonContainer, type JsonContainer, type JsonValue, collectJsonStrings } from './json-values.ts';

export type JsonField = readonly [name: string, text: string, value?: JsonValue];

/**
 * Returns a field for each value. An array's values are named by their position, counting from 1. A nested object's
 * fields get both names, as in "question text". If only the inner name is a known column name, it's normally used
 * alone.
 */
export function flattenJsonFields({ keys, values }: JsonContainer): readonly JsonField[] {
  const names = keys?.map(normaliseKey);
  return values.flatMap((value, index): readonly JsonField[] => {
    const name = names?.[index] ?? String(index + 1);
    // Anki's tools put a note's sides in `fields`.
    const isNested = names && isJsonContainer(value) && (value.keys !== null || name === 'fields');
    if (!isNested) return [[name, toCellText(value, name), value]];
    const innerFields = flattenJsonFields(value);
    // Next to "b", "a" is a quiz's first option rather than the answer.
    const isLettered = innerFields.some(([innerName]) => innerName === 'b');
    return innerFields.map(([innerName, ...content]) => {
      const shouldUseInnerName =
        !isLettered &&
        !findColumnRole(name) &&
        findColumnRole(innerName) &&
        !names.includes(innerName) &&
        !(isOptionListName(name) && innerName === 'label');
      return [shouldUseInnerName ? innerName : `${name} ${innerName}`, ...content];
    });
  });
}

/** Gives "correctAnswer" and "Correct-Answer" the same name: "correct answer". */
const normaliseKey = (key: string): string =>
  key
    .slice(0, 200)
    .replaceAll(/(\p{Ll})(\p{Lu})|-/gu, '$1 $2')
    .toLowerCase();

/** A list becomes one line per item or, in a tags or topic field, comma-separated tags. */
function toCellText(value: JsonValue, name: string): string {
  if (!isJsonContainer(value)) return value.replaceAll(/\r\n?/g, '\n').replaceAll('\0', '');
  const items = dropBlankCells(value.values.map((item) => dropBlankCells(collectJsonStrings(item)).join(', ')));
  const role = findColumnRole(name);
  if (role !== 'tags' && role !== 'topic') return toCellText(items.join('\n'), name);
  return items.map((tag) => tag.trim().replaceAll(/\s+/g, '-')).join(',');
}
