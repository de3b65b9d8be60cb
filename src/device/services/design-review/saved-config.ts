/**
 * A set-up as a design review holds it: in the words that the search found on that day. So a review can be read and
 * exported without any model, and what somebody has signed off does not change with an update.
 */
import { modelRevisions } from '#simulation/design/revisions.ts';
import { listUnseenLosses } from '#simulation/design/unseen-losses.ts';
import {
  listFieldNames,
  listConflictingVersions,
  getFieldText,
  type FieldTexts,
  type WritingRow,
} from '#study/progress/writing/writing.ts';
import { acceptedField, CONFIG_FIELD_PREFIX, configField } from './review-fields.ts';
import { removeWithdrawnAdvice } from './withdrawn-advice.ts';

/** In all its texts, backticks mark code. */
export interface SavedDesignConfig {
  readonly title: string;
  readonly path: string;
  readonly settings: readonly string[];
  /** First what the model is based on, then which faults were excluded and what it leaves out. */
  readonly limits: readonly string[];
  readonly findings: readonly SavedFinding[];
  /** The revision of the model that found them. A set-up without one has the first. */
  readonly revision?: number;
  /** The set-ups that it was compared with, under the name that every release reads. */
  readonly advice?: readonly SavedAlternative[];
}

export interface SavedAlternative {
  readonly title: string;
  /** Each can start with a label such as "Cost:". Line breaks separate paragraphs, and earlier releases ignore them. */
  readonly details: readonly string[];
  /** Always empty, and only stored because earlier releases refuse an entry without it. */
  readonly steps: readonly unknown[];
}

export interface SavedFinding {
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

export interface LoadedDesignConfig extends SavedDesignConfig {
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
export const parseSavedConfigs = (review: WritingRow): readonly LoadedDesignConfig[] =>
  listFieldNames(review)
    .filter((field) => field.startsWith(CONFIG_FIELD_PREFIX))
    .flatMap((field) => {
      const latest = listConflictingVersions(review, field).find(({ text }) => text !== '');
      const setUp = parsed(latest?.text ?? '');
      if (!latest || !isFiledSetUp(setUp)) return [];
      return {
        ...setUp,
        ...removeWithdrawnAdvice(setUp),
        field,
        at: latest.at,
        isOutOfDate: isOutOfDate(setUp),
        unseenLosses: unseenLossesIn(setUp),
      };
    });

const modelOf = (path: string): string => path.split('/')[2] ?? '';

const isOutOfDate = ({ path, revision = 1 }: SavedDesignConfig): boolean =>
  !import.meta.env.WITHOUT_LAB && revision < (modelRevisions[modelOf(path)] ?? 1);

const unseenLossesIn = ({ path }: SavedDesignConfig): readonly string[] =>
  import.meta.env.WITHOUT_LAB
    ? []
    : listUnseenLosses(modelOf(path), Object.fromEntries(new URLSearchParams(path.split('#')[1])));

/**
 * The fields that add a set-up to a review, or replace it there. A risk was accepted as it was worded then, so it is open
 * again if it now reads differently.
 */
export function buildAddConfigFields(setUp: SavedDesignConfig, review: WritingRow | undefined): FieldTexts {
  const earlier = (review ? parseSavedConfigs(review) : []).find(({ path }) => path === setUp.path)?.findings ?? [];
  const changed = setUp.findings.filter(
    ({ path, headline }) => path !== '' && !earlier.some((one) => one.path === path && one.headline === headline),
  );
  const reopened = changed.map(({ path }) => [acceptedField(path), ''] as const);
  return { ...Object.fromEntries(reopened), [configField(setUp.path)]: JSON.stringify(setUp) };
}

/** How many of the review's accepted risks would be open again after adding the set-up. */
export const countReopenedRisks = (setUp: SavedDesignConfig, review: WritingRow): number =>
  Object.entries(buildAddConfigFields(setUp, review)).filter(
    ([field, text]) => text === '' && getFieldText(review, field) !== '',
  ).length;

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

function isFiledSetUp(value: unknown): value is SavedDesignConfig {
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
