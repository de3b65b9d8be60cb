import { getActionRules } from '#content/actions/actions.ts';
import type { Figure } from '#content/figures/figure.ts';
import { countWords } from '#content/text/markup.ts';
import type { Block, Section, SectionScreen } from './section.ts';
import { getStepTexts } from './step-answers.ts';
import type { Step } from './step.ts';

/** Returns the strings in a block that count as prose. */
export function getBlockProse(block: Block): readonly string[] {
  switch (block.kind) {
    case 'paragraph':
    case 'incident':
      return [block.text];
    case 'list':
      return block.items;
    case 'frames':
      return block.frames.map(({ caption }) => caption);
    case 'table':
      return [...block.head, ...block.rows.flat()];
    case 'code':
      return block.caption === undefined ? [] : [block.caption];
    case 'step':
      return getStepTexts(block);
    case 'own-words':
    case 'figure':
    case 'models':
    case 'hash-ring':
    case 'record':
      return [];
  }
}

/** A block that the learner can interact with. */
export type InteractiveBlock = Extract<Block, { kind: 'figure' | 'models' | 'hash-ring' }>;

export const isInteractiveBlock = (block: Block): block is InteractiveBlock =>
  block.kind === 'figure' || block.kind === 'models' || block.kind === 'hash-ring';

/** Returns the question that the block asks before it reveals how its run ends, if it has one. */
export function getBlockPrediction(block: Block): Figure['prediction'] | undefined {
  if (block.kind === 'figure') return block.prediction;
  return block.kind === 'record' ? block.ask : undefined;
}

/** Returns the screen's blocks, followed by its `atWork` blocks (recipes and caveats that start out collapsed). */
export const getScreenBlocks = ({
  blocks,
  atWork = [],
}: Pick<SectionScreen, 'blocks' | 'atWork'>): readonly Block[] => [...blocks, ...atWork];

/** Returns the action's own block if it has one (as an own-words question does), and otherwise the step as a block. */
export const stepToBlock = (step: Step): Block =>
  (step.ask && getActionRules(step.ask).asBlock?.(step.ask, step.id)) ?? { ...step, kind: 'step' };

/** Returns all the blocks of a section in its source form, including the collapsed ones. */
export const getSectionBlocks = ({ screens, steps = [], atWork = [] }: Section): readonly Block[] => [
  ...screens.flatMap(getScreenBlocks),
  ...steps.map(stepToBlock),
  ...atWork,
];

export const countProseWords = (blocks: readonly Block[]): number =>
  blocks.flatMap(getBlockProse).reduce((sum, text) => sum + countWords(text), 0);
