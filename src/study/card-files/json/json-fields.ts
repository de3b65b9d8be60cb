/** Flattens one card of a JSON file into named cells. */
import { findColumnRole } from '../column-names.ts';
import { isOptionListName } from '#study/card-files/quiz/quiz-names.ts';
import { dropBlankCells } from '../source-rows.ts';
import { isJsonContainer, type JsonContainer, type JsonValue, collectJsonStrings } from './json-values.ts';

export type JsonField = readonly [name: string, text: string];

/** The values of an array have their positions as names. */
export function flattenJsonFields({ keys, values }: JsonContainer): readonly JsonField[] {
  const own = keys?.map(nameOf);
  return values.flatMap((value, at): readonly JsonField[] => {
    const name = own?.[at] ?? String(at + 1);
    // Anki's tools put the sides of a note into `fields`.
    const isNested = own && isJsonContainer(value) && (value.keys !== null || name === 'fields');
    if (!isNested) return [[name, textOf(value, name)]];
    return flattenJsonFields(value).map(([inner, text]) => {
      const namesSide =
        !findColumnRole(name) &&
        findColumnRole(inner) &&
        !own.includes(inner) &&
        !(isOptionListName(name) && inner === 'label');
      return [namesSide ? inner : `${name} ${inner}`, text];
    });
  });
}

/** "correctAnswer" and "Correct-Answer" are the same name. */
const nameOf = (key: string): string =>
  key
    .slice(0, 200)
    .replaceAll(/(\p{Ll})(\p{Lu})|-/gu, '$1 $2')
    .toLowerCase();

function textOf(value: JsonValue, name: string): string {
  if (!isJsonContainer(value)) return value.replaceAll(/\r\n?/g, '\n').replaceAll('\0', '');
  const items = dropBlankCells(value.values.map((item) => dropBlankCells(collectJsonStrings(item)).join(', ')));
  const role = findColumnRole(name);
  if (role !== 'tags' && role !== 'topic') return textOf(items.join('\n'), name);
  return items.map((tag) => tag.trim().replaceAll(/\s+/g, '-')).join(',');
}
