/** Models learners who answer a case without understanding it. A guesser scores if it picks the flaw. */
import { markupToPlainText } from '#content/text/markup.ts';
import type { CaseDesign } from '../cases.ts';
import type { Course } from '../course.ts';
import { extractMeaningfulWords } from '../meaningful-words.ts';
import {
  computeGuessChance,
  createFamiliarWordsStrategy,
  invertStrategy,
  rankByLength,
  type GuessingStrategy,
} from './guesser.ts';

export interface CaseGuesser {
  /** Completes "picking …". */
  readonly description: string;
  /** Returns the chance that it answers this design correctly, from 0 to 1. */
  readonly guess: (design: CaseDesign) => number;
}

const SENTENCE_POSITIONS = [1, 2, 3, 4, 5] as const;

export const approvingGuesser: CaseGuesser = { description: 'approval', guess: ({ flaw }) => (flaw ? 0 : 1) };

export const positionGuessers: readonly CaseGuesser[] = SENTENCE_POSITIONS.map((position) => ({
  description: `sentence ${position}`,
  guess: ({ flaw, sentences }) => (flaw && sentences[position - 1]?.id === flaw.sentence ? 1 : 0),
}));

/** Returns the guessers that go by the sentences' wording. They never approve a design. */
export function listWordingGuessers(course: Course): readonly CaseGuesser[] {
  const rankByEcho = createFamiliarWordsStrategy<CaseDesign>(({ requirements }) =>
    extractMeaningfulWords([requirements]),
  );
  return [
    createGuesser('the longest sentence', rankByLength),
    createGuesser('the shortest sentence', invertStrategy(rankByLength)),
    createGuesser('the sentence with the most glossary terms', createJargonStrategy(course)),
    createGuesser('the sentence with the most words from the requirements', rankByEcho),
    createGuesser('the sentence with the fewest words from the requirements', invertStrategy(rankByEcho)),
  ];
}

/** Returns the number of these designs that a guesser is expected to answer correctly. */
export const countCorrectGuesses = (designs: readonly CaseDesign[], { guess }: CaseGuesser): number =>
  designs.reduce((sum, design) => sum + guess(design), 0);

function createGuesser(description: string, strategy: GuessingStrategy<CaseDesign>): CaseGuesser {
  const guess = (design: CaseDesign): number => {
    const options = design.sentences.map(({ id, text }) => ({ text, isRight: id === design.flaw?.sentence }));
    return computeGuessChance(options, design, strategy);
  };
  return { description, guess };
}

/** Ranks a sentence by the number of concepts that it mentions, by their name or an alias, singular or plural. */
function createJargonStrategy({ concepts }: Course): GuessingStrategy<CaseDesign> {
  const termsByConcept = concepts.map(({ value: { name, aliases } }) => [name, ...aliases].map(normaliseWords));
  return ({ text }) => {
    const words = ` ${normaliseWords(markupToPlainText(text))} `;
    const isMentioned = (term: string): boolean => words.includes(` ${term} `) || words.includes(` ${term}s `);
    return termsByConcept.filter((terms) => terms.some(isMentioned)).length;
  };
}

/** Returns the words in lower case, separated by single spaces, so that "Last writer wins" matches with hyphens too. */
const normaliseWords = (text: string): string => (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).join(' ');
