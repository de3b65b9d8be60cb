import { formatList } from '#base/format-list.ts';
import { shuffle, type Random } from '#base/random.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';

const people = ['Ann', 'Ben'] as const;

type CartChange = { readonly who: (typeof people)[number] } & (
  | { readonly kind: 'add' | 'remove'; readonly product: string }
  | { readonly kind: 'sync' | 'send'; readonly product?: never }
);
interface Carts {
  readonly products: readonly string[];
  readonly steps: readonly CartChange[];
}

const exchanges = {
  sync: ' At “sync”, each merges the other’s state.',
  send: ' At “send”, only the receiver merges the sender’s state.',
};

export const mergeTheCarts: DrillFamily<Carts> = {
  id: 'merge-the-carts',
  title: 'What’s in this set after the merge?',

  draw(random, level) {
    const products = shuffle(['tea', 'jam', 'oil', 'ham'], random).slice(0, 2);
    const wanted = products.filter(() => random() < 0.5);
    const steps = sampleUntil(
      () => drawSteps(random, level, products),
      (drawn) =>
        products.every((product) => stays(drawn, product) === wanted.includes(product)) &&
        removesOnlyWhatIsThere(drawn),
    );
    return { products, steps };
  },

  ask({ products, steps }) {
    const legend = steps.map(({ kind }) => (kind === 'sync' || kind === 'send' ? exchanges[kind] : '')).join('');
    return {
      kind: 'single',
      prompt: `Ann and Ben have replicas of an OR-Set with ${formatList(products)}.${legend} What’s in the set if they merge after step ${steps.length}?`,
      grid: {
        caption: 'What each adds (+) and removes (−) locally',
        columns: steps.map((_, at) => `${at + 1}`),
        rows: people.map((name) => ({
          name,
          cells: toGridCells(steps.map((step) => (step.who === name || step.kind === 'sync' ? textOf(step) : ''))),
        })),
      },
      options: [products, ...products.map((product) => [product]), []].map((cart) => {
        const misjudged = products.filter((product) => cart.includes(product) !== stays(steps, product));
        return {
          id: cart.join('-') || 'empty',
          text: cart.length === 0 ? 'Nothing' : `${cart.length === 1 ? 'Only' : 'Both'} ${formatList(cart)}`,
          isRight: misjudged.length === 0,
          why:
            misjudged.map((product) => mistakeAbout(steps, product)).join(' ') ||
            'An item stays only if it has a tag that no removal had seen.',
        };
      }),
      solution: { text: products.map((product) => fateOf(steps, product)).join(' ') },
    };
  },
};

const textOf = ({ kind, product }: CartChange) => (product ? `${kind === 'add' ? '+' : '−'}${product}` : kind);

/** One person adds a product that the other removes. After the first level, a copy travels between these two steps. */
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

/** A tag is known by the index of the step that added it, and this stands for one that was there from the start. */
const FIRST_TAG = -1;

function hasSeen(steps: readonly CartChange[], later: number, earlier: number): boolean {
  if (earlier >= later) return false;
  const author = steps[earlier]?.who;
  return (
    earlier === FIRST_TAG ||
    author === steps[later]?.who ||
    steps.slice(earlier, later).some(({ kind, who }) => kind === 'sync' || (kind === 'send' && who === author))
  );
}

const stepsThat = (steps: readonly CartChange[], kind: CartChange['kind'], product: string) =>
  steps.map((_, at) => at).filter((at) => steps[at]?.kind === kind && steps[at].product === product);

function survivingTag(steps: readonly CartChange[], product: string, isKnown = (_step: number) => true) {
  const removals = stepsThat(steps, 'remove', product).filter(isKnown);
  return [FIRST_TAG, ...stepsThat(steps, 'add', product)].find(
    (tag) => isKnown(tag) && !removals.some((removal) => hasSeen(steps, removal, tag)),
  );
}

const stays = (steps: readonly CartChange[], product: string) => survivingTag(steps, product) !== undefined;

const removesOnlyWhatIsThere = (steps: readonly CartChange[]) =>
  steps.every(
    (step, at) =>
      step.kind !== 'remove' ||
      survivingTag(steps, step.product, (earlier) => hasSeen(steps, at, earlier)) !== undefined,
  );

function fateOf(steps: readonly CartChange[], product: string): string {
  const tag = survivingTag(steps, product);
  if (tag === FIRST_TAG) return `The ${product} stays, because nobody removed it.`;
  if (tag !== undefined) return `The ${product} stays, because no removal had seen its tag from step ${tag + 1}.`;
  const removals = stepsThat(steps, 'remove', product).map((at) => `step ${at + 1}`);
  return `The ${product} is gone, because ${formatList(removals)} removed all of its tags.`;
}

function mistakeAbout(steps: readonly CartChange[], product: string): string {
  if (!stays(steps, product)) {
    return stepsThat(steps, 'add', product).length > 0
      ? `Adding ${product} doesn’t override a removal that had seen that addition.`
      : `The removal of ${product} is recorded, so a merge doesn’t bring it back.`;
  }
  if (survivingTag(steps, product) === FIRST_TAG) return `Nobody removed the ${product}.`;
  return steps.findLast((step) => step.product === product)?.kind === 'remove'
    ? `The removal of ${product} came last, but it only covers the tags its replica had seen.`
    : `Without tags, removing ${product} would be final, but here it was added again with a new tag.`;
}
