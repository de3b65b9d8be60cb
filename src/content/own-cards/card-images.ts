/**
 * How the text of a card names a picture of the learner's. The code calls these images, and the name of one is a hash of
 * its bytes, so it is stored once however many cards, files and devices bring it.
 */

/** One image has to fit into a bundle of sync, which has at most 6 MB. */
export const MAX_IMAGE_BYTES = 5_000_000;
/** What one device keeps. A backup of that much still fits into a plain ZIP file. */
export const MAX_IMAGE_COUNT = 20_000;
export const MAX_TOTAL_IMAGE_BYTES = 2_000_000_000;

export const imageUrl = (id: string): string => `image:${id}`;

export const parseImageUrl = (address: string): string | undefined => /^image:([0-9a-f]{32})$/.exec(address)?.[1];

/** The images that a text names. It may be any text that holds cards, such as a whole backup. */
export const findImageIds = (text: string): readonly string[] =>
  Array.from(text.matchAll(/\(image:([0-9a-f]{32})/g), ([, id = '']) => id);

/** `description` is for those who cannot see the image. It loses the signs that would end it or start a gap. */
export const imageMarkdown = (id: string, description = ''): string =>
  `![${description.replaceAll(/[\s[\]\\`${}<>|]+|:{2,}/g, ' ').trim()}](${imageUrl(id)})`;
