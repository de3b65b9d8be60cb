import type { Block } from './section.ts';
import type { Module } from '../track.ts';

export type OpeningCase = NonNullable<Module['openingCase']>;

/** The id of the screen that tells a case in frames, and of its frames. The build adds it to the first section. */
export const OPENING_CASE_ID = 'the-opening-case';

/** An opening case as blocks of a lesson: its frames, if it has any, and then its paragraphs. */
export const openingCaseToBlocks = ({
  frames,
  text,
}: OpeningCase): Extract<Block, { kind: 'frames' | 'paragraph' }>[] => [
  ...(frames ? [{ kind: 'frames', id: OPENING_CASE_ID, frames } as const] : []),
  ...text.map((each, index) => ({ kind: 'paragraph', id: `${OPENING_CASE_ID}-${index + 1}`, text: each }) as const),
];
