import { hashText, createRandom } from '#base/random.ts';
import type { Item } from '#content/questions/item.ts';
import type { ItemChoice, ArrangedChoices } from './item-rules.ts';
import { getItemRules } from './item-kinds.ts';
import { toItemChoice } from './kinds/options.ts';

/**
 * The order in which the parts of an item are shown. They are shuffled, but the same seed and item always give the same
 * order, so a check looks the same when a learner resumes it. Options that are rows of its picture keep their order.
 */
export function arrangeItemChoices(item: Item, seed: number): ArrangedChoices {
  const random = createRandom(hashText(`${seed} ${item.id}`));
  const rows = orderOptionsByPictureRows(item);
  if (rows) return { parts: rows, blanks: {} };
  return { parts: [], blanks: {}, ...getItemRules(item).arrange?.(item, random) };
}

/** The options in the order of the picture, if each of them is the name of exactly one row. */
export function orderOptionsByPictureRows(item: Item): readonly ItemChoice[] | undefined {
  if (item.kind !== 'single' && item.kind !== 'multiple') return undefined;
  const rows = item.picture?.kind === 'table' || item.picture?.kind === 'logs' ? item.picture.rows : [];
  if (!item.options.every(({ text }) => rows.filter(({ label }) => label === text).length === 1)) return undefined;
  return rows.flatMap(({ label }) => item.options.filter(({ text }) => text === label).map(toItemChoice));
}
