import { folderRules, getFolderPath, pureFolders } from './import-rules.ts';

export const ARCHITECTURE_DOC_PATH = 'docs/architecture.md';

/**
 * Returns the architecture doc's text with the current rules in its folder table. The formatter aligns the table later.
 */
export const updateFolderTable = (docText: string): string =>
  docText.replace(
    /(<!-- import rules -->\n).*(\n<!-- end of import rules -->)/s,
    (_match, startMarker: string, endMarker: string) => startMarker + buildFolderTable() + endMarker,
  );

function buildFolderTable(): string {
  const rows = Object.entries(folderRules).map(
    ([folder, { owns, imports, importsTypes }]) =>
      `| \`${getFolderPath(folder)}\` | ${owns} | ${formatFolderList(imports)}${importsTypes ? `; types of ${formatFolderList(importsTypes)}` : ''} |`,
  );
  return ['', '| Folder | Owns | May import |', '| --- | --- | --- |', ...rows, ''].join('\n');
}

/** Lists folders by name. If the list includes all the pure folders, they're shortened to "the pure folders". */
function formatFolderList(names: readonly string[]): string {
  if (names.length === 0) return 'no other folder';
  if (!pureFolders.every((folder) => names.includes(folder))) return names.join(', ');
  return [...names.filter((folder) => !pureFolders.includes(folder)), 'the pure folders'].join(', ');
}
