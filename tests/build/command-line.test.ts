import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type NetworkInterfaceInfo, tmpdir } from 'node:os';
import { join } from 'node:path';
import { encodeQR } from 'qr';
import { afterAll, describe, expect, test } from 'vitest';
import { addressWords } from '#build/hosting/address-words.mjs';
import { exportSite } from '#build/hosting/export-site.mjs';
import { readOptions } from '#build/hosting/options.mjs';
import { PLACEHOLDER_BASE } from '#build/hosting/packaged-site.mjs';

describe('the arguments', () => {
  const read = (line: string, env = {}) => readOptions(line.split(' ').filter(Boolean), env);

  test('by default, only this computer is served', () => {
    expect(read('')).toEqual({ command: 'serve', host: 'localhost', port: 4173, base: '/' });
  });

  test.each([
    ['', { port: 5000, base: '/below/' }],
    ['--port 0 --base /', { port: 0, base: '/' }],
    ['--host', { host: '0.0.0.0' }],
    ['--host --port=80', { host: '0.0.0.0', port: 80 }],
    ['--host 127.0.0.1', { host: '127.0.0.1' }],
    ['export site --base a/b', { command: 'export', folder: 'site', base: '/a/b/' }],
    ['export --help', { command: 'help' }],
    ['-v', { command: 'version' }],
  ])('"%s" is understood, and wins over the environment', (line, wanted) => {
    expect(read(line, { PORT: '5000', BASE_PATH: '/below/' })).toMatchObject(wanted);
  });

  test.each([
    ['--port http', 'not "http"'],
    ['--port 65536', 'from 0 to 65535'],
    ['--port', 'argument missing'],
    ['--prot 80', 'Unknown option --prot'],
    ['exprot site', 'Unknown command exprot'],
    ['export', 'needs one folder'],
    ['export my site', 'needs one folder'],
    ['export site --host', "doesn't start a server"],
    ['export site --base https://example.com/', 'must be a path'],
    ['export site --base /../', 'must be a path'],
    ['export site --base /a"b/', 'must be a path'],
  ])('"%s" is refused with the reason', (line, reason) => {
    expect(() => read(line)).toThrow(reason);
  });
});

test('the installed command says that it ignores COURSE, and goes on', () => {
  const run = (COURSE: string) =>
    spawnSync(process.execPath, ['build/commands/quorum.mjs', '--help'], {
      env: { ...process.env, COURSE },
      encoding: 'utf8',
    });
  expect(run('tea')).toMatchObject({ status: 0, stderr: expect.stringMatching(/^COURSE is ignored.*npm pack.*\n$/) });
  expect(run('').stderr).toBe('');
});

describe('the address', () => {
  const at = (address: string, internal = false) => [{ address, family: 'IPv4', internal } as NetworkInterfaceInfo];
  const interfaces = { lo: at('127.0.0.1', true), docker: at('172.17.0.1'), wifi: at('192.168.1.7') };

  test('of this computer alone comes with one line on how to get the app onto a phone', () => {
    expect(addressWords('http://localhost:4173/', interfaces, true)).toBe(
      'Quorum is at http://localhost:4173/\nTo install it on a phone, export the site to a host with HTTPS, as docs/hosting.md describes.',
    );
  });

  test('for a phone is in the home network, and comes with its QR code and with what needs HTTPS', () => {
    const words = addressWords('http://0.0.0.0:4173/below/', interfaces, false);
    expect(words).toMatch(/at http:\/\/localhost:4173\/below\/.*open http:\/\/192\.168\.1\.7:4173\/below\//s);
    expect(words).toContain('try http://172.17.0.1:4173/below/');
    expect(words).toContain('offline need HTTPS');
    // Each line shows two rows of the code, and draws their light squares.
    const upperRows = words.match(/^█.*$|^▀+$/gm)?.map((line) => line.split('').map((mark) => ' ▄'.includes(mark)));
    const rows = encodeQR('http://192.168.1.7:4173/below/', 'raw', { ecc: 'low', border: 2 });
    expect(upperRows).toEqual(rows.filter((_, row) => row % 2 === 0));
  });

  test('says so if there is no network', () => {
    expect(addressWords('http://0.0.0.0:4173/', { lo: interfaces.lo }, false)).toContain("isn't on a network");
  });
});

describe('an export', () => {
  const temporary = mkdtempSync(join(tmpdir(), 'quorum-export-'));
  afterAll(() => rmSync(temporary, { recursive: true }));
  const folderWith = (files: Record<string, string>): string => {
    const folder = mkdtempSync(join(temporary, 'folder-'));
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    return folder;
  };
  const siteAt = (base: string) => {
    const page = `<a href="${base}learn/">Übung</a>`;
    const worker = `keep("sha256-${createHash('sha256').update(page).digest('base64')}")`;
    return { 'shell.html': page, 'sw.js': worker, 'repair.js': '', 'version.json': base };
  };
  const root = folderWith(siteAt(PLACEHOLDER_BASE));
  const filesOf = (folder: string) =>
    Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]));

  test('replaces an earlier one, with the hashes for its own base path, and keeps what is beside it', () => {
    const folder = folderWith({ CNAME: 'example.com' });
    for (const base of ['/', '/below/']) {
      exportSite({ root, folder, base });
      expect(filesOf(folder)).toEqual({ ...siteAt(base), CNAME: 'example.com', _headers: expect.any(String) });
    }
  });

  test('changes nothing in a folder with other files, and does not replace a file', () => {
    const folder = folderWith({ 'index.html': 'mine' });
    expect(() => exportSite({ root, folder, base: '/' })).toThrow('contains other files, such as index.html');
    expect(() => exportSite({ root, folder: join(folder, 'index.html'), base: '/' })).toThrow('is a file');
    expect(filesOf(folder)).toEqual({ 'index.html': 'mine' });
  });
});
