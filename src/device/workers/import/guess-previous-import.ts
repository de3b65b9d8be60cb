/** Guesses which of the learner's imports a file is a newer version of. */
import { type DeckImport, parseImportLabelName, PASTED_IMPORT_NAME } from '#study/progress/decks/imports.ts';
import type { CardMatchResult } from './match-cards.ts';

export interface PreviousImportGuess {
  readonly earlier: DeckImport;
  /** Whether the file has that import's name and one of its cards, so that it may join it without the learner's word. */
  readonly isLikely: boolean;
}

export function guessPreviousImport(
  name: string,
  matching: CardMatchResult,
  imports: readonly DeckImport[],
): PreviousImportGuess | undefined {
  const { cards, groups, inFile } = matching;
  const added = new Set(cards.filter(({ foundBy }) => !foundBy).map(({ index }) => index));
  const collisions = new Set(
    groups
      .filter(({ rows }) => rows.some(({ index }) => added.has(index)))
      .flatMap(({ own, paired }) => [...own, ...paired]),
  );
  const rated = imports.map((earlier) => {
    const shared = [...earlier.keys].filter((key) => inFile.has(key)).length;
    // The same card says twice as much as the same question.
    const score = 2 * shared + [...earlier.keys].filter((key) => collisions.has(key) && !inFile.has(key)).length;
    const isNamesake = name !== PASTED_IMPORT_NAME && stemOf(name) === stemOf(parseImportLabelName(earlier.label));
    return { earlier, score, isNamesake, isFirst: isNamesake && score > 0, isLikely: isNamesake && shared > 0 };
  });
  return rated
    .filter(({ score, isNamesake }) => score > 0 || isNamesake)
    .sort((one, other) => Number(other.isFirst) - Number(one.isFirst) || other.score - one.score)[0];
}

/** A browser calls the second download of a file "deck (1).apkg". */
const stemOf = (name: string): string =>
  name
    .slice(0, 60)
    .toLowerCase()
    .replace(/(?: ?\(\d+\))?(?:\.\w+)?$/, '');
