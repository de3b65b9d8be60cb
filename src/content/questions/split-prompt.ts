/**
 * Captures a prompt's facts (group 1) and its final question (group 2), such as "A crashes." and "Who leads?". It
 * doesn't match if markup from the earlier sentences could extend into the question.
 */
const FACTS_AND_QUESTION = /^(.*\.”?) (\p{Lu}(?:[^.*`[\]“”]|`[^`]+`|\*[^*.]+\*)*\?)$/su;

/**
 * Separates a prompt's question from the facts before it, so that only the question is bold. If it can't be split,
 * `facts` is `undefined` and `question` is the whole prompt.
 */
export function splitPrompt(prompt: string): { readonly facts: string | undefined; readonly question: string } {
  const [, facts, question = prompt] = FACTS_AND_QUESTION.exec(prompt) ?? [];
  return { facts, question };
}
