import type { Item } from '#content/questions/item.ts';
import type { Section } from '#content/lessons/section.ts';
import type { Step } from '#content/lessons/step.ts';
import { allItems, allSections, type Course } from '../course.ts';
import { preventsPictureLayout, type FileParseGap } from '../parse-gaps.ts';
import { markAsFlaw, type ContentIssue, issueAt, type Located } from '../issue.ts';
import { isWithinPath } from '../json-path.ts';
import { findPictureProblems } from '#authoring/pictures/picture-problems.ts';
import { memoiseByObject } from '../memoise.ts';
import type { LintRule } from './lint-index.ts';

/** The pictures of steps and summaries make sense, and would look whole on a small phone. */
export const checkSectionPictures: LintRule = (course) =>
  allSections(course)
    .flatMap(findingsIn)
    .flatMap(({ issues, tolerated }) => (isStrict(course) ? [...issues, ...markAsFlaw(tolerated)] : issues));

export const checkQuestionPictures: LintRule = (course) => allItems(course).flatMap(issuesOfQuestion);

const issuesOfQuestion = memoiseByObject((item: Located<Item>): readonly ContentIssue[] => {
  const { id, picture, solution, twin } = item.value;
  const isInherited = item.path.endsWith('.twin') && !twin?.picture;
  const pictures = { picture: isInherited ? undefined : picture, 'solution.picture': solution?.picture };
  return Object.entries(pictures).flatMap(([path, each]) => {
    const { errors, shortRows, flaws } = findPictureProblems([], { id, picture: each });
    const located = (reason: string): ContentIssue => issueAt(item, path, `in “${id}”: ${reason}`);
    return [...errors.map(located), ...markAsFlaw([...shortRows, ...flaws].map(located))];
  });
});

export const findPictureWarnings = (course: Course): readonly ContentIssue[] =>
  isStrict(course)
    ? []
    : allSections(course)
        .flatMap(findingsIn)
        .flatMap(({ tolerated }) => tolerated);

const isStrict = ({ track }: Course): boolean => track.value.isStrict === true;

interface Findings {
  readonly issues: readonly ContentIssue[];
  /** What earlier releases let pass: rows that lack cells, and the flaws of a picture in pixels. */
  readonly tolerated: readonly ContentIssue[];
}

const findingsIn = memoiseByObject((section: Located<Section>): readonly Findings[] => {
  const { steps = [], summary } = section.value;
  const findings = (path: string, step: Step, earlier: readonly Step[]): Findings => {
    const { errors, shortRows, flaws, isInPixels } = findPictureProblems(earlier, step);
    const place = isInPixels ? '' : `in “${step.id}”: `;
    const located = (reasons: readonly string[]) =>
      reasons.map((reason) => issueAt(section, `${path}.picture`, place + reason));
    return isInPixels
      ? { issues: located(errors), tolerated: located(flaws) }
      : { issues: [...located(errors), ...markAsFlaw(located(flaws))], tolerated: located(shortRows) };
  };
  return [
    ...steps.map((step, index) => findings(`steps[${index}]`, step, steps)),
    ...(summary && !('basedOn' in summary.picture)
      ? [findings('summary', { id: 'summary', picture: summary.picture }, [])]
      : []),
  ];
});

/** A picture is as unknown as the one that it is based on. If a step has lost its id, any later one may be based on it. */
export const findInheritedParseGaps = (course: Course, gaps: readonly FileParseGap[]): readonly FileParseGap[] =>
  allSections(course).flatMap(({ file, value: { steps = [] } }) => {
    const own = gaps.filter((gap) => gap.file === file);
    const unknown = new Set<string>();
    return steps.flatMap(({ id, picture }, index): readonly FileParseGap[] => {
      const base = picture && 'basedOn' in picture ? picture.basedOn : undefined;
      const hasLostBase =
        !steps.some((step) => step.id === base) && own.some(({ path }) => /^steps\[\d+\](\.id)?$/.test(path));
      const inherits = base !== undefined && (unknown.has(base) || hasLostBase);
      if (inherits || own.some((gap) => preventsPictureLayout(gap) && isWithinPath(gap.path, `steps[${index}]`)))
        unknown.add(id);
      return inherits ? [{ file, path: `steps[${index}].picture`, lost: 'parts' }] : [];
    });
  });
