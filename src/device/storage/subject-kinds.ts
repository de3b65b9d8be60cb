import type { SubjectKind } from '#study/progress/projections/rows.ts';

/** This is an object, so that the compiler notices if a kind is missing. */
const kinds: { readonly [Kind in SubjectKind]: true } = {
  card: true,
  section: true,
  prompt: true,
  concept: true,
  check: true,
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
export const allSubjectKinds: ReadonlySet<SubjectKind> = new Set(Object.keys(kinds) as SubjectKind[]);
