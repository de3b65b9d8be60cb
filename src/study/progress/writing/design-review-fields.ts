/**
 * In a design review, the learner answers the course's questions about their own system. The review is stored as a
 * writing, with these fields:
 *
 * - `system`: the system's name.
 * - A question's ID: the answer to that question.
 * - `trap:<id>`: whether a trap (an answer that sounds good but isn't) applies to them.
 * - `set-up:<checksum>`: a configuration from the design tool, as JSON (see `saved-config.ts`).
 * - `accepted:<checksum>`: whether they accept a risk that was found in a configuration.
 */
import { computeChecksum } from '#base/checksum.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Question, QuestionTrap } from '#content/track.ts';
import { listFieldNames, getFieldText, type WritingRow } from './writing.ts';

export const CONFIG_FIELD_PREFIX = 'set-up:';

/**
 * The learner's choices for traps and risks. They're stored as readable text, because both versions are displayed if
 * two devices disagree.
 */
export const TRAP_APPLIES = 'It applies to us';
export const TRAP_RULED_OUT = 'Ruled out';
export const RISK_ACCEPTED = 'Accepted';

export const trapField = ({ id }: QuestionTrap): string => `trap:${id}`;

/** Returns the name of the field that says whether a risk is accepted. `path` is the URL path of its finding's run. */
export const acceptedField = (path: string): string => `accepted:${computeChecksum(path)}`;

/**
 * Returns the name of a configuration's field. It depends only on the configuration's URL path, so adding the same
 * configuration again replaces it.
 */
export const configField = (path: string): string => CONFIG_FIELD_PREFIX + computeChecksum(path);

/**
 * Returns one version of a field as text for the learner, to whom a configuration's JSON or an unticked box's empty
 * string would mean nothing.
 */
export function describeFieldVersion(field: string, text: string): string {
  if (field.startsWith('accepted:')) return text || 'Not accepted';
  if (!field.startsWith(CONFIG_FIELD_PREFIX)) return text;
  if (text === '') return 'Removed from the review';
  return `${findConfigTitle(text) ?? 'The configuration'}, with the findings saved at that time`;
}

/** The title is always the first key in a configuration's JSON. */
const findConfigTitle = (json: string): string | undefined => /^\{"title":"([^"]+)"/.exec(json)?.[1];

/** Whether the field holds a typed answer, rather than the system's name, a choice or a configuration. */
export const isAnswerField = (field: string): boolean => field !== 'system' && !field.includes(':');

/** Returns the IDs of the questions that the review answers, but that an update has removed from the course. */
export const findRetiredQuestionIds = (
  review: WritingRow,
  questions: readonly { readonly id: string }[],
): readonly string[] =>
  listFieldNames(review).filter(
    (field) => isAnswerField(field) && getFieldText(review, field) !== '' && questions.every(({ id }) => id !== field),
  );

export const formatSystemName = (system: string): string => system.trim() || 'Unnamed system';

/** Returns a review's name for a list. An unnamed one is identified by its products, as in "Unnamed system (Kafka)". */
export function formatReviewName(review: WritingRow): string {
  const system = getFieldText(review, 'system');
  const titles = listFieldNames(review)
    .filter((field) => field.startsWith(CONFIG_FIELD_PREFIX))
    .flatMap((field) => findConfigTitle(getFieldText(review, field)) ?? []);
  const products = system.trim() === '' ? [...new Set(titles)].join(', ') : '';
  return formatSystemName(system) + (products && ` (${products})`);
}

/** The URL identifies the open review, so that going back from a configuration returns to it. */
export const designReviewQuery = (key: string): string => `?review=${encodeURIComponent(key)}`;
export const designReviewPath = (key: string): string => `/questions/review/${designReviewQuery(key)}`;

/** Returns the labels that the learner sees for the answer and trap fields, by field name. */
export const buildReviewFieldLabels = (
  questions: readonly Pick<Question, 'id' | 'text' | 'traps'>[],
): Readonly<Record<string, string>> =>
  Object.fromEntries(
    questions.flatMap(({ id, text, traps }) => [
      [id, `The answer to “${text}”`],
      ...traps.map((trap) => [
        trapField(trap),
        // Keep only the trap's opening quotation, without the explanation that follows.
        `Your choice for the trap ${markupToPlainText(trap.text).replace(/”.*/, '”')}`,
      ]),
    ]),
  );
