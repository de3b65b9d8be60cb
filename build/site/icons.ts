import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Resvg } from '@resvg/resvg-js';

export interface AppIcon {
  /** The icon's path in the built site. */
  readonly file: string;
  /** Width and height in pixels. */
  readonly size: number;
  readonly purpose: 'any' | 'maskable' | 'apple';
}

export const appIcons: readonly AppIcon[] = [
  { file: 'icons/icon-192.png', size: 192, purpose: 'any' },
  { file: 'icons/icon-512.png', size: 512, purpose: 'any' },
  { file: 'icons/maskable-192.png', size: 192, purpose: 'maskable' },
  { file: 'icons/maskable-512.png', size: 512, purpose: 'maskable' },
  // Apple rounds the corners itself, so this icon has to fill the whole square.
  { file: 'icons/apple-touch-icon.png', size: 180, purpose: 'apple' },
];

/** Renders an icon's SVG source as a PNG. */
export function renderIconPng(publicDir: string, { size, purpose }: AppIcon): Buffer {
  const svg = readFileSync(join(publicDir, `icons/${purpose === 'any' ? 'icon' : 'maskable'}.svg`), 'utf8');
  return new Resvg(svg, { fitTo: { mode: 'width', value: size }, font: { loadSystemFonts: false } }).render().asPng();
}
