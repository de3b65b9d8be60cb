import { computeChecksum } from '#base/checksum.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { QuestionTrap } from '#content/track.ts';

/**
 * A legacy trap is a plain string. Its ID is the checksum of its text, because that's the key under which design
 * reviews store whether it's ticked.
 */
export const normaliseTrap = (trap: string | QuestionTrap): QuestionTrap =>
  typeof trap === 'string' ? { id: computeChecksum(markupToPlainText(trap)), text: trap } : trap;
