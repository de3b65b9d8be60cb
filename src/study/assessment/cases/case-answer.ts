/** How an answer to a case is stored and marked. Only the sentence counts. */
import type { CaseItem } from '#content/questions/case.ts';
import type { AnswerForms, MarkResult } from '../response.ts';

/** `filled` has the chosen `sentence` and, unless that's `APPROVAL`, the `question` that the learner would ask. */
export interface CaseResponse extends Pick<AnswerForms, 'filled'> {
  readonly kind: 'case';
}

/** Takes the place of a sentence's ID if the learner approves the design. No ID has capitals. */
export const APPROVAL = 'APPROVED';

export const getCaseKey = ({ flaw }: CaseItem): string => flaw?.sentence ?? APPROVAL;

/** Returns `undefined` until the learner has approved the design, or picked both a sentence and a question. */
export function buildCaseResponse({ sentence, question }: AnswerForms['filled']): CaseResponse | undefined {
  if (sentence === APPROVAL) return { kind: 'case', filled: { sentence } };
  return sentence && question ? { kind: 'case', filled: { sentence, question } } : undefined;
}

export function markCase(item: CaseItem, { filled }: CaseResponse): MarkResult {
  const isRight = filled.sentence === getCaseKey(item);
  return { isRight, score: Number(isRight) };
}

export const isCaseAnswer = ({ response }: { readonly response: { readonly kind: string } }): boolean =>
  response.kind === 'case';
