import * as z from 'zod';
import type { Item, ItemOption } from '#content/questions/item.ts';
import { item as itemSchema } from '#content/questions/item.ts';
import { joinJsonPaths } from '../json-path.ts';

/** A list inside an item, such as its options, steps or pairs. */
export interface ItemPartList {
  /** The list's JSON path within the item, as in `blanks[0].options`. */
  readonly path: string;
  readonly parts: readonly ItemPart[];
  /** Whether the author marks the correct parts in this list with `isRight`. */
  readonly hasCorrectParts: boolean;
}

/** An entry in one of these lists. `right` is the right-hand side of a pair in a matching question. */
type ItemPart = Partial<ItemOption> & { readonly right?: string };

/**
 * Returns every list of parts in an item. The lists are found by walking the item's schema, so the rules about parts
 * automatically apply to any new kind of item.
 */
export function findItemPartLists(item: Item): readonly ItemPartList[] {
  const schema = itemSchema.options.find(({ shape }) => shape.kind.value === item.kind);
  return schema === undefined ? [] : collectPartLists(schema.shape, item, '');
}

/** Collects each array of objects in `value`, including nested ones. `path` is the path of `value` within the item. */
function collectPartLists(shape: z.core.$ZodShape, value: object, path: string): readonly ItemPartList[] {
  return Object.entries(shape).flatMap(([key, fieldSchema]) => {
    const unwrappedSchema = fieldSchema instanceof z.ZodOptional ? fieldSchema.unwrap() : fieldSchema;
    if (!(unwrappedSchema instanceof z.ZodArray) || !(unwrappedSchema.element instanceof z.ZodObject)) return [];
    const partShape = unwrappedSchema.element.shape;
    const parts = (value as Readonly<Record<string, readonly ItemPart[]>>)[key] ?? [];
    const listPath = joinJsonPaths(path, key);
    return [
      { path: listPath, parts, hasCorrectParts: 'isRight' in partShape },
      ...parts.flatMap((part, index) => collectPartLists(partShape, part, `${listPath}[${index}]`)),
    ];
  });
}

/** Returns the options that the learner chooses from, or an empty list if the item has no top-level `options`. */
export const getItemOptions = (item: Item): readonly ItemOption[] => ('options' in item ? item.options : []);
