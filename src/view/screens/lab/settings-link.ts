import type { LabSettings } from '#simulation/lab/lab-settings.ts';
import { parseLabSettings } from '#simulation/lab/settings-params.ts';
import { href } from '#device/services/device/navigation-service.ts';

export const labHref = (text: string): string => href(`/lab/#${text}`);

/** The settings in the fragment of a link, or `undefined` if it names no protocol. */
export const parseLabFragment = (text: string): LabSettings | undefined =>
  parseLabSettings(new URLSearchParams(text.replace(/^#/, '')));
