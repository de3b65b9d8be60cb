import { formatList } from '#base/format-list.ts';
import { shuffle, type Random } from '#base/random.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';

const people = ['Ann', 'Ben'] as const;

/**
 * One step on a person's replica. A `sync` merges in both directions, and a `send` only from `who` to the other person.
 */
type CartChange = { readonly who: (typeof people)[number] } & (
  | { readonly kind: 'add' | 'remove'; readonly product: string }
  | { readonly kind: 'sync' | 'send'; readonly product?: never }
);
interface Carts {
  /** The products that both replicas contain at the start. */
  readonly products: readonly string[];
  readonly steps: readonly CartChange[];
}

const exchangeLegends = {
  sync: ' At “sync”, each merges the other’s state.',
  send: ' At “send”, only the receiver merges the sender’s state.',
};

/**
 * Asks what an OR-Set (observed-remove set) contains after two replicas merge. Each addition gives its product a new
 * tag, and a removal only deletes the tags that its replica has seen.
 */
export const mergeTheCarts: DrillFamily<Carts> = {
  id: 'merge-the-carts',
  title: 'What’s in this set after the merge?',

  draw(random, level) {
    const products = shuffle(['tea', 'jam', 'oil', 'ham'], random).slice(0, 2);
    // Choose the correct answer first, so that each of the four possible carts is equally likely.
    const targetCart = products.filter(() => random() < 0.5);
    const steps = sampleUntil(
      () => drawSteps(random, level, products),
      (candidate) =>
        products.every((product) => isInFinalSet(candidate, product) === targetCart.includes(product)) &&
        areRemovalsValid(candidate),
    );
    return { products, steps };
  },

  ask({ products, steps }) {
    const legend = steps.map(({ kind }) => (kind === 'sync' || kind === 'send' ? exchangeLegends[kind] : '')).join('');
    return {
      kind: 'single',
      prompt: `Ann and Ben have replicas of an OR-Set with ${formatList(products)}.${legend} What’s in the set if they merge after step ${steps.length}?`,
      grid: {
        caption: 'What each adds (+) and removes (−) locally',
        columns: steps.map((_, index) => `${index + 1}`),
        rows: people.map((name) => ({
          name,
          cells: toGridCells(steps.map((step) => (step.who === name || step.kind === 'sync' ? formatStep(step) : ''))),
        })),
      },
      options: [products, ...products.map((product) => [product]), []].map((cart) => {
        const misjudgedProducts = products.filter((product) => cart.includes(product) !== isInFinalSet(steps, product));
        return {
          id: cart.join('-') || 'empty',
          text: cart.length === 0 ? 'Nothing' : `${cart.length === 1 ? 'Only' : 'Both'} ${formatList(cart)}`,
          isRight: misjudgedProducts.length === 0,
          why:
            misjudgedProducts.map((product) => explainMistake(steps, product)).join(' ') ||
            'An item stays only if it has a tag that no removal had seen.',
        };
      }),
      solution: { text: products.map((product) => describeOutcome(steps, product)).join(' ') },
    };
  },
};

const formatStep = ({ kind, product }: CartChange) => (product ? `${kind === 'add' ? '+' : '−'}${product}` : kind);

/**
 * One person adds a product and the other removes it. From level 2, there's a sync or a send between those two steps.
 * Random additions and removals then bring the total to four steps, or five at level 3.
 */
function drawSteps(random: Random, level: DrillLevel, products: readonly string[]): readonly CartChange[] {
  const product = pickRandom(random, products);
  const isAnnAdding = random() < 0.5;
  const steps: CartChange[] = [
    { who: isAnnAdding ? 'Ann' : 'Ben', kind: 'add', product },
    { who: isAnnAdding ? 'Ben' : 'Ann', kind: 'remove', product },
  ];
  if (level < 3 && random() < 0.25) steps.reverse();
  if (level > 1) steps.splice(1, 0, { who: pickRandom(random, people), kind: level === 2 ? 'sync' : 'send' });
  while (steps.length < Math.max(4, level + 2)) {
    steps.splice(randomIntBetween(random, 0, steps.length), 0, {
      who: pickRandom(random, people),
      kind: pickRandom(random, ['add', 'remove', 'remove'] as const),
      product: pickRandom(random, products),
    });
  }
  return steps;
}

/**
 * An OR-Set tag is identified by the index of the step that added it. A product that was in the set from the start has
 * this tag.
 */
const INITIAL_TAG = -1;

/** Whether the replica that performs the later step has seen the effect of the earlier one. */
function hasSeen(steps: readonly CartChange[], laterIndex: number, earlierIndex: number): boolean {
  if (earlierIndex >= laterIndex) return false;
  const author = steps[earlierIndex]?.who;
  return (
    earlierIndex === INITIAL_TAG ||
    author === steps[laterIndex]?.who ||
    steps
      .slice(earlierIndex, laterIndex)
      .some(({ kind, who }) => kind === 'sync' || (kind === 'send' && who === author))
  );
}

const findStepIndexes = (steps: readonly CartChange[], kind: CartChange['kind'], product: string) =>
  steps.map((_, index) => index).filter((index) => steps[index]?.kind === kind && steps[index].product === product);

/**
 * Returns the product's first tag that no removal has seen, or `undefined` if the product is gone. Only the tags and
 * removals that pass `isVisible` count.
 */
function findSurvivingTag(steps: readonly CartChange[], product: string, isVisible = (_step: number) => true) {
  const removals = findStepIndexes(steps, 'remove', product).filter(isVisible);
  return [INITIAL_TAG, ...findStepIndexes(steps, 'add', product)].find(
    (tag) => isVisible(tag) && !removals.some((removal) => hasSeen(steps, removal, tag)),
  );
}

const isInFinalSet = (steps: readonly CartChange[], product: string) => findSurvivingTag(steps, product) !== undefined;

/** Whether every removal targets a product that's in its replica's set at the time. */
const areRemovalsValid = (steps: readonly CartChange[]) =>
  steps.every(
    (step, index) =>
      step.kind !== 'remove' ||
      findSurvivingTag(steps, step.product, (earlierIndex) => hasSeen(steps, index, earlierIndex)) !== undefined,
  );

function describeOutcome(steps: readonly CartChange[], product: string): string {
  const tag = findSurvivingTag(steps, product);
  if (tag === INITIAL_TAG) return `The ${product} stays, because nobody removed it.`;
  if (tag !== undefined) return `The ${product} stays, because no removal had seen its tag from step ${tag + 1}.`;
  const removals = findStepIndexes(steps, 'remove', product).map((index) => `step ${index + 1}`);
  return `The ${product} is gone, because ${formatList(removals)} removed all of its tags.`;
}

function explainMistake(steps: readonly CartChange[], product: string): string {
  if (!isInFinalSet(steps, product)) {
    return findStepIndexes(steps, 'add', product).length > 0
      ? `Adding ${product} doesn’t override a removal that had seen that addition.`
      : `The removal of ${product} is recorded, so a merge doesn’t bring it back.`;
  }
  if (findSurvivingTag(steps, product) === INITIAL_TAG) return `Nobody removed the ${product}.`;
  return steps.findLast((step) => step.product === product)?.kind === 'remove'
    ? `The removal of ${product} came last, but it only covers the tags its replica had seen.`
    : `Without tags, removing ${product} would be final, but here it was added again with a new tag.`;
}
