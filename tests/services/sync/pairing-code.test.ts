import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { codeOf, readCode } from '#services/sync/pairing-code.ts';
import { placeFieldsOf, type PlaceFields, placeFrom } from '#services/sync/place-fields.ts';
import type { Pairing, Place } from '#sync/pairing.ts';

const key = btoa('k'.repeat(32));
const repository = {
  kind: 'github',
  api: 'https://api.github.com',
  repository: 'you/progress',
  token: 'a_token',
} as const;
const bucket = {
  kind: 's3',
  address: 'https://s3.example/b',
  region: 'auto',
  accessKeyId: 'id',
  secret: 'a/b+c',
} as const;
const pairings: readonly Pairing[] = [repository, bucket].map((place) => ({ key, place }));
const code = codeOf({ key, place: repository });

test('a code reads back, also in lines, in quotes and among other text', () => {
  for (const pairing of pairings) {
    const text = codeOf(pairing);
    for (const saved of [text, `\uFEFFMy code:\r\n“${text.replace(/.{30}/g, '$&\r\n  ')}”`, `${text}\nkeep it`]) {
      expect(readCode(saved)).toEqual({ ok: true, value: pairing });
    }
  }
});

test('a code of this version stays readable', () => {
  expect(
    readCode(
      'QUORUM1.YTJ0cmEydHJhMnRyYTJ0cmEydHJhMnRyYTJ0cmEydHJhMnRyYTJ0cmEycz0gZ2l0aHViIGh0dHBzOi8vYXBpLmdpdGh1Yi5jb20geW91L3Byb2dyZXNzIGFfdG9rZW4.1hm2akarh7h',
    ),
  ).toEqual({ ok: true, value: pairings[0] });
});

test('a code that is cut short or has a typo is refused', () => {
  fc.assert(
    fc.property(fc.integer({ min: 8, max: code.length - 1 }), (place) => {
      const typo = code.slice(0, place) + (code[place] === 'a' ? 'b' : 'a') + code.slice(place + 1);
      for (const text of [code.slice(0, place), typo]) expect(readCode(text)).toEqual({ ok: false, fault: 'damaged' });
    }),
  );
});

test.each([
  ['https://example.org', 'not-a-code'],
  [code.replace('QUORUM1', 'QUORUM2'), 'newer'],
  [codeOf({ key, place: { ...repository, api: 'http://git.example' } }), 'insecure'],
  [codeOf({ key, place: { ...repository, repository: '../..' } }), 'damaged'],
  [codeOf({ key: 'c2hvcnQ=', place: repository }), 'damaged'],
])('%s is refused as %s', (text, fault) => {
  expect(readCode(text)).toEqual({ ok: false, fault });
});

const typed = (kind: Place['kind'], fields: Partial<PlaceFields>) =>
  placeFrom(kind, { address: '', region: '', accessKeyId: 'id', secret: ' a_token\n', ...fields });

test.each([
  'you/progress',
  'github.com/you/progress',
  ' https://github.com/you/progress/ ',
  'https://www.github.com/you/progress.git',
  'https://github.com/you/progress/tree/main?tab=readme',
  'git@github.com:you/progress.git',
])('"%s" names the repository on GitHub', (address) => {
  expect(typed('github', { address })).toEqual({ ok: true, value: repository });
});

test.each<[Place['kind'], string, object]>([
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
])('%s at %s is understood, and can be edited again', (kind, address, expected) => {
  const place = typed(kind, { address });
  expect(place).toMatchObject({ ok: true, value: expected });
  if (place.ok) expect(typed(kind, { ...placeFieldsOf(place.value), secret: 'a_token' })).toEqual(place);
});

test.each<[Place['kind'], Partial<PlaceFields>, string]>([
  ['github', {}, 'address missing'],
  ['github', { address: 'https://github.com/you' }, 'address malformed'],
  ['gitea', { address: 'you/progress' }, 'address malformed'],
  ['gitea', { address: 'http://192.168.1.5/you/progress' }, 'address insecure'],
  ['gitea', { address: 'https://me:password@git.example/you/progress' }, 'address malformed'],
  ['s3', { address: 's3://my-bucket' }, 'address malformed'],
  ['github', { address: 'you/progress', secret: 'to…ken' }, 'secret malformed'],
  ['s3', { address: 'https://storage.example/b', accessKeyId: ' ' }, 'accessKeyId missing'],
])('%s with %j is refused: %s', (kind, fields, fault) => {
  const place = typed(kind, fields);
  expect(place.ok || place.fault.map(({ field, kind: why }) => `${field} ${why}`)).toEqual([fault]);
});
