import * as z from 'zod';
import type { Item, ItemOption } from '#content/questions/item.ts';
import { item as itemSchema } from '#content/questions/item.ts';
import { joinJsonPaths } from '../json-path.ts';

/** A list of options, steps, pairs or the like in an item. */
export interface ItemPartList {
  /** Where the list is in the item, as in `blanks[0].options`. */
  readonly path: string;
  readonly parts: readonly Part[];
  /** Whether the author says which of the parts are right. */
  readonly hasRightParts: boolean;
}

type Part = Partial<ItemOption> & { readonly right?: string };

/**
 * Every list of parts in an item. They are found with the help of the schema, so that the rules about parts apply to a
 * new kind of item too.
 */
export function findItemPartLists(item: Item): readonly ItemPartList[] {
  const schema = itemSchema.options.find(({ shape }) => shape.kind.value === item.kind);
  return schema === undefined ? [] : listsIn(schema.shape, item, '');
}

function listsIn(shape: z.core.$ZodShape, value: object, path: string): readonly ItemPartList[] {
  return Object.entries(shape).flatMap(([key, written]) => {
    const field = written instanceof z.ZodOptional ? written.unwrap() : written;
    if (!(field instanceof z.ZodArray) || !(field.element instanceof z.ZodObject)) return [];
    const inner = field.element.shape;
    const parts = (value as Readonly<Record<string, readonly Part[]>>)[key] ?? [];
    const list = joinJsonPaths(path, key);
    return [
      { path: list, parts, hasRightParts: 'isRight' in inner },
      ...parts.flatMap((part, index) => listsIn(inner, part, `${list}[${index}]`)),
    ];
  });
}

/** The options that a learner chooses from, if the item has one list of them. */
export const getItemOptions = (item: Item): readonly ItemOption[] => ('options' in item ? item.options : []);
