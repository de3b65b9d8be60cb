import type { Source } from '#content/reference/source.ts';
import { findOperatingSettings } from '#simulation/design/change-rules.ts';
import type { Course } from '../course.ts';
import { issueAt, issueIf, type ContentIssue, markAsStyle } from '../issue.ts';
import { findRepeatedRoundWarnings } from '../prove/repeated-rounds.ts';
import { findLegacyDigestWarnings } from '../release/releases.ts';
import { findAmountWarnings } from './amount-rules.ts';
import { loadedDesignModels } from './loaded-models.ts';
import { findPictureWarnings } from './picture-rules.ts';
import { findStepWarnings } from './step-rules.ts';
import { findTableWarnings } from './table-rules.ts';
import { checkMarkup } from './wording.ts';

/** Advice that only `npm run content:check` prints. It fails no command. */
export const findAdvisoryWarnings = (course: Course): readonly ContentIssue[] => [
  ...lengthWarnings(course),
  ...markAsStyle(findRepeatedRoundWarnings(course)),
  ...findToleratedIssues(course),
];

/**
 * Likely typos, which make the app leave something out or show raw markup. A strict course has them among its issues.
 * Any other course passes the check with them, so every command prints them as warnings.
 */
export const findTypoWarnings = (course: Course): readonly ContentIssue[] =>
  course.track.value.isStrict ? [] : [...course.ignored, ...checkMarkup(course)];

/** Limits on minutes, words and numbers of things. An author may pass them wherever understanding needs the room. */
const lengthWarnings = (course: Course): readonly ContentIssue[] => [
  ...findAmountWarnings(course),
  ...markAsStyle(findStepWarnings(course)),
];

/** Faults that are no errors, because a course written for an earlier release must still work. */
export const findToleratedIssues = (course: Course): readonly ContentIssue[] => [
  ...adviceWarnings(course),
  ...markAsStyle(misfiledSources(course)),
  ...findLegacyDigestWarnings(course),
  ...findPictureWarnings(course),
  ...findTableWarnings(course),
];

const adviceWarnings = ({ designs }: Course): readonly ContentIssue[] =>
  designs.flatMap((design) => [
    ...issueIf(
      (design.value.advice ?? []).length === 0,
      design,
      'advice',
      'this model lists no changes, so its page has no other set-up to compare',
    ),
    ...changesOfOperation(design),
  ]);

function changesOfOperation(design: Course['designs'][number]): readonly ContentIssue[] {
  const { id, advice = [] } = design.value;
  const model = loadedDesignModels.find((each) => each.id === id);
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

const files: Readonly<Record<Source['kind'], string>> = {
  paper: 'papers.json',
  book: 'books.json',
  documentation: 'documentation.json',
  article: 'articles.json',
  talk: 'talks.json',
  postmortem: 'incidents.json',
  'bug-report': 'incidents.json',
};

/** A source is easiest to find in the file of its kind, in the order of the ids. Learners see no difference. */
const misfiledSources = ({ sources }: Course): readonly ContentIssue[] =>
  sources.flatMap((source, index) => {
    const { id, kind } = source.value;
    if (!source.file.endsWith(`/${files[kind]}`)) {
      return [issueAt(source, 'kind', `a source of the kind ${kind} belongs in sources/${files[kind]}`)];
    }
    const before = sources[index - 1];
    return before?.file === source.file && before.value.id > id
      ? [issueAt(source, 'id', `${id} comes before ${before.value.id}, because the ids are in alphabetical order`)]
      : [];
  });
