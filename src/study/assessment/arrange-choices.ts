import { hashText, createRandom } from '#base/random.ts';
import type { Item } from '#content/questions/item.ts';
import type { AttemptItem } from './assessment.ts';
import type { ItemChoice, ArrangedChoices } from './item-rules.ts';
import { getItemRules } from './item-kinds.ts';
import { toItemChoice } from './kinds/options.ts';

/**
 * Returns an item's choices in display order. Most kinds are shuffled, but the same seed and item always give the same
 * order, so a check looks the same when a learner resumes it. Options that match rows of the item's picture follow the
 * rows' order instead. A case's sentences are numbered, so they keep their order.
 */
export function arrangeItemChoices(item: AttemptItem, seed: number): ArrangedChoices {
  if (item.kind === 'case') return { parts: item.sentences.map(toItemChoice), blanks: {} };
  const random = createRandom(hashText(`${seed} ${item.id}`));
  const choicesInRowOrder = orderOptionsByPictureRows(item);
  if (choicesInRowOrder) return { parts: choicesInRowOrder, blanks: {} };
  return { parts: [], blanks: {}, ...getItemRules(item).arrange?.(item, random) };
}

/**
 * Returns the options in the order of the picture's rows. Returns `undefined` unless the item is `single` or `multiple`
 * and each option matches the label of exactly one row.
 */
export function orderOptionsByPictureRows(item: Item): readonly ItemChoice[] | undefined {
  if (item.kind !== 'single' && item.kind !== 'multiple') return undefined;
  const rows = item.picture?.kind === 'table' || item.picture?.kind === 'logs' ? item.picture.rows : [];
  if (!item.options.every(({ text }) => rows.filter(({ label }) => label === text).length === 1)) return undefined;
  return rows.flatMap(({ label }) => item.options.filter(({ text }) => text === label).map(toItemChoice));
}
