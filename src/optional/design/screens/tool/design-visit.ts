/**
 * Tracks what a learner has entered, guessed and tried for one model. It's stored in the history entry, so nothing is
 * lost when they open a run or a lesson and come back.
 */
import { failed, ok, type Result } from '#base/result.ts';
import type { DesignModel, SettingValues, DesignConfig } from '#optional/design/rules/model.ts';
import { toConfigFragment, parseConfigFragment } from '#optional/design/rules/config-link.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import type { HistoryStateKey } from '#device/services/browser/navigation-service.ts';

export interface DesignVisit {
  /** The configuration that's shown. */
  readonly setUp: DesignConfig;
  /**
   * `first` is the form before any verdict has been shown, and is the only view that asks for a guess. `form` is the
   * form after that.
   */
  readonly view: 'first' | 'form' | 'verdict';
  /** The number of faults that the learner guessed for this configuration. */
  readonly guess?: number;
  /**
   * The alternatives that the learner tried to reach this configuration, oldest first. `before` is the configuration
   * that undoing one restores.
   */
  readonly tried: readonly { readonly title: string; readonly before: DesignConfig }[];
}

export const DESIGN_VISIT_KEY: HistoryStateKey<DesignVisit> = { name: 'designVisit' };

export const createDesignVisit = (model: DesignModel): DesignVisit => ({
  setUp: { model: model.id, settings: completeSettings(model), ruledOut: [] },
  view: 'first',
  tried: [],
});

/**
 * Returns the visit for a link's fragment. A link opens at its verdict, unless the history entry already has a visit to
 * the same configuration. If the link is invalid, the error says why.
 */
export function resolveLinkedVisit(
  model: DesignModel,
  fragment: string,
  savedVisit: DesignVisit | undefined,
): Result<DesignVisit, string> {
  if (savedVisit && toConfigFragment(model, savedVisit.setUp) === fragment) {
    // An update may have added a setting since the visit was saved.
    return ok({
      ...savedVisit,
      setUp: { ...savedVisit.setUp, settings: completeSettings(model, savedVisit.setUp.settings) },
    });
  }
  const parsedConfig = parseConfigFragment(model, fragment);
  return parsedConfig.ok ? ok({ setUp: parsedConfig.value, view: 'verdict', tried: [] }) : failed(parsedConfig.error);
}

/** Applies a manual edit, which discards the guess and the tried alternatives. */
export const editVisitConfig = ({ view }: DesignVisit, config: DesignConfig): DesignVisit => ({
  setUp: config,
  view,
  tried: [],
});

/** Switches to an alternative's settings, and records the previous configuration so that it can be restored. */
export const tryAlternative = (
  { setUp, tried }: Pick<DesignVisit, 'setUp' | 'tried'>,
  title: string,
  settings: SettingValues,
): DesignVisit => ({
  setUp: { ...setUp, settings },
  view: 'verdict',
  tried: [...tried, { title, before: setUp }],
});

export const undoTriedAlternative = ({ setUp, tried }: DesignVisit): DesignVisit => ({
  setUp: tried.at(-1)?.before ?? setUp,
  view: 'verdict',
  tried: tried.slice(0, -1),
});
