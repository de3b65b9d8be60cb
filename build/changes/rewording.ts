/** Distinguishes changes that only reword prose from changes that could affect behaviour or layout. */

/** The content keys that hold prose. Labels and captions are excluded, because they affect a diagram's layout. */
const PROSE_KEYS = new Set(
  `text prompt why meaning idea fact instead takeaway points summary problem remedy catch difference
   outcome missed tooLow tooHigh story hints explanation lesson examples traps items opening exactly`.split(/\s+/),
);

export const canBeReworded = (file: string): boolean => /^content\/.*\.json$|\.md$/.test(file);

/**
 * Whether only the prose differs. In Markdown, prose is everything except code and link targets. In content JSON, it's
 * mainly the strings under `PROSE_KEYS`.
 */
export function isRewording(file: string, before: string, after: string): boolean {
  if (file.endsWith('.md')) return extractCodeAndLinks(before) === extractCodeAndLinks(after);
  try {
    return stripProse(before) === stripProse(after);
  } catch {
    // Invalid JSON doesn't count as a rewording. The content check reports the syntax error.
    return false;
  }
}

const extractCodeAndLinks = (markdown: string): string =>
  JSON.stringify(markdown.replaceAll('\r', '').match(/(`+).*?\1|\]\(.*?\)/gs));

/** Returns the JSON with its prose blanked and its revision fields removed, so that two wordings compare as equal. */
const stripProse = (json: string): string =>
  JSON.stringify(JSON.parse(json), function (this: object, key, value: unknown) {
    if (key === 'rev' || key === 'revReason') return undefined;
    // These keys only hold prose on a card, which has a `paragraph`. Elsewhere, they hold an option's ID or a label.
    if (key === 'answer' || key === 'note') return 'paragraph' in this ? '' : value;
    // Keep the keys of `whys` and drop its values, which are prose.
    if (key === 'whys') return Object.keys(value as object);
    return PROSE_KEYS.has(key) ? [value].flat().map((item) => (typeof item === 'string' ? '' : item)) : value;
  });
