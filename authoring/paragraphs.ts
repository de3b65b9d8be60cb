import { allSections, listModuleSections, type Course } from './course.ts';
import type { OutageFile } from './legacy-formats/outage-file.ts';
import { locateChild, type Located } from './issue.ts';
import { refersToExtraStep } from './main-steps.ts';
import { memoiseByObject } from './memoise.ts';
import { getFigureRuns } from '#content/figures/figure.ts';
import { findCitations } from '#content/text/markup.ts';
import { stepToBlock, getSectionBlocks, getBlockProse } from '#content/lessons/blocks.ts';
import type { Block, Section } from '#content/lessons/section.ts';
import { toSectionLogKey } from '#content/lessons/section-log-key.ts';
import type { Concept } from '#content/reference/concept.ts';

/** Text that teaches something: a block of the reading, a paragraph on a concept's page, or the lesson of an outage. */
export interface TeachingParagraph {
  readonly ref: string;
  /** Absent if the paragraph is not in a section. */
  readonly section?: string;
  /** Whether it stands under "At work", where a reader may never see it. */
  readonly isFolded?: boolean;
  /** If it is an extra step, the name under which the log says that it was played. */
  readonly extraStep?: string;
  /** The title of the section, or the name of the concept. */
  readonly title: string;
  readonly texts: readonly string[];
  readonly citations: readonly string[];
}

/** All paragraphs by reference, in reading order: for each module, its sections, its concept pages and its outages. */
export function indexParagraphs(course: Course): ReadonlyMap<string, TeachingParagraph> {
  const paragraphs = new Map<string, TeachingParagraph>();
  for (const each of course.modules) {
    const pages = course.concepts.filter((concept) => concept.value.module === each.module.value.id);
    const outages = course.outages.filter(({ value }) =>
      listModuleSections(each).some((one) => one.value.id === value.section),
    );
    const taught = [
      ...listModuleSections(each).flatMap((section) => inSection(section.value)),
      ...pages.flatMap((page) => onPage(page.value)),
      ...outages.map(({ value }) => inOutage(value)),
    ];
    for (const paragraph of taught) paragraphs.set(paragraph.ref, paragraph);
  }
  return paragraphs;
}

const inSection = memoiseByObject((section: Section): readonly TeachingParagraph[] => {
  const folded = [...(section.atWork ?? []), ...section.screens.flatMap(({ atWork = [] }) => atWork)];
  return getSectionBlocks(section).flatMap((block) => {
    const replacing =
      section.steps?.find(({ id }) => id === block.id) ?? section.screens.find(({ blocks }) => blocks[0] === block);
    const replaced = replacing?.replaces ?? [];
    return [block.id, ...replaced].map((id) => ({
      ref: `${section.id}#${id}`,
      section: section.id,
      isFolded: folded.some((each) => each === block),
      ...(refersToExtraStep(section, `${section.id}#${id}`) && { extraStep: toSectionLogKey(section, block.id) }),
      title: section.title,
      texts: listBlockTexts(block),
      citations: [...sourcesOf(block), ...listBlockTexts(block).flatMap(findCitations)],
    }));
  });
});

/** All texts of a block, including those of a figure or a map. */
export function listBlockTexts(block: Block): readonly string[] {
  if (block.kind === 'figure') {
    return [...getFigureRuns(block).flatMap((run) => run.events.map((event) => event.text)), block.outcome];
  }
  if (block.kind === 'models') {
    return block.models.flatMap(({ name, meaning, history }) => [name, meaning, history.why]);
  }
  if (block.kind === 'own-words') return [block.prompt, ...block.points.map(({ text }) => text)];
  return block.kind === 'code' ? [...getBlockProse(block), ...block.lines] : getBlockProse(block);
}

function sourcesOf(block: Block): readonly string[] {
  if (block.kind === 'figure') return block.sources ?? [];
  return block.kind === 'models' ? [...new Set(block.models.flatMap(({ sources }) => sources))] : [];
}

const onPage = memoiseByObject((concept: Concept): readonly TeachingParagraph[] =>
  concept.explanation.map((paragraph) => ({
    ref: `concept/${concept.id}#${paragraph.id}`,
    title: concept.name,
    texts: [paragraph.text],
    citations: [...findCitations(paragraph.text), ...concept.sources],
  })),
);

export const getOutageLessonRef = (id: string): string => `outage/${id}#lesson`;

export const isOutageRef = (ref: string): boolean => ref.startsWith('outage/');

const inOutage = ({ id, title, lesson }: OutageFile): TeachingParagraph => ({
  ref: getOutageLessonRef(id),
  title,
  texts: [lesson],
  citations: findCitations(lesson),
});

/** Each block of the reading, with the place where it is written. */
export const allBlocks = (course: Course): readonly Located<Block>[] => allSections(course).flatMap(blocksIn);

const blocksIn = memoiseByObject((section: Located<Section>): readonly Located<Block>[] => [
  ...section.value.screens.flatMap((screen, screenIndex) =>
    (['blocks', 'atWork'] as const).flatMap((key) =>
      (screen[key] ?? []).map((block, index) =>
        locateChild(section, `screens[${screenIndex}].${key}[${index}]`, block),
      ),
    ),
  ),
  ...(section.value.steps ?? []).map((step, index) => locateChild(section, `steps[${index}]`, stepToBlock(step))),
  ...(section.value.atWork ?? []).map((block, index) => locateChild(section, `atWork[${index}]`, block)),
]);

/**
 * For each card, the section that brings it into the reviews once it is read. If a section's own text teaches the card,
 * it is that section. If a concept's page teaches it, it is the first section of the module that teaches the concept.
 * The card of an outage has none, because the outage itself asks it.
 */
export function mapCardsToSections(
  course: Course,
  paragraphs: ReadonlyMap<string, TeachingParagraph>,
): ReadonlyMap<string, string> {
  return new Map(
    course.modules.flatMap((module) =>
      module.cards.flatMap(({ value: { id, concept, paragraph } }): readonly (readonly [string, string])[] => {
        const teaching = listModuleSections(module).find(({ value }) => value.concepts.includes(concept))?.value.id;
        const section = paragraphs.get(paragraph)?.section ?? teaching;
        return section === undefined || isOutageRef(paragraph) ? [] : [[id, section]];
      }),
    ),
  );
}
