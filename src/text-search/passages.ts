/** Finds the place in a section or concept that matches. The texts come from the files of their pages, not the index. */
import type { SearchEntry } from '#content/compiled.ts';
import { plainText } from '#content/markup.ts';
import { blocksOf, proseOf } from '#content/minutes.ts';
import type { Section } from '#content/section.ts';
import type { Concept } from '#content/track.ts';
import { stemOf } from './spelling.ts';
import { wordsOf } from './word-index.ts';

export interface Passage {
  /** The id of its block or paragraph. */
  readonly id: string;
  readonly text: string;
  readonly stems: string;
}

/** The passages of each page, by its path. */
export type Passages = ReadonlyMap<string, readonly Passage[]>;

const knownStems = new Map<string, string>();

/** The stems of a text with a space on both sides of each, so that `includes` finds whole words and phrases. */
export function stemsOf(text: string): string {
  const words = wordsOf(text);
  for (const word of words) if (!knownStems.has(word)) knownStems.set(word, stemOf(word));
  return ` ${words.map((word) => knownStems.get(word)).join(' ')} `;
}

const passage = (id: string, text: string): Passage => ({ id, text, stems: stemsOf(text) });

export function passagesOf(sections: readonly Section[], concepts: readonly Concept[]): Passages {
  const pages = new Map<string, readonly Passage[]>();
  for (const section of sections) pages.set(`/learn/${section.module}/${section.id}/`, inSection(section));
  for (const concept of concepts) {
    const own = concept.explanation.map(({ id, text }) => passage(id, plainText(text)));
    pages.set(`/concepts/${concept.id}/`, own);
  }
  return pages;
}

function inSection(section: Section): readonly Passage[] {
  const inBlocks = blocksOf(section).flatMap((block) => {
    const texts = [...proseOf(block).map(plainText), ...(block.kind === 'code' ? block.lines : [])];
    return texts.length > 0 ? [passage(block.id, texts.join(block.kind === 'table' ? ' · ' : ' '))] : [];
  });
  const headings = section.screens.flatMap(({ title, blocks: [first] }) => (first ? [passage(first.id, title)] : []));
  // The end of a section has no address, so its question leads to the last text before it.
  const closing = inBlocks.slice(-1).map(({ id }) => passage(id, `Closing question: ${plainText(section.ask.text)}`));
  return [...inBlocks, ...headings, ...closing];
}

/**
 * The first passage with the whole query, or else the one with most of the `meant` words, cut to begin near the match.
 * There is none if the title or the definition has the query, because then the page is best read from its top.
 */
export function passageFor(passages: Passages, entry: SearchEntry, query: string, meant: readonly string[]) {
  const phrase = stemsOf(query);
  if (stemsOf(entry.kind === 'concept' ? `${entry.title} ${entry.about}` : entry.title).includes(phrase)) return;
  const wanted = meant.map((word) => [` ${stemOf(word)} `, ` ${word}`]);
  const fit = ({ stems }: Passage) =>
    wanted.filter((forms) => forms.some((form) => stems.includes(form))).length + Number(stems.includes(phrase));
  const bestOf = (all: readonly Passage[]) => all.toSorted((one, other) => fit(other) - fit(one))[0];
  const best = bestOf(passages.get(entry.path) ?? []);
  if (!best || fit(best) === 0) return;
  const sentence =
    bestOf(
      best.text
        .replaceAll(/([.?!]) /g, '$1\0')
        .split('\0')
        .map((text) => passage(best.id, text)),
    ) ?? best;
  const rest = best.text.slice(best.text.indexOf(sentence.text));
  return { id: best.id, text: cutBefore(rest, sentence.stems.includes(phrase) ? [phrase] : wanted.flat()) };
}

/** So many words fit into the lines of a result on a phone. */
const WORDS_IN_VIEW = 10;

/** Drops the start of a long sentence, so that the first of the `wanted` stems is in view. */
function cutBefore(text: string, wanted: readonly string[]): string {
  const words = text.split(' ');
  const end = words.findIndex((_, at) => {
    const stems = stemsOf(words.slice(0, at + 1).join(' '));
    return wanted.some((each) => stems.includes(each));
  });
  return end <= WORDS_IN_VIEW ? text : `… ${words.slice(end - WORDS_IN_VIEW / 2).join(' ')}`;
}
