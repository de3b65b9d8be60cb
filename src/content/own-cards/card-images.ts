/**
 * Card text refers to a learner's image as `image:<id>`. The ID is a hash of the image's bytes, so each image is stored
 * once, however many cards, files and devices it comes from.
 */

/** An image has to fit in one sync bundle, which is limited to 6 MB. */
export const MAX_IMAGE_BYTES = 5_000_000;
/** These two limits are per device, and are low enough that a backup still fits in a plain ZIP file. */
export const MAX_IMAGE_COUNT = 20_000;
export const MAX_TOTAL_IMAGE_BYTES = 2_000_000_000;

export const imageUrl = (id: string): string => `image:${id}`;

/** Returns the image's ID, or `undefined` for any other kind of URL. */
export const parseImageUrl = (url: string): string | undefined => /^image:([0-9a-f]{32})$/.exec(url)?.[1];

/**
 * Returns the ID in each image link, including duplicates. Works on any text that contains cards, even a whole backup.
 */
export const findImageIds = (text: string): readonly string[] =>
  Array.from(text.matchAll(/\(image:([0-9a-f]{32})/g), ([, id = '']) => id);

/**
 * Returns the Markdown for an image. Characters in `altText` that could end it or be read as other syntax, such as a
 * cloze deletion, are replaced with spaces.
 */
export const imageMarkdown = (id: string, altText = ''): string =>
  `![${altText.replaceAll(/[\s[\]\\`${}<>|]+|:{2,}/g, ' ').trim()}](${imageUrl(id)})`;
