import { folderRules, getFolderPath } from './import-rules.ts';

export const ARCHITECTURE_DOC_PATH = 'docs/architecture.md';

/**
 * Returns the architecture doc's text with an up-to-date folder table. The formatter aligns the table later.
 */
export const updateFolderTable = (docText: string): string =>
  docText.replace(
    /(<!-- folder table -->\n).*(\n<!-- end of folder table -->)/s,
    (_match, startMarker: string, endMarker: string) => startMarker + buildFolderTable() + endMarker,
  );

function buildFolderTable(): string {
  const rows = Object.entries(folderRules).map(([folder, { owns }]) => `| \`${getFolderPath(folder)}\` | ${owns} |`);
  return ['', '| Folder | Owns |', '| --- | --- |', ...rows, ''].join('\n');
}
