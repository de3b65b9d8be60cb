import { join } from 'node:path';
import { measureSiteBytes, sumGzipBytes, type FileSize } from './site-bytes.ts';

const kilobytes = (bytes: number) => `${(bytes / 1024).toFixed(1).padStart(7)} KB`;

/** One line for each file, with the largest first. */
export function formatSizeTable(weights: readonly FileSize[]): string {
  return weights
    .toSorted((a, b) => b.gzipBytes - a.gzipBytes)
    .map(({ file, gzipBytes }) => `${kilobytes(gzipBytes)}  ${file}`)
    .join('\n');
}

/** Prints the sizes of the build in `dist`. */
export function main(root: string): number {
  const site = measureSiteBytes(join(root, 'dist'));
  const pages = site.pages.map((page) => ({ file: page, gzipBytes: sumGzipBytes(site.listStartupScripts(page)) }));
  const parts: [string, readonly FileSize[]][] = [
    ['JavaScript that each page starts with', pages],
    ['Chunks', site.chunks],
    ['Kept on the device', site.precache],
    ['Kept on the device later', site.optional],
    ['Service worker', [site.serviceWorker]],
  ];
  console.log(parts.map(([title, weights]) => `${title} (gzip)\n${formatSizeTable(weights)}`).join('\n\n'));
  console.log(`\n${site.precache.length} files are kept on the device:${kilobytes(sumGzipBytes(site.precache))}`);
  return 0;
}
