import { createHash } from 'node:crypto';
import { basename, relative, sep } from 'node:path';

/**
 * Returns a function that generates class names for CSS modules: `button__icon` if `isReadable`, and otherwise a short
 * hash. The names must be the same in the app, in prerendered pages and on every machine.
 */
export function createClassNameGenerator(root: string, isReadable: boolean): (name: string, file: string) => string {
  return (name, file) => {
    const path = relative(root, file.replace(/\?.*$/, '')).split(sep).join('/');
    if (isReadable) return `${basename(path, '.module.css')}__${name}`;
    // Prefix the hash with a letter, because a class name can't start with a digit.
    return 'q' + createHash('sha256').update(`${path} ${name}`).digest('base64url').replace(/[-_]/g, '').slice(0, 5);
  };
}
