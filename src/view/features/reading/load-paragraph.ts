import { blocksOfLesson, blocksOfStep, stepWithBlock, type Lesson } from '#content/lessons/lesson.ts';
import { proseOf } from '#content/lessons/blocks.ts';
import type { Block } from '#content/lessons/section.ts';
import type { ContentService } from '#device/services/content/content-service.ts';

export interface Paragraph {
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
): Promise<Paragraph | undefined> {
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
    sections.find((each) => each.splitFrom === page && stepWithBlock(each, id)) ??
    sections.find((each) => each.id === page);
  const section = find((await content.module(module))?.sections) ?? find((await content.deeper(module))?.sections);
  if (!section) return undefined;
  const step = stepWithBlock(section, id);
  const block = blocksOfLesson(section).find((each) => each.id === id) ?? (step && blocksOfStep(step)[0]);
  return { title: section.title, texts: textsOfBlock(block) };
}

export function textsOfBlock(block: Block | undefined): readonly string[] {
  return !block || block.kind === 'table' || block.kind === 'code' ? [] : proseOf(block);
}
