/** Two consecutive questions that start with the same words look like one question asked twice. */
const OPENING_WORD_COUNT = 5;

export const getOpeningWords = (prompt: string): string => prompt.split(' ', OPENING_WORD_COUNT).join(' ');

/**
 * Reorders questions so that no two neighbours start with the same words, and otherwise keeps their order. If too many
 * questions share an opening, some of them stay adjacent.
 */
export function separateSameOpenings<Question>(
  questions: readonly Question[],
  getPrompt: (question: Question) => string,
): readonly Question[] {
  const remainingEntries = questions.map((question) => ({ question, opening: getOpeningWords(getPrompt(question)) }));
  const orderedEntries: typeof remainingEntries = [];
  while (remainingEntries.length > 0) {
    const candidates = remainingEntries.filter(({ opening }) => opening !== orderedEntries.at(-1)?.opening);
    // If more than half of the remaining questions share an opening, one of them has to go next, or two would end up
    // adjacent.
    const majorityEntry = candidates.find(
      ({ opening }) =>
        2 * remainingEntries.filter((entry) => entry.opening === opening).length > remainingEntries.length,
    );
    const nextEntry = majorityEntry ?? candidates[0];
    orderedEntries.push(...remainingEntries.splice(nextEntry ? remainingEntries.indexOf(nextEntry) : 0, 1));
  }
  return orderedEntries.map(({ question }) => question);
}
