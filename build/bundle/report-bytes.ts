import { join } from 'node:path';
import { measureSiteBytes, sumGzipBytes, type FileSize } from './site-bytes.ts';

const formatKilobytes = (bytes: number) => `${(bytes / 1024).toFixed(1).padStart(7)} KB`;

/** Formats one line per file, largest first. */
export function formatSizeTable(sizes: readonly FileSize[]): string {
  return sizes
    .toSorted((a, b) => b.gzipBytes - a.gzipBytes)
    .map(({ file, gzipBytes }) => `${formatKilobytes(gzipBytes)}  ${file}`)
    .join('\n');
}

/** Prints the sizes of the build in `dist`. */
export function main(root: string): number {
  const site = measureSiteBytes(join(root, 'dist'));
  const pages = site.pages.map((page) => ({ file: page, gzipBytes: sumGzipBytes(site.listStartupScripts(page)) }));
  const sections: [string, readonly FileSize[]][] = [
    ['JavaScript that each page starts with', pages],
    ['Chunks', site.chunks],
    ['Kept on the device', site.precache],
    ['Kept on the device later', site.optional],
    ['Service worker', [site.serviceWorker]],
  ];
  console.log(sections.map(([title, sizes]) => `${title} (gzip)\n${formatSizeTable(sizes)}`).join('\n\n'));
  console.log(`\n${site.precache.length} files are kept on the device:${formatKilobytes(sumGzipBytes(site.precache))}`);
  return 0;
}
