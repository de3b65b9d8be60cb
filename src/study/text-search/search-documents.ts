/** What the search looks through. The texts of sections and concepts come from the files of their pages, to save bytes. */
import type { DeckCard, SearchEntry } from '#content/compiled.ts';
import { getLessonBlocks, type Lesson } from '#content/lessons/lesson.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { getBlockProse } from '#content/lessons/blocks.ts';
import { SUMMARY_ID, getSummaryTexts } from '#content/lessons/summary.ts';
import type { Concept } from '#content/reference/concept.ts';

export interface SearchDocument extends Omit<SearchEntry, 'kind' | 'texts'> {
  readonly kind: SearchEntry['kind'] | 'card' | 'ownCard' | 'ownDeck' | 'note';
  readonly passages: readonly Passage[];
}

export interface Passage {
  readonly text: string;
  /** The id of its block or paragraph, if the page can open there. */
  readonly id?: string;
}

interface Pages {
  readonly sections: readonly Lesson[];
  readonly concepts: readonly Concept[];
  readonly cards: readonly DeckCard[];
}

/** An entry whose page is not among `pages` is still found by its title and its keywords. */
export function buildSearchDocuments(
  entries: readonly SearchEntry[],
  { sections, concepts, cards }: Pages,
): readonly SearchDocument[] {
  const passages = new Map<string, readonly Passage[]>();
  for (const section of sections) passages.set(`/learn/${section.module}/${section.id}/`, inSection(section));
  for (const { id, meaning, summary, explanation } of concepts) {
    const onCard = [meaning, ...Object.values(summary ?? {})].map((text) => ({ text: markupToPlainText(text) }));
    const paragraphs = explanation.map((paragraph) => ({ id: paragraph.id, text: markupToPlainText(paragraph.text) }));
    passages.set(`/concepts/${id}/`, [...onCard, ...paragraphs]);
  }
  return [
    ...entries.map(({ texts = [], ...entry }) => ({
      ...entry,
      passages: passages.get(entry.path) ?? texts.map((text) => ({ text })),
    })),
    ...cards.map(findableCard),
  ];
}

function inSection(section: Lesson): readonly Passage[] {
  const inBlocks = getLessonBlocks(section).flatMap((block) => {
    const texts = [...getBlockProse(block).map(markupToPlainText), ...(block.kind === 'code' ? block.lines : [])];
    return texts.length > 0 ? [{ id: block.id, text: texts.join(block.kind === 'table' ? ' · ' : ' ') }] : [];
  });
  // The end of a section has no address, so its question leads to the last text before it.
  const question = section.ask && `Closing question: ${markupToPlainText(section.ask.text)}`;
  const closing = question ? inBlocks.slice(-1).map(({ id }) => ({ id, text: question })) : [];
  const summary = getSummaryTexts(section).map(markupToPlainText).join(' ');
  return [...inBlocks, ...(summary ? [{ id: SUMMARY_ID, text: summary }] : []), ...closing];
}

function findableCard({ id, prompt, answer, note, module }: DeckCard): SearchDocument {
  const back = [answer ?? prompt.replaceAll(/\{\{|\}\}/g, ''), note ?? ''].join(' ');
  return {
    kind: 'card',
    title: markupToPlainText(prompt.replace(/\{\{.*\}\}/, '…')),
    path: `/cards/?card=${id}`,
    about: module,
    words: '',
    passages: [{ text: markupToPlainText(back).trim() }],
  };
}
