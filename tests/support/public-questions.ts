/** Search test data: questions that engineers have asked in public, each with the pages that answer it. */
import { readFileSync } from 'node:fs';
import type { CourseSearchIndex } from '#study/text-search/course-index.ts';
import type { SearchDocument } from '#study/text-search/search-documents.ts';
import { searchCourse } from '#study/text-search/rank.ts';

interface PublicQuestion {
  readonly text: string;
  /** Labels of the pages that answer the question, such as `section:slow-or-dead`. */
  readonly answers: readonly string[];
}

export function readPublicQuestions(set: 'tuning' | 'held-out'): readonly PublicQuestion[] {
  const file = new URL(`../view/screens/search/questions/${set}.json`, import.meta.url);
  return JSON.parse(readFileSync(file, 'utf8')).questions;
}

/**
 * Returns `<kind>:<id>`. The ID is the last word of the URL, whether that's in the path, a card's query string or a
 * what-if's fragment.
 */
const getDocumentLabel = ({ kind, path }: SearchDocument): string => `${kind}:${/([\w-]+)\/?$/.exec(path)?.[1]}`;

const findTopThreeLabels = (index: CourseSearchIndex, { text }: PublicQuestion): readonly string[] =>
  searchCourse(index, text).matches.slice(0, 3).map(getDocumentLabel);

export const isAnsweredInTopThree = (index: CourseSearchIndex, question: PublicQuestion): boolean =>
  findTopThreeLabels(index, question).some((label) => question.answers.includes(label));
