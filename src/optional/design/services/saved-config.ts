/**
 * A design review stores each configuration with its findings as text, worded as they were on the day of the search.
 * That way, the review can be read and exported without loading a model, and an update can't change what someone has
 * signed off.
 */
import { parseJsonOrNull } from '#base/parse-json.ts';
import { modelRevisions } from '#optional/design/rules/revisions.ts';
import { listUnseenLosses } from '#optional/design/rules/unseen-losses.ts';
import {
  listFieldNames,
  listConflictingVersions,
  getFieldText,
  type FieldTexts,
  type WritingRow,
} from '#study/progress/writing/writing.ts';
import { acceptedField, CONFIG_FIELD_PREFIX, configField } from '#study/progress/writing/design-review-fields.ts';
import { removeWithdrawnAdvice } from './withdrawn-advice.ts';

/** In all of these strings, backticks mark code. */
export interface SavedDesignConfig {
  readonly title: string;
  /** The URL path of the configuration in the design tool. */
  readonly path: string;
  /** The configuration's settings, described in words. */
  readonly settings: readonly string[];
  /**
   * The first entry says what the model is based on. The rest list the excluded faults and what the model leaves out.
   */
  readonly limits: readonly string[];
  readonly findings: readonly SavedFinding[];
  /** The revision of the model that produced the findings. Defaults to 1. */
  readonly revision?: number;
  /** The alternative configurations that this one was compared with. */
  readonly advice?: readonly SavedAlternative[];
}

export interface SavedAlternative {
  readonly title: string;
  /** Each can start with a label such as "Cost:". Line breaks separate paragraphs. */
  readonly details: readonly string[];
}

/** The search's result for one harm, such as a lost write, whether or not it found a run that causes the harm. */
export interface SavedFinding {
  /** The first sentence gives the fault count and the rest is its caveat. */
  readonly headline: string;
  /**
   * What the finding is about, in order of preference. A review links to the finding from the question that lists its
   * first topic. If no question lists that topic, the review tries the second, and so on.
   */
  readonly topics: readonly string[];
  /** The URL path of the finding's run. If the search found no harm, both this and `details` are empty. */
  readonly path: string;
  /** What happens, and which alternatives do better. */
  readonly details: readonly string[];
  /** The harm in a few words. */
  readonly title?: string;
  /** The harm's severity. The first revision of the models stored neither this nor `faults`. */
  readonly rank?: string;
  /**
   * The number of faults in the finding's run. If the search found no harm, this is the fewest faults that are known to
   * cause the harm outside the model, if any.
   */
  readonly faults?: number;
}

export interface LoadedDesignConfig extends SavedDesignConfig {
  /** The name of the review field that stores this configuration. */
  readonly field: string;
  /** When the configuration was added to the review, in UTC ms. */
  readonly at: number;
  /** Whether its model or its warnings have been corrected since it was saved. */
  readonly isOutOfDate: boolean;
  /** Whether it was saved with advice that's no longer shown. */
  readonly hasWithdrawnAdvice: boolean;
  /**
   * Ways to lose data that the model can't detect. This is the current list, even if the configuration was saved
   * earlier.
   */
  readonly unseenLosses: readonly string[];
}

/**
 * Returns the configurations in the order they were added. Invalid ones are skipped, because a backup can contain
 * anything.
 */
export const parseSavedConfigs = (review: WritingRow): readonly LoadedDesignConfig[] =>
  listFieldNames(review)
    .filter((field) => field.startsWith(CONFIG_FIELD_PREFIX))
    .flatMap((field) => {
      // If two devices disagree, a saved configuration wins over its removal (an empty text).
      const latestVersion = listConflictingVersions(review, field).find(({ text }) => text !== '');
      const config = parseJsonOrNull(latestVersion?.text ?? '');
      if (!latestVersion || !isSavedConfig(config)) return [];
      return {
        ...config,
        ...removeWithdrawnAdvice(config),
        field,
        at: latestVersion.at,
        isOutOfDate: isOutOfDate(config),
        unseenLosses: getUnseenLosses(config),
      };
    });

/** A configuration's path has the form `/design/<model>/#<settings>`. */
const getModelId = (path: string): string => path.split('/')[2] ?? '';

const isOutOfDate = (config: SavedDesignConfig): boolean =>
  !import.meta.env.WITHOUT_LAB && getRevision(config) < (modelRevisions[getModelId(config.path)] ?? 1);

/**
 * Versions 1.6.0 to 2.0.0 saved revision 5's warnings, but still numbered them 4. They're also the only ones that saved
 * revision 4 with this note on the search's scope.
 */
const getRevision = ({ revision = 1, limits }: SavedDesignConfig): number =>
  revision === 4 && limits.some((limit) => limit.includes('not every kind of fault for every question')) ? 5 : revision;

const getUnseenLosses = ({ path }: SavedDesignConfig): readonly string[] =>
  import.meta.env.WITHOUT_LAB
    ? []
    : listUnseenLosses(getModelId(path), Object.fromEntries(new URLSearchParams(path.split('#')[1])));

/**
 * Returns the fields that add a configuration to a review, or replace it. The learner accepted each risk as it was
 * worded at the time, so the acceptance is cleared if the headline has changed.
 */
export function buildAddConfigFields(config: SavedDesignConfig, review: WritingRow | undefined): FieldTexts {
  const previousFindings =
    (review ? parseSavedConfigs(review) : []).find(({ path }) => path === config.path)?.findings ?? [];
  const changedFindings = config.findings.filter(
    ({ path, headline }) =>
      path !== '' && !previousFindings.some((previous) => previous.path === path && previous.headline === headline),
  );
  const clearedAcceptances = changedFindings.map(({ path }) => [acceptedField(path), ''] as const);
  return { ...Object.fromEntries(clearedAcceptances), [configField(config.path)]: JSON.stringify(config) };
}

/**
 * Returns the review's configurations that this one might be a changed version of. There are none if the review has
 * exactly this configuration, because adding it then just updates its findings.
 */
export function findReplaceableConfigs<Config extends LoadedDesignConfig>(
  { path }: SavedDesignConfig,
  reviewConfigs: readonly Config[],
): readonly Config[] {
  const sameModelConfigs = reviewConfigs.filter((config) => getModelId(config.path) === getModelId(path));
  return sameModelConfigs.some((config) => config.path === path) ? [] : sameModelConfigs;
}

/** Counts the accepted risks that adding this configuration to the review would reopen. */
export const countReopenedRisks = (config: SavedDesignConfig, review: WritingRow): number =>
  Object.entries(buildAddConfigFields(config, review)).filter(
    ([field, text]) => text === '' && getFieldText(review, field) !== '',
  ).length;

const isString = (value: unknown): value is string => typeof value === 'string';
const isArrayOf = (value: unknown, isValidItem: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.every(isValidItem);
const isStringArray = (value: unknown): boolean => isArrayOf(value, isString);
/** The allowed characters ensure that the path can neither lead out of the app nor terminate a Markdown link. */
const isDesignPath = (value: unknown): boolean => isString(value) && /^\/design\/[\w/?#&=%,.*~!'()-]*$/.test(value);

function isSavedConfig(value: unknown): value is SavedDesignConfig {
  const { title, path, settings, limits, findings, advice = [] } = Object(value) as Record<string, unknown>;
  const hasValidFields = isString(title) && isDesignPath(path) && isStringArray(settings) && isStringArray(limits);
  return hasValidFields && isArrayOf(findings, isSavedFinding) && isArrayOf(advice, isSavedAlternative);
}

function isSavedAlternative(value: unknown): boolean {
  const { title, details } = Object(value) as Record<string, unknown>;
  return isString(title) && isStringArray(details);
}

function isSavedFinding(value: unknown): boolean {
  const { headline, title = '', topics, path, details } = Object(value) as Record<string, unknown>;
  return (
    isStringArray([headline, title]) &&
    isStringArray(topics) &&
    (path === '' || isDesignPath(path)) &&
    isStringArray(details)
  );
}
