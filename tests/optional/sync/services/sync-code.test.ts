import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { encodeSyncCode, decodeSyncCode } from '#optional/sync/services/sync-code.ts';
import { toAccessFields, type AccessFields, parseAccessFields } from '#optional/sync/services/access-fields.ts';
import type { Pairing, RemoteAccess } from '#optional/sync/worker/pairing.ts';

const key = btoa('k'.repeat(32));
const repositoryAccess = {
  kind: 'github',
  api: 'https://api.github.com',
  repository: 'you/progress',
  token: 'a_token',
} as const;
const bucketAccess = {
  kind: 's3',
  address: 'https://s3.example/b',
  region: 'auto',
  accessKeyId: 'id',
  secret: 'a/b+c',
} as const;
const pairings: readonly Pairing[] = [repositoryAccess, bucketAccess, { ...bucketAccess, folder: 'my%20apps' }].map(
  (access) => ({
    key,
    access,
  }),
);
const code = encodeSyncCode({ key, access: repositoryAccess });

test('a code round-trips, even if it is wrapped over several lines, quoted or surrounded by other text', () => {
  for (const pairing of pairings) {
    const text = encodeSyncCode(pairing);
    for (const pastedText of [text, `\uFEFFMy code:\r\n“${text.replace(/.{30}/g, '$&\r\n  ')}”`, `${text}\nkeep it`]) {
      expect(decodeSyncCode(pastedText)).toEqual({ ok: true, value: pairing });
    }
  }
});

test('a code in the QUORUM1 format stays readable', () => {
  expect(
    decodeSyncCode(
      'QUORUM1.YTJ0cmEydHJhMnRyYTJ0cmEydHJhMnRyYTJ0cmEydHJhMnRyYTJ0cmEycz0gZ2l0aHViIGh0dHBzOi8vYXBpLmdpdGh1Yi5jb20geW91L3Byb2dyZXNzIGFfdG9rZW4.1hm2akarh7h',
    ),
  ).toEqual({ ok: true, value: pairings[0] });
});

test('a code in the QUORUM2 format stays readable', () => {
  expect(
    decodeSyncCode(
      'QUORUM2.YTJ0cmEydHJhMnRyYTJ0cmEydHJhMnRyYTJ0cmEydHJhMnRyYTJ0cmEycz0gczMgaHR0cHM6Ly9zMy5leGFtcGxlL2IgYXV0byBpZCBhL2IrYyBteSUyMGFwcHM.1hcjs2d5zai',
    ),
  ).toEqual({ ok: true, value: pairings[2] });
});

test('only the code for a bucket with a folder uses the newer QUORUM2 format', () => {
  expect(pairings.map((pairing) => encodeSyncCode(pairing).slice(0, 8))).toEqual(['QUORUM1.', 'QUORUM1.', 'QUORUM2.']);
});

test('a code that is truncated or has a typo is rejected', async () => {
  await fc.assert(
    // Start at index 8, after the "QUORUM1." prefix.
    fc.property(fc.integer({ min: 8, max: code.length - 1 }), (index) => {
      const codeWithTypo = code.slice(0, index) + (code[index] === 'a' ? 'b' : 'a') + code.slice(index + 1);
      for (const text of [code.slice(0, index), codeWithTypo]) {
        expect(decodeSyncCode(text)).toEqual({ ok: false, error: 'damaged' });
      }
    }),
  );
});

test.each([
  ['https://example.org', 'not-a-code'],
  [code.replace('QUORUM1', 'QUORUM3'), 'newer'],
  [encodeSyncCode({ key, access: { ...repositoryAccess, api: 'http://git.example' } }), 'insecure'],
  [encodeSyncCode({ key, access: { ...repositoryAccess, repository: '../..' } }), 'damaged'],
  [encodeSyncCode({ key, access: { ...bucketAccess, folder: '../other' } }), 'damaged'],
  [encodeSyncCode({ key, access: { ...bucketAccess, folder: '%ff' } }), 'damaged'],
  // This key is the Base64 for "short", so it has too few bytes.
  [encodeSyncCode({ key: 'c2hvcnQ=', access: repositoryAccess }), 'damaged'],
])('%s is rejected as %s', (text, error) => {
  expect(decodeSyncCode(text)).toEqual({ ok: false, error });
});

const parseFormFields = (kind: RemoteAccess['kind'], fields: Partial<AccessFields>) =>
  parseAccessFields(kind, { address: '', region: '', accessKeyId: 'id', secret: ' a_token\n', ...fields });

test.each([
  'you/progress',
  'github.com/you/progress',
  ' https://github.com/you/progress/ ',
  'https://www.github.com/you/progress.git',
  'https://github.com/you/progress/tree/main?tab=readme',
  'git@github.com:you/progress.git',
  'org-1@github.com:you/progress.git',
  'ssh://git@ssh.github.com:443/you/progress.git',
  'https://you@github.com/you/progress',
  'https://github.com/you/progress/settings#danger-zone',
  'https://api.github.com/repos/you/progress',
  'git clone https://github.com/you/progress.git',
  'gh repo clone you/progress',
])('"%s" is parsed as the GitHub repository', (address) => {
  expect(parseFormFields('github', { address })).toEqual({ ok: true, value: repositoryAccess });
});

test.each(['https://git.example', 'https://example.org/tools/git'])(
  'the URL of any page in a repository at %s identifies that repository',
  (site) => {
    const pages = [
      '',
      '.git',
      '/src/branch/main',
      '/src/branch/main/a/settings',
      '/settings',
      '/issues/3',
      '/_edit/main/a',
    ];
    const urls = [...pages.map((page) => `${site}/you/progress${page}`), `${site}/api/v1/repos/you/progress/tags`];
    for (const address of urls) {
      expect(parseFormFields('gitea', { address })).toMatchObject({
        value: { api: `${site}/api/v1`, repository: 'you/progress' },
      });
    }
  },
);

const giteaLocation = { api: 'https://git.example/api/v1', repository: 'you/progress' };
const amazonBucketUrl = 'https://my-bucket.s3.eu-west-1.amazonaws.com';

test.each([
  ['s3://my-bucket', '', 'https://my-bucket.s3.amazonaws.com', 'us-east-1'],
  ['s3://my-bucket/my apps/', 'eu-west-1', `${amazonBucketUrl}/my%20apps`, 'eu-west-1'],
  ['s3://my.bucket', 'eu-west-1', 'https://s3.eu-west-1.amazonaws.com/my.bucket', 'eu-west-1'],
  ['arn:aws:s3:::my-bucket/quorum/*', 'eu-west-1', `${amazonBucketUrl}/quorum`, 'eu-west-1'],
  [
    'https://console.aws.amazon.com/s3/buckets/my-bucket?region=eu-west-1&prefix=a/',
    '',
    `${amazonBucketUrl}/a`,
    'eu-west-1',
  ],
])(
  'with an Amazon access key, %s and the region %j resolve to %s',
  (address, region, expectedAddress, expectedRegion) => {
    expect(parseFormFields('s3', { address, region, accessKeyId: 'AKIAEXAMPLE' })).toMatchObject({
      value: { address: expectedAddress, region: expectedRegion },
    });
  },
);

test.each<[RemoteAccess['kind'], string, object]>([
  ['gitea', 'ssh://git@git.example:2222/you/progress.git', giteaLocation],
  ['gitea', 'forgejo@git.example:you/progress.git', giteaLocation],
  ['gitea', 'https://git.example/you/wiki', { repository: 'you/wiki' }],
  ['github', 'https://git.example/you/progress/tree/main', { ...giteaLocation, api: 'https://git.example/api/v3' }],
  ['s3', 'https://s3.fr-par.scw.cloud/b', { region: 'fr-par' }],
  ['s3', 'https://b.s3.gra.io.cloud.ovh.net', { region: 'gra' }],
  ['s3', 'https://b.fsn1.your-objectstorage.com', { region: 'fsn1' }],
  ['s3', 'https://s3.us-west-004.backblazeb2.com/b', { region: 'us-west-004' }],
  [
    'gitea',
    'https://example.org/git/you/progress.git',
    { api: 'https://example.org/git/api/v1', repository: 'you/progress' },
  ],
  ['gitea', 'http://localhost:3000/you/progress', { api: 'http://localhost:3000/api/v1' }],
  [
    's3',
    'my-bucket.s3.eu-west-1.amazonaws.com/',
    { address: 'https://my-bucket.s3.eu-west-1.amazonaws.com', region: 'eu-west-1' },
  ],
  ['s3', 'https://storage.example/my-bucket', { region: 'us-east-1' }],
])('the %s remote at %s is parsed, and round-trips through the form', (kind, address, expected) => {
  const result = parseFormFields(kind, { address });
  expect(result).toMatchObject({ ok: true, value: expected });
  if (result.ok) expect(parseFormFields(kind, { ...toAccessFields(result.value), secret: 'a_token' })).toEqual(result);
});

test.each<[RemoteAccess['kind'], Partial<AccessFields>, string]>([
  ['github', {}, 'address missing'],
  ['github', { address: 'https://github.com/you' }, 'address no-repository'],
  ['gitea', { address: 'you/progress' }, 'address no-server'],
  ['gitea', { address: 'https://github.com/you/progress' }, 'address is-github'],
  ['github', { address: 'https://codeberg.org/you/progress' }, 'address is-gitea'],
  ['github', { address: 'https://git.example/you/progress/src/branch/main' }, 'address is-gitea'],
  ['github', { address: 'git@gitlab.com:you/progress.git' }, 'address unsupported-service'],
  ['s3', { address: 'https://storage.example/100%' }, 'address malformed'],
  ['s3', { address: 's3://my-bucket', region: 'x.example/', accessKeyId: 'AKIAEXAMPLE' }, 'address malformed'],
  ['gitea', { address: 'http://192.168.1.5/you/progress' }, 'address insecure'],
  ['gitea', { address: 'https://me:password@git.example/you/progress' }, 'address has-password'],
  ['s3', { address: 's3://my-bucket' }, 'address no-server'],
  ['github', { address: 'you/progress', secret: 'to…ken' }, 'secret malformed'],
  ['s3', { address: 'https://storage.example/b', accessKeyId: ' ' }, 'accessKeyId missing'],
])('%s with %j is rejected: %s', (kind, fields, error) => {
  const result = parseFormFields(kind, fields);
  expect(result.ok || result.error.map(({ field, kind: errorKind }) => `${field} ${errorKind}`)).toEqual([error]);
});

/** Parses the form for existing access details, after the learner has changed only `fields`. */
const editAccess = (previousAccess: RemoteAccess, fields: Partial<AccessFields>) =>
  parseAccessFields(previousAccess.kind, { ...toAccessFields(previousAccess), ...fields }, previousAccess);

test('leaving the secret empty keeps the saved one, but only for the same server and access key', () => {
  expect(editAccess(repositoryAccess, { address: 'you/renamed' })).toMatchObject({
    value: { ...repositoryAccess, repository: 'you/renamed' },
  });
  expect(editAccess(bucketAccess, { address: 'https://s3.example/c' })).toMatchObject({
    value: { secret: bucketAccess.secret },
  });
  for (const address of ['https://s3.example.org/b', 'https://s3.example:8443/b']) {
    expect(editAccess(bucketAccess, { address })).toMatchObject({ error: [{ field: 'secret', kind: 'other-server' }] });
  }
  expect(editAccess(repositoryAccess, { address: 'git.example/you/progress' })).toMatchObject({
    error: [{ kind: 'other-server' }],
  });
  expect(editAccess(bucketAccess, { accessKeyId: 'other' })).toMatchObject({
    error: [{ field: 'secret', kind: 'missing' }],
  });
});

test('a URL that is left unchanged in the form keeps its meaning', () => {
  const wikiAccess = {
    kind: 'gitea',
    api: 'https://example.org/git/api/v1',
    repository: 'you/wiki',
    token: 't',
  } as const;
  expect(parseFormFields('gitea', { address: 'https://example.org/git/you/wiki.git', secret: 't' })).toMatchObject({
    value: wikiAccess,
  });
  for (const access of [wikiAccess, { ...bucketAccess, folder: 'apps' }]) {
    expect(editAccess(access, {})).toEqual({ ok: true, value: access });
  }
});
