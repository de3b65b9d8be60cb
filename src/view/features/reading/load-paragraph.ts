import { getLessonBlocks, getStepBlocks, findStepByBlockId, type Lesson } from '#content/lessons/lesson.ts';
import { getBlockProse } from '#content/lessons/blocks.ts';
import type { Block } from '#content/lessons/section.ts';
import type { ContentService } from '#device/services/content/content-service.ts';

export interface ParagraphExcerpt {
  /** The title of its section, concept or outage. */
  readonly title: string;
  /** Empty for a figure, a table or code, which cannot be quoted as sentences. */
  readonly texts: readonly string[];
}

/** Finds what a reference such as `section#block` names. Rejects if its file is not on this device. */
export async function loadParagraph(
  content: ContentService,
  ref: string,
  module: string,
): Promise<ParagraphExcerpt | undefined> {
  const [page = '', id = ''] = ref.split('#');
  if (page.startsWith('concept/')) {
    const concept = (await content.concepts()).concepts.find((each) => `concept/${each.id}` === page);
    const text = concept?.explanation.find((each) => each.id === id)?.text;
    return concept && { title: concept.name, texts: [text ?? concept.meaning] };
  }
  if (page.startsWith('outage/')) {
    const outage = (await content.outages())?.outages.find((each) => `outage/${each.id}` === page);
    return outage && { title: outage.title, texts: outage.lesson ? [outage.lesson] : [] };
  }
  const find = (sections: readonly Lesson[] = []) =>
    sections.find((each) => each.splitFrom === page && findStepByBlockId(each, id)) ??
    sections.find((each) => each.id === page);
  const section = find((await content.module(module))?.sections) ?? find((await content.deeper(module))?.sections);
  if (!section) return undefined;
  const step = findStepByBlockId(section, id);
  const block = getLessonBlocks(section).find((each) => each.id === id) ?? (step && getStepBlocks(step)[0]);
  return { title: section.title, texts: getQuotableTexts(block) };
}

export function getQuotableTexts(block: Block | undefined): readonly string[] {
  return !block || block.kind === 'table' || block.kind === 'code' ? [] : getBlockProse(block);
}
