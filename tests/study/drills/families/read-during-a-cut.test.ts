import { readDuringACut } from '#study/drills/families/read-during-a-cut.ts';
import { testFamily } from '../family-properties.ts';
import { listCombinations } from '../combinations.ts';

testFamily(readDuringACut, ({ members, crashed, writeAt, readAt, tellsOutcome, isLinearizable, prices }) => {
  /**
   * True if the first `count` members form a quorum, meaning that every other group of that size overlaps with them.
   */
  const canDecide = (count: number) =>
    listCombinations(count, members.West + members.East).every((group) => group.some((member) => member < count));
  const priceBySide = { West: prices.old, East: prices.old };
  if (tellsOutcome || canDecide(members[writeAt])) priceBySide[writeAt] = prices.new;
  return !isLinearizable || canDecide(members[readAt] - crashed[readAt])
    ? [`A price of ${priceBySide[readAt]}`]
    : ['An error'];
});
