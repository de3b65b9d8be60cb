import { signal } from '@preact/signals';
import type { UpdateNote } from '#content/track.ts';

/** Empty until startup has finished, so that the first card doesn't wait for the notes or their code. */
export const unseenUpdateNotes = signal<readonly UpdateNote[]>([]);
