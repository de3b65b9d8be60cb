import type { Section } from './section.ts';

/** The name under which the log keeps something of a section. A second half goes on using that of the first. */
export const toSectionLogKey = ({ id, splitFrom }: Pick<Section, 'id' | 'splitFrom'>, name: string): string =>
  `${splitFrom ?? id}#${name}`;
