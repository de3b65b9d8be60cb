import type { LabSettings } from '#simulation/lab/lab-settings.ts';
import { settingsOf } from '#simulation/lab/settings-params.ts';
import { href } from '#device/services/device/navigation-service.ts';

export const labHref = (text: string): string => href(`/lab/#${text}`);

/** The settings in the fragment of a link, or `undefined` if it names no protocol. */
export const settingsIn = (text: string): LabSettings | undefined =>
  settingsOf(new URLSearchParams(text.replace(/^#/, '')));
