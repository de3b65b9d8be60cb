import { hash } from 'node:crypto';
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { exportSite } from '#build/hosting/export-site.mjs';
import { PLACEHOLDER_BASE } from '#build/hosting/packaged-site.mjs';
import { listFiles } from '#build/hosting/list-files.mjs';

type Files = Readonly<Record<string, string>>;

interface SiteOptions {
  readonly course?: string;
  /** The hash in the names of its scripts. */
  readonly build?: string;
  readonly sections?: readonly string[];
  readonly base?: string;
}

const tempFolder = mkdtempSync(join(tmpdir(), 'quorum-export-'));
afterAll(() => rmSync(tempFolder, { recursive: true }));

function addFiles(folder: string, files: Files): string {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}
const createFolder = (files: Files = {}): string => addFiles(mkdtempSync(join(tempFolder, 'folder [a]-')), files);
const readFolder = (folder: string): Files =>
  Object.fromEntries(
    listFiles(folder)
      .toSorted()
      .map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
  );
/** Everything that an upload would reveal: the names of all files and folders, and the files' text. */
const readUpload = (folder: string): string =>
  JSON.stringify([globSync('**', { cwd: folder }).toSorted(), readFolder(folder)]);
const listAssets = (folder: string): readonly string[] => readdirSync(join(folder, 'assets')).toSorted();

/** The files of a small site, named as a real build names them. */
function buildSite({ course = 'tea', build = 'AAAAAAAA', sections = [], base = PLACEHOLDER_BASE }: SiteOptions): Files {
  const page = `<link href="${base}assets/shell-${build}.js">Übung`;
  return {
    [`assets/shell-${build}.js`]: `import("./${course}-${build}.js")`,
    [`assets/${course}-${build}.js`]: '',
    [`content/track-${build}.json`]: JSON.stringify({ id: course }),
    [`content/optional/deeper-1.1-${build}.json`]: JSON.stringify(sections),
    ...Object.fromEntries(sections.map((section) => [`learn/1.1/${section}/index.html`, page + section])),
    '.htaccess': '',
    '.well-known/app/.links/site.json': '',
    'shell.html': page,
    'sw.js': `sha256-${hash('sha256', page, 'base64')}`,
    'version.json': JSON.stringify({ id: build, base }),
  };
}

const exportTo = (folder: string, options: SiteOptions, base = '/') =>
  exportSite({ root: createFolder(buildSite(options)), folder, base });

const ownFiles: Files = {
  '.git/HEAD': 'main',
  CNAME: 'example.com',
  'robots.txt': 'mine',
  'about/index.html': '<p>Mine</p>',
  'assets/my-analytic.js': 'mine',
  'content/notes-20260101.json': '{}',
};

test('an export replaces the earlier one, and updates the hashes for its base path', () => {
  const folder = createFolder({ CNAME: 'example.com', '.git/HEAD': 'main' });
  for (const base of ['/', '/below/']) {
    exportTo(folder, {}, base);
    expect(readFolder(folder)).toMatchObject({ ...buildSite({ base }), CNAME: 'example.com' });
    expect(readFolder(folder)['_headers']).toContain(`${base}*`);
  }
});

test('nothing is left of another course', () => {
  const folder = createFolder();
  exportTo(folder, { course: 'moon', build: 'BBBBBBBB', sections: ['changing-shape'] });
  exportTo(folder, { course: 'moon', build: 'CCCCCCCC', sections: ['tides'] });
  addFiles(folder, ownFiles);
  exportTo(folder, { sections: ['brewing'] });

  const freshFolder = createFolder();
  exportTo(freshFolder, { sections: ['brewing'] });
  expect(readUpload(folder)).toBe(readUpload(addFiles(freshFolder, ownFiles)));
});

test('an update drops a withdrawn section, but keeps the previous version’s assets', () => {
  const folder = createFolder();
  exportTo(folder, { build: 'AAAAAAAA', sections: ['withdrawn'] });
  exportTo(folder, { build: 'BBBBBBBB', sections: ['withdrawn'] });
  // Exporting the same version twice mustn't count as a second update.
  for (let i = 0; i < 2; i++) exportTo(folder, { build: 'CCCCCCCC' });
  expect(readUpload(folder)).not.toContain('withdrawn');
  expect(listAssets(folder)).toEqual(['shell-BBBBBBBB.js', 'shell-CCCCCCCC.js', 'tea-BBBBBBBB.js', 'tea-CCCCCCCC.js']);
});

test('the assets for another base path are deleted', () => {
  const folder = createFolder();
  exportTo(folder, { build: 'AAAAAAAA' });
  exportTo(folder, { build: 'BBBBBBBB' }, '/below/');
  expect(listAssets(folder)).toEqual(['shell-BBBBBBBB.js', 'tea-BBBBBBBB.js']);
});

test('the next export cleans up after an interrupted one', () => {
  const folder = createFolder();
  // A folder in the place of the last file makes the export fail after it has written the others.
  exportTo(folder, {});
  rmSync(join(folder, 'version.json'));
  mkdirSync(join(folder, 'version.json'));
  expect(() => exportTo(folder, { course: 'moon', build: 'BBBBBBBB', sections: ['tides'] })).toThrow('EISDIR');
  expect(readUpload(folder)).toContain('tides');
  rmSync(join(folder, 'version.json'), { recursive: true });
  exportTo(folder, {});
  expect(readUpload(folder)).not.toMatch(/moon|tides/);
});

test('an export doesn’t delete anything through a link to another folder', () => {
  const folder = createFolder();
  exportTo(folder, { sections: ['withdrawn'] });
  const otherFolder = createFolder();
  cpSync(join(folder, 'learn'), otherFolder, { recursive: true });
  rmSync(join(folder, 'learn'), { recursive: true });
  symlinkSync(otherFolder, join(folder, 'learn'), 'junction');
  exportTo(folder, {});
  expect(Object.keys(readFolder(otherFolder))).toEqual(['1.1/withdrawn/index.html']);
});

test.each([
  ['other files', { 'notes/index.html': 'mine' }],
  ['an export without a record', buildSite({})],
  ['an export with a damaged record', { ...buildSite({}), '.quorum-export.json': '{"fil' }],
])('an export doesn’t touch a folder that has %s, and asks for an empty one', (_, files) => {
  const folder = createFolder(files);
  const uploadBefore = readUpload(folder);
  expect(() => exportTo(folder, { course: 'moon' })).toThrow('empty folder');
  expect(readUpload(folder)).toBe(uploadBefore);
});

test('an export needs a folder, not a file', () => {
  expect(() => exportTo(join(createFolder({ site: 'mine' }), 'site'), {})).toThrow('is a file');
});

test('an export stops before it would overwrite a file that was added to an earlier one', () => {
  const folder = createFolder();
  exportTo(folder, {});
  const uploadBefore = readUpload(addFiles(folder, { 'learn/1.1/brewing/index.html': 'mine' }));
  expect(() => exportTo(folder, { sections: ['brewing'] })).toThrow('learn/1.1/brewing/index.html');
  expect(readUpload(folder)).toBe(uploadBefore);
});
