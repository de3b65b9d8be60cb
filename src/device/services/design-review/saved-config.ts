/**
 * A set-up as a design review holds it: in the words that the search found on that day. So a review can be read and
 * exported without any model, and what somebody has signed off does not change with an update.
 */
import { modelRevisions } from '#simulation/design/revisions.ts';
import { unseenLossesOf } from '#simulation/design/unseen-losses.ts';
import { fieldNamesOf, rivalsOf, textOf, type Texts, type WritingRow } from '#study/progress/writing/writing.ts';
import { acceptedField, SET_UP_PREFIX, setUpField } from './review-fields.ts';
import { withoutWithdrawnWords } from './withdrawn-advice.ts';

/** In all its texts, backticks mark code. */
export interface FiledSetUp {
  readonly title: string;
  readonly path: string;
  readonly settings: readonly string[];
  /** First what the model is based on, then which faults were excluded and what it leaves out. */
  readonly limits: readonly string[];
  readonly findings: readonly FiledFinding[];
  /** The revision of the model that found them. A set-up without one has the first. */
  readonly revision?: number;
  /** The set-ups that it was compared with, under the name that every release reads. */
  readonly advice?: readonly FiledAlternative[];
}

export interface FiledAlternative {
  readonly title: string;
  /** Each can start with a label such as "Cost:". Line breaks separate paragraphs, and earlier releases ignore them. */
  readonly details: readonly string[];
  /** Always empty, and only stored because earlier releases refuse an entry without it. */
  readonly steps: readonly unknown[];
}

export interface FiledFinding {
  /** In every release, the first sentence gives the fault count and the rest is its caveat. */
  readonly headline: string;
  /**
   * What the finding is about, in order of preference. A review links to the finding from the question that lists its first
   * topic. If no question lists that one, the review tries the second topic, and so on.
   */
  readonly topics: readonly string[];
  /** The address of its run. Empty if the search found no harm, and then so is `details`. */
  readonly path: string;
  /** What happens, and which alternatives do better. */
  readonly details: readonly string[];
  /** The harm in a few words. */
  readonly title?: string;
  /** The severity of its harm. The first revision of the models stored neither this nor `faults`. */
  readonly rank?: string;
  /** If the search found no harm, how few faults are known to cause it outside the model. */
  readonly faults?: number;
}

export interface HeldSetUp extends FiledSetUp {
  readonly field: string;
  /** When it was added, in UTC ms. */
  readonly at: number;
  /** Whether its model has been corrected since. */
  readonly isOutOfDate: boolean;
  /** Whether it was filed with advice that is no longer shown. */
  readonly hasWithdrawnAdvice: boolean;
  /** Those of today, also for a set-up that was filed before they were known. */
  readonly unseenLosses: readonly string[];
}

/** In the order in which they were added. A field that does not hold a set-up is left out, since a backup can hold anything. */
export const setUpsOf = (review: WritingRow): readonly HeldSetUp[] =>
  fieldNamesOf(review)
    .filter((field) => field.startsWith(SET_UP_PREFIX))
    .flatMap((field) => {
      const latest = rivalsOf(review, field).find(({ text }) => text !== '');
      const setUp = parsed(latest?.text ?? '');
      if (!latest || !isFiledSetUp(setUp)) return [];
      return {
        ...setUp,
        ...withoutWithdrawnWords(setUp),
        field,
        at: latest.at,
        isOutOfDate: isOutOfDate(setUp),
        unseenLosses: unseenLossesIn(setUp),
      };
    });

const modelOf = (path: string): string => path.split('/')[2] ?? '';

const isOutOfDate = ({ path, revision = 1 }: FiledSetUp): boolean =>
  !import.meta.env.WITHOUT_LAB && revision < (modelRevisions[modelOf(path)] ?? 1);

const unseenLossesIn = ({ path }: FiledSetUp): readonly string[] =>
  import.meta.env.WITHOUT_LAB
    ? []
    : unseenLossesOf(modelOf(path), Object.fromEntries(new URLSearchParams(path.split('#')[1])));

/**
 * The fields that add a set-up to a review, or replace it there. A risk was accepted as it was worded then, so it is open
 * again if it now reads differently.
 */
export function textsForAdding(setUp: FiledSetUp, review: WritingRow | undefined): Texts {
  const earlier = (review ? setUpsOf(review) : []).find(({ path }) => path === setUp.path)?.findings ?? [];
  const changed = setUp.findings.filter(
    ({ path, headline }) => path !== '' && !earlier.some((one) => one.path === path && one.headline === headline),
  );
  const reopened = changed.map(({ path }) => [acceptedField(path), ''] as const);
  return { ...Object.fromEntries(reopened), [setUpField(setUp.path)]: JSON.stringify(setUp) };
}

/** How many of the review's accepted risks would be open again after adding the set-up. */
export const reopenedCount = (setUp: FiledSetUp, review: WritingRow): number =>
  Object.entries(textsForAdding(setUp, review)).filter(([field, text]) => text === '' && textOf(review, field) !== '')
    .length;

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

const isText = (value: unknown): value is string => typeof value === 'string';
const areAll = (value: unknown, fits: (each: unknown) => boolean): boolean => Array.isArray(value) && value.every(fits);
const areTexts = (value: unknown): boolean => areAll(value, isText);
/** It can neither leave the app nor end a link in Markdown. */
const isDesignPath = (value: unknown): boolean => isText(value) && /^\/design\/[\w/?#&=%,.*~!'()-]*$/.test(value);

function isFiledSetUp(value: unknown): value is FiledSetUp {
  const { title, path, settings, limits, findings, advice = [] } = Object(value) as Record<string, unknown>;
  const isWhole = isText(title) && isDesignPath(path) && areTexts(settings) && areTexts(limits);
  return isWhole && areAll(findings, isFiledFinding) && areAll(advice, isFiledAlternative);
}

function isFiledAlternative(value: unknown): boolean {
  const { title, details } = Object(value) as Record<string, unknown>;
  return isText(title) && areTexts(details);
}

function isFiledFinding(value: unknown): boolean {
  const { headline, title = '', topics, path, details } = Object(value) as Record<string, unknown>;
  return areTexts([headline, title]) && areTexts(topics) && (path === '' || isDesignPath(path)) && areTexts(details);
}
