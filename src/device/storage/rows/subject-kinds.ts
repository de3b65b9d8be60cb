import type { SubjectKind } from '#study/progress/projections/rows.ts';

/** An object instead of an array, so that the compiler reports a missing kind. */
const SUBJECT_KINDS: { readonly [Kind in SubjectKind]: true } = {
  card: true,
  section: true,
  prompt: true,
  concept: true,
  check: true,
  quiz: true,
  quizHistory: true,
  seenQuestions: true,
  courseOrder: true,
  practice: true,
  puzzle: true,
  day: true,
  calibration: true,
  ownDeck: true,
  imports: true,
  ownCard: true,
  wording: true,
  note: true,
  answer: true,
  designReview: true,
  labSetUp: true,
  settings: true,
};
export const allSubjectKinds: ReadonlySet<SubjectKind> = new Set(Object.keys(SUBJECT_KINDS) as SubjectKind[]);
