import { measureSiteBytes, sumGzipBytes, type FileSize } from '#build/site-bytes.ts';
import { distFolder } from '#tests/support/built-site.ts';
import { formatKilobytes, type BenchResult } from './measure.ts';

/** The size of everything that a learner downloads, with gzip. */
export function benchBytes(): readonly BenchResult[] {
  const site = measureSiteBytes(distFolder);
  const limited = site.chunks.filter(({ file }) => !site.onDemand.some((other) => other.file === file));
  const heaviest = limited.toSorted((one, other) => other.gzipBytes - one.gzipBytes)[0];
  const row = (what: string, weights: readonly FileSize[], budget: string): BenchResult => ({
    what,
    measured: formatKilobytes(sumGzipBytes(weights)),
    budget,
  });
  return [
    row('JS on the first route', site.listStartupScripts('index.html'), '≤ 32 KB'),
    row('JS on the review route', site.listStartupScripts('review/index.html'), '≤ 58 KB'),
    row(`heaviest chunk, ${heaviest?.file.replace(/^assets\//, '') ?? 'none'}`, heaviest ? [heaviest] : [], '≤ 58 KB'),
    row(
      'boot.js',
      site.listStartupScripts('index.html').filter(({ file }) => file === 'boot.js'),
      '≤ 1.6 KB',
    ),
    row('sw.js', [site.serviceWorker], '≤ 20 KB'),
    row('app and core course, kept on the device', site.precache, '≤ 1.8 MB'),
    row('the same with everything optional', [...site.precache, ...site.optional], '≤ 2.4 MB'),
  ];
}
