import { measureSiteBytes, sumGzipBytes, type FileSize } from './site-bytes.ts';
import { distFolder } from '#tests/support/built-site.ts';
import { formatKilobytes, type BenchResult } from './measure.ts';

/** Measures the gzipped size of everything that a learner downloads. */
export function benchDownloadSize(): readonly BenchResult[] {
  const site = measureSiteBytes(distFolder);
  const budgetedChunks = site.chunks.filter(
    ({ file }) => !site.onDemand.some((onDemandChunk) => onDemandChunk.file === file),
  );
  const largestChunk = budgetedChunks.toSorted((a, b) => b.gzipBytes - a.gzipBytes)[0];
  const buildRow = (what: string, sizes: readonly FileSize[], budget: string): BenchResult => ({
    what,
    measured: formatKilobytes(sumGzipBytes(sizes)),
    budget,
  });
  return [
    buildRow('JS on the first route', site.listStartupScripts('index.html'), '≤ 38 KB'),
    buildRow('JS on the review route', site.listStartupScripts('review/index.html'), '≤ 70 KB'),
    buildRow(
      `heaviest chunk, ${largestChunk?.file.replace(/^assets\//, '') ?? 'none'}`,
      largestChunk ? [largestChunk] : [],
      '≤ 66 KB',
    ),
    buildRow(
      'boot.js',
      site.listStartupScripts('index.html').filter(({ file }) => file === 'boot.js'),
      '≤ 2 KB',
    ),
    buildRow('sw.js', [site.serviceWorker], '≤ 22 KB'),
    buildRow('app and core course, kept on the device', site.precache, '≤ 2.2 MB'),
    buildRow('the same with everything optional', [...site.precache, ...site.optional], '≤ 2.8 MB'),
  ];
}
