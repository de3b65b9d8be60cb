/** Each file in `geotagged` is red on the left and blue on the right, and says where it was made. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { parseImageFile } from '#device/storage/images/image-file.ts';
import { expect, open, test } from '../support/app-test.ts';
import { buttonNamed } from '../support/own-cards.ts';

const LOCATION = 'Secret Street';
const folder = join(import.meta.dirname, 'geotagged');
const originals = readdirSync(folder).map((name) => ({ name, mimeType: '', buffer: readFileSync(join(folder, name)) }));

/** Returns the colour at the top left and bottom right of each frame, or of an SVG file's only frame. */
const readCorners = (page: Page, bytes: Uint8Array, type: string): Promise<readonly string[]> =>
  page.evaluate(
    async ([numbers, mediaType]) => {
      const describe = (source: CanvasImageSource): string => {
        const context = new OffscreenCanvas(8, 8).getContext('2d')!;
        context.drawImage(source, 0, 0, 8, 8);
        const getColour = (at: number): string => {
          const [red = 0, , blue = 0] = context.getImageData(at, at, 1, 1).data;
          return Math.abs(red - blue) < 128 ? 'neither' : ['blue', 'red'][Number(red > blue)]!;
        };
        return `${getColour(1)} ${getColour(6)}`;
      };
      const data = new Uint8Array(numbers);
      const image = Object.assign(new Image(), { src: URL.createObjectURL(new Blob([data], { type: mediaType })) });
      await image.decode();
      const shape = image.width > image.height ? 'wide' : 'tall';
      if (mediaType === 'image/svg+xml') return [shape, describe(image)];
      const decoder = new ImageDecoder({ data, type: mediaType });
      await decoder.tracks.ready;
      const frames = [];
      for (let frameIndex = 0; frameIndex < decoder.tracks.selectedTrack!.frameCount; frameIndex++) {
        frames.push(describe((await decoder.decode({ frameIndex })).image));
      }
      return [shape, ...frames];
    },
    [[...bytes], type] as const,
  );

test('exported images look the same without their location, and one that can’t be cleaned is left out', async ({
  page,
}) => {
  const notes = originals.map(({ name }) => `Q: What is ${name}?\nA: ![](${name})\n`).join('\n');
  await open(page, 'cards/import/');
  await page
    .locator('input[type=file]')
    .setInputFiles([{ name: 'notes.md', mimeType: 'text/markdown', buffer: Buffer.from(notes) }, ...originals]);
  await buttonNamed(page, `Import ${originals.length} cards`).tap();
  await buttonNamed(page, 'Undo import').waitFor();
  await open(page, 'cards/?from=mine');
  for (const name of ['Select', 'All', 'Actions', 'Export for Anki']) await buttonNamed(page, name).tap();
  const [download] = await Promise.all([page.waitForEvent('download'), buttonNamed(page, /^Export \d/).tap()]);
  const files = Object.entries(unzipSync(readFileSync(await download.path())));
  expect(files.filter(([, bytes]) => Buffer.from(bytes).includes(LOCATION)).map(([path]) => path)).toEqual([]);

  const exported: Record<string, readonly string[]> = {};
  for (const { name, buffer } of originals) {
    const original = await parseImageFile(buffer);
    const bytes = files.find(([path]) => original.ok && path.includes(original.value.id))?.[1];
    const copy = bytes && (await parseImageFile(bytes));
    if (copy?.ok) exported[name] = [copy.value.type, ...(await readCorners(page, copy.value.bytes, copy.value.type))];
  }
  expect(exported).toEqual({
    'animated.gif': ['image/png', 'wide', 'red blue', 'blue red'],
    'drawing.svg': ['image/svg+xml', 'wide', 'red blue'],
    'photo.svg': ['image/png', 'wide', 'red blue'],
    'rotated.jpg': ['image/jpeg', 'tall', 'red blue'],
    'still.avif': ['image/webp', 'wide', 'red blue'],
    'still.bmp': ['image/png', 'wide', 'red blue'],
    'still.png': ['image/png', 'wide', 'red blue'],
    'still.webp': ['image/webp', 'wide', 'red blue'],
  });
  await expect(page.getByRole('main')).toContainText('leaves out 1 image');
});
