import { spawnSync } from 'node:child_process';
import type { NetworkInterfaceInfo } from 'node:os';
import { encodeQR } from 'qr';
import { describe, expect, test } from 'vitest';
import { formatServerMessage } from '#build/hosting/server-message.mjs';
import { parseOptions } from '#build/hosting/options.mjs';

describe('command-line arguments', () => {
  const parseCommandLine = (line: string, env = {}) => parseOptions(line.split(' ').filter(Boolean), env);

  test('the server only listens on localhost by default', () => {
    expect(parseCommandLine('')).toEqual({ command: 'serve', host: 'localhost', port: 4173, base: '/' });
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
  ])('"%s" is parsed, and overrides the environment variables', (line, expected) => {
    expect(parseCommandLine(line, { PORT: '5000', BASE_PATH: '/below/' })).toMatchObject(expected);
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
  ])('"%s" is rejected with a reason', (line, reason) => {
    expect(() => parseCommandLine(line)).toThrow(reason);
  });
});

test('the installed command warns that it ignores COURSE, and continues', () => {
  const runWithCourse = (COURSE: string) =>
    spawnSync(process.execPath, ['build/commands/quorum.mjs', '--help'], {
      env: { ...process.env, COURSE },
      encoding: 'utf8',
    });
  expect(runWithCourse('tea')).toMatchObject({
    status: 0,
    stderr: expect.stringMatching(/^COURSE is ignored.*npm pack.*\n$/),
  });
  expect(runWithCourse('').stderr).toBe('');
});

describe('the startup message', () => {
  const createInterfaceInfo = (address: string, internal = false) => [
    { address, family: 'IPv4', internal } as NetworkInterfaceInfo,
  ];
  const interfaces = {
    lo: createInterfaceInfo('127.0.0.1', true),
    docker: createInterfaceInfo('172.17.0.1'),
    wifi: createInterfaceInfo('192.168.1.7'),
  };

  test('includes one line about installing on a phone when only serving localhost', () => {
    expect(formatServerMessage('http://localhost:4173/', interfaces, true)).toBe(
      'Quorum is at http://localhost:4173/\nTo install it on a phone, export the site to a host with HTTPS, as docs/hosting.md describes.',
    );
  });

  test('gives the home network URL and its QR code when serving a phone, and says what needs HTTPS', () => {
    const message = formatServerMessage('http://0.0.0.0:4173/below/', interfaces, false);
    expect(message).toMatch(/at http:\/\/localhost:4173\/below\/.*open http:\/\/192\.168\.1\.7:4173\/below\//s);
    expect(message).toContain('try http://172.17.0.1:4173/below/');
    expect(message).toContain('offline need HTTPS');
    // Each line of text draws the light squares of two QR code rows. Decode the upper row, with `true` for dark.
    const upperRows = message
      .match(/^█.*$|^▀+$/gm)
      ?.map((line) => line.split('').map((character) => ' ▄'.includes(character)));
    const rows = encodeQR('http://192.168.1.7:4173/below/', 'raw', { ecc: 'low', border: 2 });
    expect(upperRows).toEqual(rows.filter((_, rowIndex) => rowIndex % 2 === 0));
  });

  test('says so if there is no network', () => {
    expect(formatServerMessage('http://0.0.0.0:4173/', { lo: interfaces.lo }, false)).toContain("isn't on a network");
  });
});
