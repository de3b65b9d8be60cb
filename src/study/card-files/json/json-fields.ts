/** Flattens one card of a JSON file into named cells. */
import { roleOf } from '../column-names.ts';
import { isOptionList } from '#study/card-files/quiz/quiz-names.ts';
import { filledCells } from '../source-rows.ts';
import { isContainer, type JsonContainer, type JsonValue, textsIn } from './json-values.ts';

export type Field = readonly [name: string, text: string];

/** The values of an array have their positions as names. */
export function fieldsIn({ keys, values }: JsonContainer): readonly Field[] {
  const own = keys?.map(nameOf);
  return values.flatMap((value, at): readonly Field[] => {
    const name = own?.[at] ?? String(at + 1);
    // Anki's tools put the sides of a note into `fields`.
    const isNested = own && isContainer(value) && (value.keys !== null || name === 'fields');
    if (!isNested) return [[name, textOf(value, name)]];
    return fieldsIn(value).map(([inner, text]) => {
      const namesSide =
        !roleOf(name) && roleOf(inner) && !own.includes(inner) && !(isOptionList(name) && inner === 'label');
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
  if (!isContainer(value)) return value.replaceAll(/\r\n?/g, '\n').replaceAll('\0', '');
  const items = filledCells(value.values.map((item) => filledCells(textsIn(item)).join(', ')));
  const role = roleOf(name);
  if (role !== 'tags' && role !== 'topic') return textOf(items.join('\n'), name);
  return items.map((tag) => tag.trim().replaceAll(/\s+/g, '-')).join(',');
}
