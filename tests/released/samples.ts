import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const releases = [
  '6194620',
  '4fa14d85',
  '3c1a735d',
  '37c2a1b7',
  'ac334263',
  '25a6339a',
  '46c97dbb',
  'ca97bc10',
  '5a639497',
  '7d2b3e56',
  'c0e35a39',
  '9f7f3759',
  '8318d0c6',
  '09e7db29',
  'eb527198',
] as const;

export const releasesWithSync = releases.slice(releases.indexOf('3c1a735d'));

/** A file that a released version has made. `README.md` says how. */
export const sample = (name: string): string => readFileSync(join(import.meta.dirname, 'samples', name), 'utf8');

export const sampleFile = (name: string): Blob => new Blob([readFileSync(join(import.meta.dirname, 'samples', name))]);

export const linesOf = (text: string): readonly string[] =>
  text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));

/** The releases from 3c1a735d to 9f7f3759 each have a file of links. */
export const newerLinks = releases
  .slice(2, releases.indexOf('8318d0c6'))
  .flatMap((release) => linesOf(sample(`links-${release}.txt`)));

export const allLinks = [...linesOf(sample('links.txt') + sample('more-links.txt')), ...newerLinks];
