import type { Block } from './section.ts';
import type { Module } from '../track.ts';

export type OpeningCase = NonNullable<Module['openingCase']>;

/**
 * The ID of the screen that shows a module's opening case as frames, and of its frames block. The build adds that
 * screen to the first section.
 */
export const OPENING_CASE_ID = 'the-opening-case';

/** Converts an opening case to lesson blocks: its frames, if it has any, and then its paragraphs. */
export const openingCaseToBlocks = ({
  frames,
  text,
}: OpeningCase): Extract<Block, { kind: 'frames' | 'paragraph' }>[] => [
  ...(frames ? [{ kind: 'frames', id: OPENING_CASE_ID, frames } as const] : []),
  ...text.map(
    (paragraph, index) => ({ kind: 'paragraph', id: `${OPENING_CASE_ID}-${index + 1}`, text: paragraph }) as const,
  ),
];
