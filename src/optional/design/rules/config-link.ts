/**
 * Encodes a configuration as a URL fragment, such as `standbys=2&zones=1%2B2&without=pause,cut&v=1`, where `without`
 * lists the faults that are ruled out. The fragment includes every applicable setting that the model was first released
 * with, so changing a default doesn't affect old links. A setting added later is only included if it differs from its
 * default. The version comes last, so that a truncated link can be detected.
 */
import { failed, ok, type Result } from '#base/result.ts';
import { faultKinds } from './faults.ts';
import type { DesignModel, DesignConfig } from './model.ts';
import { validateDesignSettings } from './model-settings.ts';

const LINK_VERSION = 1;
const DAMAGED_LINK_MESSAGE = 'This link is incomplete or damaged. Ask for it again, and copy all of it.';

export function toConfigFragment(model: DesignModel, { settings, ruledOut }: DesignConfig): string {
  return [
    ...model.settings.flatMap(({ id, isAdded, initial }) => {
      const value = settings[id];
      return value === undefined || (isAdded && value === initial(settings))
        ? []
        : `${id}=${encodeURIComponent(value)}`;
    }),
    ...(ruledOut.length > 0 ? [`without=${ruledOut.join()}`] : []),
    `v=${LINK_VERSION}`,
  ].join('&');
}

/** Parses a fragment (without its `#`). If any part is invalid, it rejects the whole fragment with an error message. */
export function parseConfigFragment(model: DesignModel, fragment: string): Result<DesignConfig, string> {
  const params = parseParams(fragment);
  if (params === null) return failed(DAMAGED_LINK_MESSAGE);
  const { v: version = '', without, ...requestedSettings } = params;
  if (!/^[1-9]\d*$/.test(version)) return failed(DAMAGED_LINK_MESSAGE);
  if (Number(version) > LINK_VERSION) {
    return failed('This link comes from a newer version of the app. Update it first.');
  }
  const ruledOutNames = without?.split(',') ?? [];
  const ruledOut = faultKinds.filter((kind) => ruledOutNames.includes(kind));
  // The lengths differ if a name is unknown or repeated.
  if (ruledOut.length !== ruledOutNames.length) return failed(DAMAGED_LINK_MESSAGE);
  const settings = validateDesignSettings(model, requestedSettings);
  return settings.ok ? ok({ model: model.id, settings: settings.value, ruledOut }) : settings;
}

/** Returns `null` if a parameter is malformed or duplicated. */
function parseParams(fragment: string): Readonly<Record<string, string>> | null {
  const pairs = fragment.split('&').map((pair) => pair.split('='));
  if (pairs.some((pair) => pair.length !== 2) || new Set(pairs.map(([id]) => id)).size < pairs.length) return null;
  try {
    return Object.fromEntries(pairs.map(([id = '', value = '']) => [id, decodeURIComponent(value)]));
  } catch {
    return null;
  }
}
