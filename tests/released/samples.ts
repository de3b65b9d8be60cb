import { readFileSync } from 'node:fs';

export const releases = ['6194620', '4fa14d85'] as const;

/** A file that a released version has made. `README.md` says how. */
export const sample = (name: string): string => readFileSync(new URL(`samples/${name}`, import.meta.url), 'utf8');

export const linesOf = (text: string): readonly string[] =>
  text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
