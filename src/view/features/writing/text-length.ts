import { measureStoredLength } from '#content/own-cards/card-limit.ts';

/** The length limit for an autosaving field. The text fits in one event even if JSON escapes every character. */
const MAX_TEXT_CHARACTERS = 40_000;

/** Returns a message for the learner if the text is too long to save, or `null` if it fits. */
export function checkTextLength(text: string, limit = MAX_TEXT_CHARACTERS): string | null {
  const length = measureStoredLength(text);
  if (length <= limit) return null;
  const [formattedLength, formattedLimit] = [length, limit].map((count) => count.toLocaleString('en'));
  return `This text isn’t saved, because it has ${formattedLength} characters and the limit is ${formattedLimit}. Shorten it, or copy it somewhere else before you leave.`;
}
