/**
 * Lint rules for pictures. `findPictureProblems` reports `errors` (the picture is inconsistent), `flaws` (its layout is
 * poor) and `shortRows` (rows with missing cells). `markAsFlaw` is separate from these: it sets an issue's severity.
 */
import type { StructuredPicture } from '#content/figures/picture.ts';
import type { SourceCase } from '#content/questions/case.ts';
import type { Item } from '#content/questions/item.ts';
import type { Section } from '#content/lessons/section.ts';
import type { Step } from '#content/lessons/step.ts';
import { allItems, allSections, type Course } from '../course.ts';
import { preventsPictureLayout, type FileParseGap } from '../parse-gaps.ts';
import { markAsFlaw, type ContentIssue, issueAt, locateChild, type Located } from '../issue.ts';
import { isWithinPath } from '../json-path.ts';
import { findPictureProblems } from '#authoring/pictures/picture-problems.ts';
import { memoiseByObject } from '../memoise.ts';
import type { LintRule } from './lint-index.ts';

/** Checks that the pictures in steps and summaries are consistent, and that they lay out correctly on a small phone. */
export const checkSectionPictures: LintRule = (course) =>
  allSections(course)
    .flatMap(classifySectionPictureIssues)
    .flatMap(({ issues, tolerated }) => (isStrict(course) ? [...issues, ...markAsFlaw(tolerated)] : issues));

/** Checks the picture of each item (a question in a check), and that of its solution. */
export const checkQuestionPictures: LintRule = (course) => allItems(course).flatMap(checkItemPictures);

const checkItemPictures = memoiseByObject((item: Located<Item>): readonly ContentIssue[] => {
  const { picture, solution, twin } = item.value;
  // A twin without its own picture inherits the original question's picture, which is checked there.
  const isInherited = item.path.endsWith('.twin') && !twin?.picture;
  return checkPictures(item, { picture: isInherited ? undefined : picture, 'solution.picture': solution?.picture });
});

/** Checks the picture that each pair of cases shares, and that of each design's story. */
export const checkCasePictures: LintRule = (course) => course.cases.flatMap(checkPairPictures);

const checkPairPictures = memoiseByObject((pair: Located<SourceCase>): readonly ContentIssue[] => {
  const { picture, story, twin } = pair.value;
  return [
    ...checkPictures(pair, { picture, 'story.picture': story.picture }),
    ...checkPictures(locateChild(pair, 'twin', twin), { 'story.picture': twin.story.picture }),
  ];
});

function checkPictures(
  owner: Located<{ readonly id: string }>,
  picturesByPath: Readonly<Record<string, StructuredPicture | undefined>>,
): readonly ContentIssue[] {
  const { id } = owner.value;
  return Object.entries(picturesByPath).flatMap(([path, picture]) => {
    const { errors, shortRows, flaws } = findPictureProblems([], { id, picture });
    const toIssue = (reason: string): ContentIssue => issueAt(owner, path, `in “${id}”: ${reason}`);
    return [...errors.map(toIssue), ...markAsFlaw([...shortRows, ...flaws].map(toIssue))];
  });
}

/** Returns the `tolerated` issues as warnings. In a strict course, `checkSectionPictures` reports them instead. */
export const findPictureWarnings = (course: Course): readonly ContentIssue[] =>
  isStrict(course)
    ? []
    : allSections(course)
        .flatMap(classifySectionPictureIssues)
        .flatMap(({ tolerated }) => tolerated);

const isStrict = ({ track }: Course): boolean => track.value.isStrict === true;

interface PictureFindings {
  readonly issues: readonly ContentIssue[];
  /** Rows with missing cells, and layout flaws in a picture that's positioned in pixels. */
  readonly tolerated: readonly ContentIssue[];
}

const classifySectionPictureIssues = memoiseByObject((section: Located<Section>): readonly PictureFindings[] => {
  const { steps = [], summary } = section.value;
  const inspectPicture = (path: string, step: Step, possibleBaseSteps: readonly Step[]): PictureFindings => {
    const { errors, shortRows, flaws, isInPixels } = findPictureProblems(possibleBaseSteps, step);
    const prefix = isInPixels ? '' : `in “${step.id}”: `;
    const toIssues = (reasons: readonly string[]) =>
      reasons.map((reason) => issueAt(section, `${path}.picture`, prefix + reason));
    return isInPixels
      ? { issues: toIssues(errors), tolerated: toIssues(flaws) }
      : { issues: [...toIssues(errors), ...markAsFlaw(toIssues(flaws))], tolerated: toIssues(shortRows) };
  };
  return [
    ...steps.map((step, index) => inspectPicture(`steps[${index}]`, step, steps)),
    // `summary-rules.ts` reports a summary picture that has `basedOn`.
    ...(summary && !('basedOn' in summary.picture)
      ? [inspectPicture('summary', { id: 'summary', picture: summary.picture }, [])]
      : []),
  ];
});

/**
 * Returns extra parse gaps (see `parse-gaps.ts`) for pictures that are `basedOn` an unreliable step. A step is
 * unreliable if a gap prevents its picture's layout, or if its own base is unreliable.
 */
export const findInheritedParseGaps = (course: Course, gaps: readonly FileParseGap[]): readonly FileParseGap[] =>
  allSections(course).flatMap(({ file, value: { steps = [] } }) => {
    const fileGaps = gaps.filter((gap) => gap.file === file);
    const unreliableStepIds = new Set<string>();
    return steps.flatMap(({ id, picture }, index): readonly FileParseGap[] => {
      const baseId = picture && 'basedOn' in picture ? picture.basedOn : undefined;
      // If some step's ID is unreadable, a `basedOn` with no match might refer to that step.
      const mayHaveLostBase =
        !steps.some((step) => step.id === baseId) && fileGaps.some(({ path }) => /^steps\[\d+\](\.id)?$/.test(path));
      const inheritsGap = baseId !== undefined && (unreliableStepIds.has(baseId) || mayHaveLostBase);
      if (
        inheritsGap ||
        fileGaps.some((gap) => preventsPictureLayout(gap) && isWithinPath(gap.path, `steps[${index}]`))
      ) {
        unreliableStepIds.add(id);
      }
      return inheritsGap ? [{ file, path: `steps[${index}].picture`, lost: 'parts' }] : [];
    });
  });
