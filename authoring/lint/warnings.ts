import { operatingSettingsIn } from '#design/changes.ts';
import type { Course } from '../course.ts';
import { issueIf, type ContentIssue } from '../issue.ts';
import { repeatWarnings } from '../prove/repeated-rounds.ts';
import { oldDigestWarnings } from '../release/releases.ts';
import { amountWarnings } from './amount-rules.ts';
import { loadedModels } from './loaded-models.ts';
import { pictureWarnings } from './picture-rules.ts';
import { misfiledSources } from './source-rules.ts';
import { stepWarnings } from './step-rules.ts';
import { tableWarnings } from './table-rules.ts';

/** What an author should know, although it fails no build. */
export const warningsOf = (course: Course): readonly ContentIssue[] => [
  ...lengthWarnings(course),
  ...repeatWarnings(course),
  ...faultWarnings(course),
];

/** Limits on minutes, words and numbers of things. An author may pass them wherever understanding needs the room. */
const lengthWarnings = (course: Course): readonly ContentIssue[] => [
  ...amountWarnings(course),
  ...stepWarnings(course),
];

/** Faults that are no errors, because a course written for an earlier release must still work. */
export const faultWarnings = (course: Course): readonly ContentIssue[] => [
  ...adviceWarnings(course),
  ...misfiledSources(course),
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
