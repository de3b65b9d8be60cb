/**
 * A set-up as the fragment of a link: `standbys=2&zones=1%2B2&without=pause,cut&v=1`. It names every setting that its
 * model was first released with, so that a new default changes no old link, and an added setting only if that differs
 * from its default. The version stands last, so that a link which was cut short is noticed.
 */
import { failed, ok, type Result } from '#base/result.ts';
import { faultKinds } from './faults.ts';
import type { DesignModel, DesignConfig } from './model.ts';
import { validateDesignSettings } from './model-settings.ts';

const VERSION = 1;
const DAMAGED = 'This link is incomplete or damaged. Ask for it again, and copy all of it.';

export function toConfigFragment(model: DesignModel, { settings, ruledOut }: DesignConfig): string {
  return [
    ...model.settings.flatMap(({ id, isAdded, initial }) => {
      const value = settings[id];
      return value === undefined || (isAdded && value === initial(settings))
        ? []
        : `${id}=${encodeURIComponent(value)}`;
    }),
    ...(ruledOut.length > 0 ? [`without=${ruledOut.join()}`] : []),
    `v=${VERSION}`,
  ].join('&');
}

/** Takes the fragment, without its `#`, whole, or says in a sentence why not. */
export function parseConfigFragment(model: DesignModel, fragment: string): Result<DesignConfig, string> {
  const pairs = pairsOf(fragment);
  if (pairs === null) return failed(DAMAGED);
  const { v: version = '', without, ...wanted } = pairs;
  if (!/^[1-9]\d*$/.test(version)) return failed(DAMAGED);
  if (Number(version) > VERSION) return failed('This link comes from a newer version of the app. Update it first.');
  const named = without?.split(',') ?? [];
  const ruledOut = faultKinds.filter((kind) => named.includes(kind));
  if (ruledOut.length !== named.length) return failed(DAMAGED);
  const settings = validateDesignSettings(model, wanted);
  return settings.ok ? ok({ model: model.id, settings: settings.value, ruledOut }) : settings;
}

function pairsOf(fragment: string): Readonly<Record<string, string>> | null {
  const pairs = fragment.split('&').map((pair) => pair.split('='));
  if (pairs.some((pair) => pair.length !== 2) || new Set(pairs.map(([id]) => id)).size < pairs.length) return null;
  try {
    return Object.fromEntries(pairs.map(([id = '', value = '']) => [id, decodeURIComponent(value)]));
  } catch {
    return null;
  }
}
