/** Two questions in a row that open with the same words look like one question that is asked twice. */
const OPENING_WORDS = 5;

export const getOpeningWords = (prompt: string): string => prompt.split(' ', OPENING_WORDS).join(' ');

/** Reorders questions as little as needed to keep those apart that open alike. That works unless most of them do. */
export function separateSameOpenings<Question>(
  questions: readonly Question[],
  promptOf: (question: Question) => string,
): readonly Question[] {
  const left = questions.map((question) => ({ question, opening: getOpeningWords(promptOf(question)) }));
  const ordered: typeof left = [];
  while (left.length > 0) {
    const fitting = left.filter(({ opening }) => opening !== ordered.at(-1)?.opening);
    // An opening that more than half of the rest have must come now, or two of them would meet at the end.
    const urgent = fitting.find(
      ({ opening }) => 2 * left.filter((each) => each.opening === opening).length > left.length,
    );
    const next = urgent ?? fitting[0];
    ordered.push(...left.splice(next ? left.indexOf(next) : 0, 1));
  }
  return ordered.map(({ question }) => question);
}
