/**
 * What the learner has written in answer to questions in the lessons. It stays on this device, and neither the log nor a
 * backup has it.
 */
import { keepText, keptText } from '#services/device/kept-text.ts';

/** Answers by the place of their question, as in `section#block`. */
type Answers = Readonly<Record<string, string>>;

function answers(): Answers {
  try {
    return JSON.parse(keptText('localStorage', 'ownWords') ?? '{}') as Answers;
  } catch {
    return {};
  }
}

export const ownWordsAt = (place: string): string => answers()[place] ?? '';

/** If storage is denied or full, the words are only kept while the page is open. */
export const keepOwnWords = (place: string, words: string): boolean =>
  keepText('localStorage', 'ownWords', JSON.stringify({ ...answers(), [place]: words }));

export const forgetOwnWords = (): boolean => keepText('localStorage', 'ownWords', null);
