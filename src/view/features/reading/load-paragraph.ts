import { getLessonBlocks, getStepBlocks, findStepByBlockId, type Lesson } from '#content/lessons/lesson.ts';
import { getBlockProse } from '#content/lessons/blocks.ts';
import type { Block } from '#content/lessons/section.ts';
import type { ContentService } from '#device/services/content/content-service.ts';

export interface ParagraphExcerpt {
  /** The title of the section, concept or outage that contains the paragraph. */
  readonly title: string;
  /** Empty if there's nothing to quote, as with a figure, a table or code. */
  readonly texts: readonly string[];
}

/**
 * Loads the text for `ref`, which has one of the forms that `getParagraphPath` describes. Resolves to `undefined` if
 * the section, concept or outage doesn't exist, and rejects if its content file isn't available on this device.
 */
export async function loadParagraph(
  content: ContentService,
  ref: string,
  moduleId: string,
): Promise<ParagraphExcerpt | undefined> {
  const [page = '', blockId = ''] = ref.split('#');
  if (page.startsWith('concept/')) {
    const concept = (await content.concepts()).concepts.find((candidate) => `concept/${candidate.id}` === page);
    const text = concept?.explanation.find((paragraph) => paragraph.id === blockId)?.text;
    return concept && { title: concept.name, texts: [text ?? concept.meaning] };
  }
  if (page.startsWith('outage/')) {
    const outage = (await content.outages())?.outages.find((candidate) => `outage/${candidate.id}` === page);
    return outage && { title: outage.title, texts: outage.lesson ? [outage.lesson] : [] };
  }
  // If a section has been split, the reference may still name the original section, so first look for the block in the
  // sections that were split from it.
  const findSection = (sections: readonly Lesson[] = []) =>
    sections.find((lesson) => lesson.splitFrom === page && findStepByBlockId(lesson, blockId)) ??
    sections.find((lesson) => lesson.id === page);
  const section =
    findSection((await content.module(moduleId))?.sections) ?? findSection((await content.deeper(moduleId))?.sections);
  if (!section) return undefined;
  const step = findStepByBlockId(section, blockId);
  // If the ID names a step rather than a block, quote the step's first block.
  const block =
    getLessonBlocks(section).find((candidate) => candidate.id === blockId) ?? (step && getStepBlocks(step)[0]);
  return { title: section.title, texts: getQuotableTexts(block) };
}

export function getQuotableTexts(block: Block | undefined): readonly string[] {
  return !block || block.kind === 'table' || block.kind === 'code' ? [] : getBlockProse(block);
}
