import { folderRules, getFolderPath, pureFolders } from './import-rules.ts';

export const ARCHITECTURE_DOC_PATH = 'docs/architecture.md';

/** The text of the architecture with the current rules in its table. Its layout is up to the formatter. */
export const updateFolderTable = (architecture: string): string =>
  architecture.replace(
    /(<!-- import rules -->\n).*(\n<!-- end of import rules -->)/s,
    (_old, start: string, end: string) => start + folderTable() + end,
  );

function folderTable(): string {
  const rows = Object.entries(folderRules).map(
    ([folder, { owns, imports, importsTypes }]) =>
      `| \`${getFolderPath(folder)}\` | ${owns} | ${inWords(imports)}${importsTypes ? `; types of ${inWords(importsTypes)}` : ''} |`,
  );
  return ['', '| Folder | Owns | May import |', '| --- | --- | --- |', ...rows, ''].join('\n');
}

/** Lists folders, with the pure ones as a group if all of them are there. */
function inWords(names: readonly string[]): string {
  if (names.length === 0) return 'no other folder';
  if (!pureFolders.every((folder) => names.includes(folder))) return names.join(', ');
  return [...names.filter((folder) => !pureFolders.includes(folder)), 'the pure folders'].join(', ');
}
