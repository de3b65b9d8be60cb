/**
 * Turns the alternatives that were saved with a review's configurations into lettered options. An alternative is a
 * changed configuration that the design tool compared with the learner's own.
 */
import type { SavedAlternative, SavedFinding, LoadedDesignConfig } from './saved-config.ts';

export interface ReviewConfig extends LoadedDesignConfig {
  /** The title, plus a number if the review has several configurations of the same product. */
  readonly name: string;
  readonly options: readonly ReviewOption[];
}

export interface ReviewOption extends SavedAlternative {
  readonly letter: string;
  /** The downside that the search found, as in "but it gets easier to stop writes". Empty if there's none. */
  readonly downside: string;
}

export interface OptionSection {
  /** Empty if its paragraphs were saved without a label. */
  readonly label: string;
  readonly paragraphs: readonly string[];
}

export const CHANGE_LABEL = 'What differs';
export const PITFALL_LABEL = 'Before you change this';

/**
 * Matches the URL of a source, which is stored as "name (URL)". Links show the URL's host, so that stored text can't
 * disguise where they lead.
 */
export const SOURCE_URL_PATTERN = /(https:\/\/[\w.-]+\/[^\s()]*)(?=\)[;.])/g;
export const getUrlHost = (url: string): string => url.split('/')[2] ?? '';

/** Gives each configuration its name and options. The letters continue from one configuration to the next. */
export function addReviewOptions(configs: readonly LoadedDesignConfig[]): readonly ReviewConfig[] {
  const alternatives = configs.flatMap(({ advice = [] }) => advice);
  return configs.map((config) => ({
    ...config,
    name: getConfigName(config, configs),
    options: (config.advice ?? []).map((alternative) => ({
      ...alternative,
      letter: toOptionLetter(alternatives.indexOf(alternative)),
      downside: findSetback(alternative, config),
    })),
  }));
}

/**
 * Whether a finding's detail says that this option does better. The quoted title is the only stored link between the
 * two. The older sentence "What helps" doesn't count, because it could list changes that only help together.
 */
export const mentionsOption = (detail: string, { title }: SavedAlternative): boolean =>
  detail.includes('verdict is better with') && detail.includes(`“${title}”`);

export const findOptionsForFinding = ({ details }: SavedFinding, { options }: ReviewConfig): readonly ReviewOption[] =>
  options.filter((option) => details.some((detail) => mentionsOption(detail, option)));

/** Groups an option's details by their labels, such as "Cost:". The change comes first, and the pitfalls second. */
export function groupOptionDetails(details: readonly string[]): readonly OptionSection[] {
  const byLabel = new Map<string, readonly string[]>([
    [CHANGE_LABEL, []],
    [PITFALL_LABEL, []],
  ]);
  for (const detail of details) {
    const [, label = '', text = detail] = /^([A-Z][a-z’ ]{2,40}): (.*)/s.exec(detail) ?? [];
    byLabel.set(label, [...(byLabel.get(label) ?? []), ...text.split('\n')]);
  }
  return [...byLabel].flatMap(([label, paragraphs]) => (paragraphs.length > 0 ? { label, paragraphs } : []));
}

function getConfigName(config: LoadedDesignConfig, configs: readonly LoadedDesignConfig[]): string {
  const configsWithSameTitle = configs.filter(({ title }) => title === config.title);
  return configsWithSameTitle.length > 1
    ? `${config.title} (${configsWithSameTitle.indexOf(config) + 1})`
    : config.title;
}

/** A to Z, then AA, AB and so on. */
const toOptionLetter = (index: number): string =>
  (index < 26 ? '' : toOptionLetter(Math.floor(index / 26) - 1)) + String.fromCodePoint(65 + (index % 26));

/** Extracts the "but …" from the first detail that mentions the alternative, as in `“Title” (but …)`. */
function findSetback(alternative: SavedAlternative, { findings }: LoadedDesignConfig): string {
  const mention = findings.flatMap(({ details }) => details).find((detail) => mentionsOption(detail, alternative));
  return mention?.split(`“${alternative.title}”`)[1]?.match(/^ \((but [^)]*)\)/)?.[1] ?? '';
}
