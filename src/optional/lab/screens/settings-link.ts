import type { LabSettings } from '#optional/lab/rules/lab-settings.ts';
import { parseLabSettings } from '#optional/lab/rules/settings-params.ts';
import { href } from '#device/services/browser/navigation-service.ts';

export const labHref = (fragment: string): string => href(`/lab/#${fragment}`);

/** Parses the settings in a link's fragment. Returns `undefined` if it doesn't name a protocol. */
export const parseLabFragment = (fragment: string): LabSettings | undefined =>
  parseLabSettings(new URLSearchParams(fragment.replace(/^#/, '')));
