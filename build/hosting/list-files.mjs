import { globSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';

/**
 * Lists the files in a folder and its subfolders, including hidden ones. The paths are relative, with slashes.
 * @param {string} root
 */
export const listFiles = (root) =>
  // A wildcard skips hidden names, and `globSync` has no option to include them.
  globSync(['**/*', '**/.*', '**/.*/**'], { cwd: root })
    .filter((file) => statSync(join(root, file)).isFile())
    .map((file) => file.replaceAll(sep, '/'));
