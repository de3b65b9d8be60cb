/**
 * A drill is a question that is made from a seed, so that nobody can learn it by its wording. A family makes all drills
 * about one rule. Drills are ordinary items, so they are drawn and marked like the questions that authors write.
 */
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { Random } from '#base/random.ts';
import type { DrillFamilySummary } from '#content/compiled.ts';
import type { Item, ItemOf } from '#content/questions/item.ts';

/** The situation is plain data, so that a test can work out the answer from it in another way. */
export interface DrillFamily<Situation = unknown> extends Pick<DrillFamilySummary, 'id' | 'title'> {
  draw(random: Random, level: DrillLevel): Situation;
  ask(situation: Situation): DrillQuestion;
  /** Whether fresh drills skip this situation. `draw` still makes it, because stored ids must keep their questions. */
  isWithdrawn?(situation: Situation): boolean;
}

type DrillKind = 'single' | 'multiple' | 'ordering' | 'hot-spot' | 'predict';

/** The part of an item that differs from drill to drill. The id of a wrong option names its misconception, if it can. */
export type DrillQuestion = {
  [Kind in DrillKind]: Omit<ItemOf<Kind>, keyof DrillFamilySummary | 'card' | 'style'> & {
    readonly solution: NonNullable<Item['solution']>;
  };
}[DrillKind];
