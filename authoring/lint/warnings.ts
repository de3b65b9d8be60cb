import type { Source } from '#content/reference/source.ts';
import { operatingSettingsIn } from '#simulation/design/change-rules.ts';
import type { Course } from '../course.ts';
import { issueAt, issueIf, type ContentIssue, asStyle } from '../issue.ts';
import { repeatWarnings } from '../prove/repeated-rounds.ts';
import { oldDigestWarnings } from '../release/releases.ts';
import { amountWarnings } from './amount-rules.ts';
import { loadedModels } from './loaded-models.ts';
import { pictureWarnings } from './picture-rules.ts';
import { stepWarnings } from './step-rules.ts';
import { tableWarnings } from './table-rules.ts';
import { markupIsBalanced } from './wording.ts';

/** Advice that only `npm run content:check` prints. It fails no command. */
export const warningsOf = (course: Course): readonly ContentIssue[] => [
  ...lengthWarnings(course),
  ...asStyle(repeatWarnings(course)),
  ...faultWarnings(course),
];

/**
 * Likely typos, which make the app leave something out or show raw markup. A strict course has them among its issues.
 * Any other course passes the check with them, so every command prints them as warnings.
 */
export const typoWarnings = (course: Course): readonly ContentIssue[] =>
  course.track.value.isStrict ? [] : [...course.ignored, ...markupIsBalanced(course)];

/** Limits on minutes, words and numbers of things. An author may pass them wherever understanding needs the room. */
const lengthWarnings = (course: Course): readonly ContentIssue[] => [
  ...amountWarnings(course),
  ...asStyle(stepWarnings(course)),
];

/** Faults that are no errors, because a course written for an earlier release must still work. */
export const faultWarnings = (course: Course): readonly ContentIssue[] => [
  ...adviceWarnings(course),
  ...asStyle(misfiledSources(course)),
  ...oldDigestWarnings(course),
  ...pictureWarnings(course),
  ...tableWarnings(course),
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
  const model = loadedModels.find((each) => each.id === id);
  if (!model) return [];
  return advice.flatMap(({ cases }, index) => {
    const [setting] = cases.flatMap(({ set }) => operatingSettingsIn(model, set));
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
