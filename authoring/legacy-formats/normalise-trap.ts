import { checksumOf } from '#base/checksum.ts';
import { plainText } from '#content/text/markup.ts';
import type { Trap } from '#content/track.ts';

/** Design reviews store the tick of a trap that has no id under the checksum of its text. */
export const trapWithId = (trap: string | Trap): Trap =>
  typeof trap === 'string' ? { id: checksumOf(plainText(trap)), text: trap } : trap;
