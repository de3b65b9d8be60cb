import type { Source } from '#content/reference/source.ts';
import { findOperatingSettings } from '#optional/design/rules/change-rules.ts';
import type { Course } from '../course.ts';
import { issueAt, issueIf, type ContentIssue, markAsStyle } from '../issue.ts';
import { findRepeatedRoundWarnings } from '../prove/repeated-rounds.ts';
import { findAmountWarnings } from './amount-rules.ts';
import { loadedDesignModels } from './loaded-models.ts';
import { findPictureWarnings } from './picture-rules.ts';
import { findStepWarnings } from './step-rules.ts';
import { findTableWarnings } from './table-rules.ts';
import { checkMarkup } from './wording.ts';

/** Returns advice that only `npm run content:check` prints. These warnings never fail a command. */
export const findAdvisoryWarnings = (course: Course): readonly ContentIssue[] => [
  ...findLengthWarnings(course),
  ...markAsStyle(findRepeatedRoundWarnings(course)),
  ...findToleratedIssues(course),
];

/**
 * Returns likely typos, which make the app omit content or show raw markup. They're warnings that never stop a command.
 * A strict course gets none, because the lint rules already report them as issues.
 */
export const findTypoWarnings = (course: Course): readonly ContentIssue[] =>
  course.track.value.isStrict ? [] : [...course.ignored, ...checkMarkup(course)];

/** Warns about exceeding the limits on minutes, words and other counts, which is allowed if an explanation needs it. */
const findLengthWarnings = (course: Course): readonly ContentIssue[] => [
  ...findAmountWarnings(course),
  ...markAsStyle(findStepWarnings(course)),
];

/** Returns problems that the app copes with, so they aren't treated as errors. */
export const findToleratedIssues = (course: Course): readonly ContentIssue[] => [
  ...findDesignAdviceWarnings(course),
  ...markAsStyle(findMisfiledSources(course)),
  ...findPictureWarnings(course),
  ...findTableWarnings(course),
];

const findDesignAdviceWarnings = ({ designs }: Course): readonly ContentIssue[] =>
  designs.flatMap((design) => [
    ...issueIf(
      (design.value.advice ?? []).length === 0,
      design,
      'advice',
      'this model lists no changes, so its page has no other set-up to compare',
    ),
    ...checkOperatingSettings(design),
  ]);

/** Warns about advice that changes a setting for how a team operates its servers, because the app never shows it. */
function checkOperatingSettings(design: Course['designs'][number]): readonly ContentIssue[] {
  const { id, advice = [] } = design.value;
  const model = loadedDesignModels.find((candidate) => candidate.id === id);
  if (!model) return [];
  return advice.flatMap(({ cases }, index) => {
    const [setting] = cases.flatMap(({ set }) => findOperatingSettings(model, set));
    return issueIf(
      setting !== undefined,
      design,
      `advice[${index}].cases`,
      `a case that sets “${setting?.id}” says how a team operates its servers, so it is never shown`,
    );
  });
}

const FILE_BY_SOURCE_KIND: Readonly<Record<Source['kind'], string>> = {
  paper: 'papers.json',
  book: 'books.json',
  documentation: 'documentation.json',
  article: 'articles.json',
  talk: 'talks.json',
  postmortem: 'incidents.json',
  'bug-report': 'incidents.json',
};

/**
 * Sources are easiest to find when they're in the file for their kind, sorted by ID. This makes no difference to
 * learners.
 */
const findMisfiledSources = ({ sources }: Course): readonly ContentIssue[] =>
  sources.flatMap((source, index) => {
    const { id, kind } = source.value;
    if (!source.file.endsWith(`/${FILE_BY_SOURCE_KIND[kind]}`)) {
      return [issueAt(source, 'kind', `a source of the kind ${kind} belongs in sources/${FILE_BY_SOURCE_KIND[kind]}`)];
    }
    const previous = sources[index - 1];
    return previous?.file === source.file && previous.value.id > id
      ? [issueAt(source, 'id', `${id} comes before ${previous.value.id}, because the ids are in alphabetical order`)]
      : [];
  });
