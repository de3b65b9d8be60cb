/** What a learner has entered, guessed and tried for one model. The history entry holds it, so a run or a lesson loses nothing. */
import { failed, ok, type Result } from '#base/result.ts';
import type { DesignModel, SettingValues, SetUp } from '#simulation/design/model.ts';
import { setUpFragment, setUpOfFragment } from '#simulation/design/config-link.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import type { EntryKey } from '#device/services/device/navigation-service.ts';

export interface Visit {
  readonly setUp: SetUp;
  /** `first` is the form before any answer was shown, which offers a guess. */
  readonly view: 'first' | 'form' | 'verdict';
  /** The number of faults that the learner has guessed for this set-up. */
  readonly guess?: number;
  /** The changes that have led to this set-up, with the latest last. */
  readonly tried: readonly { readonly title: string; readonly before: SetUp }[];
}

export const VISIT: EntryKey<Visit> = { name: 'designVisit' };

export const firstVisit = (model: DesignModel): Visit => ({
  setUp: { model: model.id, settings: completeSettings(model), ruledOut: [] },
  view: 'first',
  tried: [],
});

/** A link opens with its verdict, unless the entry already holds a visit to the same set-up. Fails with the reason. */
export function visitOfLink(model: DesignModel, fragment: string, held: Visit | undefined): Result<Visit, string> {
  if (held && setUpFragment(model, held.setUp) === fragment)
  // An update may have added a setting since.
  {
    return ok({ ...held, setUp: { ...held.setUp, settings: completeSettings(model, held.setUp.settings) } });
  }
  const linked = setUpOfFragment(model, fragment);
  return linked.ok ? ok({ setUp: linked.value, view: 'verdict', tried: [] }) : failed(linked.error);
}

export const afterEdit = ({ view }: Visit, setUp: SetUp): Visit => ({ setUp, view, tried: [] });

export const afterTrying = (
  { setUp, tried }: Pick<Visit, 'setUp' | 'tried'>,
  title: string,
  settings: SettingValues,
): Visit => ({
  setUp: { ...setUp, settings },
  view: 'verdict',
  tried: [...tried, { title, before: setUp }],
});

export const afterUndo = ({ setUp, tried }: Visit): Visit => ({
  setUp: tried.at(-1)?.before ?? setUp,
  view: 'verdict',
  tried: tried.slice(0, -1),
});
