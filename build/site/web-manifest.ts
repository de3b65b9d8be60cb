import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TrackIndex } from '#content/compiled.ts';
import { appIcons } from './icons.ts';

type CourseNames = Pick<TrackIndex, 'subject' | 'appName'>;

export const describeCourse = ({ subject }: CourseNames): string =>
  `A self-paced course on ${subject} that fits in a phone and works with the network off.`;

/** Builds the web app manifest for the course in `folder`. Every URL in it starts with the base path. */
export function buildWebManifest(base: string, folder: string, track: CourseNames) {
  const { appName = 'Quorum' } = track;
  return {
    id: base,
    name: appName,
    short_name: appName,
    description: describeCourse(track),
    lang: 'en',
    dir: 'ltr',
    start_url: base,
    scope: base,
    display: 'standalone',
    // This is the light theme's background. Keep it in sync with `tokens.css` and `index.html`.
    background_color: '#faf8f3',
    theme_color: '#faf8f3',
    categories: ['education'],
    icons: [
      { src: `${base}icons/icon.svg`, sizes: 'any', type: 'image/svg+xml', purpose: 'any' },
      ...appIcons.flatMap(({ file, size, purpose }) =>
        purpose === 'apple' ? [] : [{ src: base + file, sizes: `${size}x${size}`, type: 'image/png', purpose }],
      ),
    ],
    shortcuts: [
      { name: 'Review', url: `${base}review/` },
      { name: 'Continue', url: base },
      { name: 'Learn', url: `${base}learn/` },
    ],
    // Lets a learner on Android share a text file with the installed app, such as a backup from another device. The
    // service worker receives the file, so it never leaves the device.
    share_target: {
      action: `${base}received-file`,
      method: 'POST',
      enctype: 'multipart/form-data',
      params: { files: [{ name: 'file', accept: ['text/plain', '.txt'] }] },
    },
    screenshots: readManifestScreenshots(folder).map(({ file, png, form_factor, label }) => ({
      src: base + file,
      sizes: readPngSize(png),
      type: 'image/png',
      form_factor,
      label,
    })),
  };
}

const manifestScreenshots = [
  { file: 'screenshots/phone.png', form_factor: 'narrow', label: 'The course on a phone' },
  { file: 'screenshots/lesson.png', form_factor: 'narrow', label: 'A lesson in pictures' },
  { file: 'screenshots/card.png', form_factor: 'narrow', label: 'A card with its figure' },
  { file: 'screenshots/wide.png', form_factor: 'wide', label: 'The course on a laptop' },
] as const;

/** Reads whichever screenshots exist in the course's folder. `npm run screens -- --publish` retakes them. */
export const readManifestScreenshots = (folder: string) =>
  manifestScreenshots
    .filter(({ file }) => existsSync(join(folder, file)))
    .map((screenshot) => ({ ...screenshot, png: readFileSync(join(folder, screenshot.file)) }));

/** A PNG starts with an 8-byte signature, then 4 bytes each for the IHDR chunk's length, type, width and height. */
const readPngSize = (png: Buffer): string => `${png.readUInt32BE(16)}x${png.readUInt32BE(20)}`;
