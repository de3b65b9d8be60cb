/**
 * Builds the documents to search. The text of sections and concepts comes from their pages' data files, so it isn't
 * downloaded twice.
 */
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
  /** The ID of the passage's block or paragraph, if the page can be opened at that point. */
  readonly id?: string;
}

interface PageContent {
  readonly sections: readonly Lesson[];
  readonly concepts: readonly Concept[];
  readonly cards: readonly DeckCard[];
}

/** If an entry's page isn't in the content passed in, the entry can still be found by its title and keywords. */
export function buildSearchDocuments(
  entries: readonly SearchEntry[],
  { sections, concepts, cards }: PageContent,
): readonly SearchDocument[] {
  const passagesByPath = new Map<string, readonly Passage[]>();
  for (const section of sections) {
    passagesByPath.set(`/learn/${section.module}/${section.id}/`, listSectionPassages(section));
  }
  for (const { id, meaning, summary, explanation } of concepts) {
    const summaryPassages = [meaning, ...Object.values(summary ?? {})].map((text) => ({
      text: markupToPlainText(text),
    }));
    const paragraphs = explanation.map((paragraph) => ({ id: paragraph.id, text: markupToPlainText(paragraph.text) }));
    passagesByPath.set(`/concepts/${id}/`, [...summaryPassages, ...paragraphs]);
  }
  return [
    ...entries.map(({ texts = [], ...entry }) => ({
      ...entry,
      passages: passagesByPath.get(entry.path) ?? texts.map((text) => ({ text })),
    })),
    ...cards.map(cardToDocument),
  ];
}

function listSectionPassages(section: Lesson): readonly Passage[] {
  const blockPassages = getLessonBlocks(section).flatMap((block) => {
    const texts = [...getBlockProse(block).map(markupToPlainText), ...(block.kind === 'code' ? block.lines : [])];
    return texts.length > 0 ? [{ id: block.id, text: texts.join(block.kind === 'table' ? ' · ' : ' ') }] : [];
  });
  // The end of a section has no URL of its own, so its closing question links to the last block with text.
  const question = section.ask && `Closing question: ${markupToPlainText(section.ask.text)}`;
  const closingPassages = question ? blockPassages.slice(-1).map(({ id }) => ({ id, text: question })) : [];
  const summary = getSummaryTexts(section).map(markupToPlainText).join(' ');
  return [...blockPassages, ...(summary ? [{ id: SUMMARY_ID, text: summary }] : []), ...closingPassages];
}

function cardToDocument({ id, prompt, answer, note, module }: DeckCard): SearchDocument {
  // A cloze card has no `answer`. Its back is the prompt without the `{{ }}` markers, and its title hides the cloze.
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
