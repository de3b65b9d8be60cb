export const EXPLAIN_TITLE = 'Explain it in your own words';

export const getExplainPath = (conceptId: string): string => `/concepts/${conceptId}/explain/`;

/** Returns the page of the prompt that a note's key refers to, or `undefined` for any other note. */
export function findExplanationPath(noteKey: string): string | undefined {
  const [, conceptId, promptName] = /^explain:([^/]+)\/([^:]+):/.exec(noteKey) ?? [];
  return conceptId && `${getExplainPath(conceptId)}#${promptName}`;
}

/** Returns the fragment that opens a prompt on its concept's page. */
export const getPromptFragment = (promptId: string): string => promptId.slice(promptId.indexOf('/') + 1);
