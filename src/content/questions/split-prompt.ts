/** The last sentence of a prompt, unless markup could reach into it from the sentences before. */
const FACTS_AND_QUESTION = /^(.*\.”?) (\p{Lu}(?:[^.*`[\]“”]|`[^`]+`|\*[^*.]+\*)*\?)$/su;

/** Separates a prompt's question from the facts before it, so that only the question is bold. */
export function splitPrompt(prompt: string): { readonly facts: string | undefined; readonly question: string } {
  const [, facts, question = prompt] = FACTS_AND_QUESTION.exec(prompt) ?? [];
  return { facts, question };
}
