import { readDuringACut } from '#study/drills/families/read-during-a-cut.ts';
import { testFamily } from '../family-properties.ts';
import { listCombinations } from '../combinations.ts';

testFamily(readDuringACut, ({ members, crashed, writeAt, readAt, tellsOutcome, isLinearizable, prices }) => {
  /** The first `count` members may decide if no group of the same size could decide without one of them. */
  const mayDecide = (count: number) =>
    listCombinations(count, members.West + members.East).every((group) => group.some((member) => member < count));
  const copies = { West: prices.old, East: prices.old };
  if (tellsOutcome || mayDecide(members[writeAt])) copies[writeAt] = prices.new;
  return !isLinearizable || mayDecide(members[readAt] - crashed[readAt])
    ? [`A price of ${copies[readAt]}`]
    : ['An error'];
});
