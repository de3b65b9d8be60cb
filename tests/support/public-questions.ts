/** Questions that engineers have asked in public, each with the pages that answer it. */
import { readFileSync } from 'node:fs';
import type { CourseSearchIndex } from '#study/text-search/course-index.ts';
import type { SearchDocument } from '#study/text-search/search-documents.ts';
import { searchCourse } from '#study/text-search/rank.ts';

interface PublicQuestion {
  readonly text: string;
  /** Such as `section:slow-or-dead`. */
  readonly answers: readonly string[];
}

export function readPublicQuestions(set: 'tuning' | 'held-out'): readonly PublicQuestion[] {
  const file = new URL(`../view/screens/search/questions/${set}.json`, import.meta.url);
  return JSON.parse(readFileSync(file, 'utf8')).questions;
}

/** The id is the last word of the address, be that a path, the query of a card or the fragment of a what-if. */
const labelOf = ({ kind, path }: SearchDocument): string => `${kind}:${/([\w-]+)\/?$/.exec(path)?.[1]}`;

const firstThreeFor = (index: CourseSearchIndex, { text }: PublicQuestion): readonly string[] =>
  searchCourse(index, text).found.slice(0, 3).map(labelOf);

export const isAnsweredInTopThree = (index: CourseSearchIndex, question: PublicQuestion): boolean =>
  firstThreeFor(index, question).some((label) => question.answers.includes(label));
