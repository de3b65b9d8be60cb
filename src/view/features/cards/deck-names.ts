import { capitalized } from '#base/capitalized.ts';
import { type Import, nameInLabel } from '#progress/imports.ts';

export const DEEPER_DECK_NAME = 'Go deeper';
export const WRITTEN_DECK_NAME = 'Cards you wrote';

/** "on_call.txt" becomes "On call". If two imports would get the same name, both show their file and time instead. */
export function importName({ id, label }: Pick<Import, 'id' | 'label'>, all: readonly Import[]): string {
  const name = readableName(label);
  return all.some((other) => other.id !== id && readableName(other.label) === name) ? label : name;
}

function readableName(label: string): string {
  const file = nameInLabel(label);
  const stem = file.replace(/\.[a-z][a-z\d]{1,7}$/i, '').replaceAll('_', ' ');
  // A name that has spaces means its hyphens, and so does a date.
  const words = file.includes(' ')
    ? stem
    : stem.replaceAll(/(\d-(?=\d))|-/g, (_, inNumber?: string) => inNumber ?? ' ');
  return capitalized(words.replaceAll(/\s+/g, ' ').trim()) || file;
}
