import type { Section } from './section.ts';

/**
 * Returns the log key, `<section ID>#<name>`, for something in a section, such as a step. A section that was split off
 * from another keeps using the original section's ID.
 */
export const toSectionLogKey = ({ id, splitFrom }: Pick<Section, 'id' | 'splitFrom'>, name: string): string =>
  `${splitFrom ?? id}#${name}`;
