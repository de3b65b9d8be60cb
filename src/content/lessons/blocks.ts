import { rulesOf } from '#content/actions/actions.ts';
import type { Figure } from '#content/figures/figure.ts';
import { countWords } from '#content/text/markup.ts';
import type { Block, Section, SectionScreen } from './section.ts';
import { textsOfStep } from './step-answers.ts';
import type { Step } from './step.ts';

/** The texts of a block that count as running text. */
export function proseOf(block: Block): readonly string[] {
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
      return textsOfStep(block);
    case 'own-words':
    case 'figure':
    case 'models':
    case 'hash-ring':
    case 'record':
      return [];
  }
}

/** A block that the reader operates. */
export type Experiment = Extract<Block, { kind: 'figure' | 'models' | 'hash-ring' }>;

export const isExperiment = (block: Block): block is Experiment =>
  block.kind === 'figure' || block.kind === 'models' || block.kind === 'hash-ring';

/** The question that a block asks before it shows how its run ends. */
export function predictionOf(block: Block): Figure['prediction'] | undefined {
  if (block.kind === 'figure') return block.prediction;
  return block.kind === 'record' ? block.ask : undefined;
}

/** The blocks of a screen, followed by those that are folded. */
export const blocksOfScreen = ({ blocks, atWork = [] }: Pick<SectionScreen, 'blocks' | 'atWork'>): readonly Block[] => [
  ...blocks,
  ...atWork,
];

export const blockOfStep = (step: Step): Block =>
  (step.ask && rulesOf(step.ask).asBlock?.(step.ask, step.id)) ?? { ...step, kind: 'step' };

/** Every block of a section as it is written, folded or not. */
export const blocksOf = ({ screens, steps = [], atWork = [] }: Section): readonly Block[] => [
  ...screens.flatMap(blocksOfScreen),
  ...steps.map(blockOfStep),
  ...atWork,
];

export const proseWords = (blocks: readonly Block[]): number =>
  blocks.flatMap(proseOf).reduce((sum, text) => sum + countWords(text), 0);
