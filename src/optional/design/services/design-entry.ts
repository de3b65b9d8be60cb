/** The design tool's entry point for the rest of the app. Only the export in the settings uses it. */
export { designReviewMarkdown } from './review-markdown.ts';
