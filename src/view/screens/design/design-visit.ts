/** What a learner has entered, guessed and tried for one model. The history entry holds it, so a run or a lesson loses nothing. */
import { failed, ok, type Result } from '#base/result.ts';
import type { DesignModel, SettingValues, DesignConfig } from '#simulation/design/model.ts';
import { toConfigFragment, parseConfigFragment } from '#simulation/design/config-link.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import type { HistoryStateKey } from '#device/services/device/navigation-service.ts';

export interface DesignVisit {
  readonly setUp: DesignConfig;
  /** `first` is the form before any answer was shown, which offers a guess. */
  readonly view: 'first' | 'form' | 'verdict';
  /** The number of faults that the learner has guessed for this set-up. */
  readonly guess?: number;
  /** The changes that have led to this set-up, with the latest last. */
  readonly tried: readonly { readonly title: string; readonly before: DesignConfig }[];
}

export const DESIGN_VISIT_KEY: HistoryStateKey<DesignVisit> = { name: 'designVisit' };

export const createDesignVisit = (model: DesignModel): DesignVisit => ({
  setUp: { model: model.id, settings: completeSettings(model), ruledOut: [] },
  view: 'first',
  tried: [],
});

/** A link opens with its verdict, unless the entry already holds a visit to the same set-up. Fails with the reason. */
export function resolveLinkedVisit(
  model: DesignModel,
  fragment: string,
  held: DesignVisit | undefined,
): Result<DesignVisit, string> {
  if (held && toConfigFragment(model, held.setUp) === fragment)
  // An update may have added a setting since.
  {
    return ok({ ...held, setUp: { ...held.setUp, settings: completeSettings(model, held.setUp.settings) } });
  }
  const linked = parseConfigFragment(model, fragment);
  return linked.ok ? ok({ setUp: linked.value, view: 'verdict', tried: [] }) : failed(linked.error);
}

export const editVisitConfig = ({ view }: DesignVisit, setUp: DesignConfig): DesignVisit => ({
  setUp,
  view,
  tried: [],
});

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
