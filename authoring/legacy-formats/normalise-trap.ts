import { computeChecksum } from '#base/checksum.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { QuestionTrap } from '#content/track.ts';

/** Design reviews store the tick of a trap that has no id under the checksum of its text. */
export const normaliseTrap = (trap: string | QuestionTrap): QuestionTrap =>
  typeof trap === 'string' ? { id: computeChecksum(markupToPlainText(trap)), text: trap } : trap;
