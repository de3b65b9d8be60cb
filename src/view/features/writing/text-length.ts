import { measureStoredLength } from '#content/own-cards/card-limit.ts';

/** The longest text of a field that saves itself. Even if JSON escapes every character, it fits into one event. */
const LONGEST_TEXT_CHARACTERS = 40_000;

/** Tells the learner why a text cannot be saved, or returns `null` if it fits. */
export function checkTextLength(text: string, limit = LONGEST_TEXT_CHARACTERS): string | null {
  const length = measureStoredLength(text);
  if (length <= limit) return null;
  const [has, holds] = [length, limit].map((count) => count.toLocaleString('en'));
  return `This text isn’t saved, because it has ${has} characters and the limit is ${holds}. Shorten it, or copy it somewhere else before you leave.`;
}
