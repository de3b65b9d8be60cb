/** The fields of a design review: the system's name, an answer under the id of each question, and those named here. */
import { computeChecksum } from '#base/checksum.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Question, QuestionTrap } from '#content/track.ts';
import { listFieldNames, getFieldText, type WritingRow } from '#study/progress/writing/writing.ts';

export const CONFIG_FIELD_PREFIX = 'set-up:';

/** What the learner has said about a trap. These are words, because two devices may disagree and then show them. */
export const TRAP_APPLIES = 'It applies to us';
export const TRAP_RULED_OUT = 'Ruled out';
export const RISK_ACCEPTED = 'Accepted';

export const trapField = ({ id }: QuestionTrap): string => `trap:${id}`;

/** `path` is the address of a finding's run. */
export const acceptedField = (path: string): string => `accepted:${computeChecksum(path)}`;

/** Adding the same set-up again replaces it. */
export const configField = (path: string): string => CONFIG_FIELD_PREFIX + computeChecksum(path);

/** Says what a version of a field holds, because a configuration's JSON and an empty tick mean nothing to a learner. */
export function describeFieldVersion(field: string, text: string): string {
  if (field.startsWith('accepted:')) return text || 'Not accepted';
  if (!field.startsWith(CONFIG_FIELD_PREFIX)) return text;
  if (text === '') return 'Removed from the review';
  // Every release writes the title first.
  return `${/^\{"title":"([^"]+)"/.exec(text)?.[1] ?? 'The configuration'}, with the findings saved at that time`;
}

/** Whether the learner has typed the field, as opposed to having tapped a choice or added a set-up. */
export const isAnswerField = (field: string): boolean => field !== 'system' && !field.includes(':');

/** The ids of the questions that a review has answered, but that an update has removed from the course. */
export const findRetiredQuestionIds = (
  review: WritingRow,
  questions: readonly { readonly id: string }[],
): readonly string[] =>
  listFieldNames(review).filter(
    (field) => isAnswerField(field) && getFieldText(review, field) !== '' && questions.every(({ id }) => id !== field),
  );

export const formatSystemName = (system: string): string => system.trim() || 'Unnamed system';

/** The address names the open review, so that going back from a set-up leads to it again. */
export const designReviewQuery = (key: string): string => `?review=${encodeURIComponent(key)}`;
export const designReviewPath = (key: string): string => `/questions/review/${designReviewQuery(key)}`;

/** What the learner calls the fields of answers and traps. */
export const buildReviewFieldLabels = (
  questions: readonly Pick<Question, 'id' | 'text' | 'traps'>[],
): Readonly<Record<string, string>> =>
  Object.fromEntries(
    questions.flatMap(({ id, text, traps }) => [
      [id, `The answer to “${text}”`],
      ...traps.map((trap) => [
        trapField(trap),
        `Your choice for the trap ${markupToPlainText(trap.text).replace(/”.*/, '”')}`,
      ]),
    ]),
  );
