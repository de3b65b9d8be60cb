/** The entry of the design tool. Only the export in the settings needs it. */
export { designReviewMarkdown } from './review-markdown.ts';
