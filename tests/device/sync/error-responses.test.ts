/**
 * Maps each refusal to its cause. The answers are played back here, so no request leaves the process. Each group says
 * where its answers come from, and only those marked "recorded" were seen on a real server by this project.
 */
import { describe, expect, test } from 'vitest';
import { describeSyncProblem } from '#view/features/sync/sync-error-messages.ts';
import { isTransientProblem } from '#device/services/sync/sync-status.ts';
import { openRemote } from '#device/sync/open-remote.ts';
import type { RemoteAccess } from '#device/sync/pairing.ts';
import type { RemoteError } from '#device/sync/remote.ts';
import { unwrapError } from '#tests/support/stores.ts';
import { loopbackNetwork } from '#tests/support/sync/storage-server.ts';

type Call = 'list' | 'read' | 'write';
/** With a bucket, the message begins with the error's code and a colon. */
type Refusal = readonly [situation: string, call: Call, status: number, message: string, cause: RemoteError['kind']];

const repository = { api: 'https://git.example/api/v1', repository: 'you/progress', token: 'the-token' };
const bucket = { address: 'https://s3.example/b', region: 'auto', accessKeyId: 'the-id', secret: 'the-secret' };
const accesses: Readonly<Record<RemoteAccess['kind'], RemoteAccess>> = {
  github: { kind: 'github', ...repository, api: 'https://api.github.com' },
  gitea: { kind: 'gitea', ...repository },
  s3: { kind: 's3', ...bucket },
};

// prettier-ignore
const groups: readonly (readonly [source: string, kind: RemoteAccess['kind'], refusals: readonly Refusal[]])[] = [
  ['recorded from Gitea 1.25.5', 'gitea', [
    ['a wrong token', 'list', 401, 'invalid username, password or token', 'bad-token'],
    ['a missing repository', 'list', 404, 'not found', 'not-found'],
    ['a token that may only read', 'write', 403, 'token does not have at least one of required scope(s), required=[write:repository], token scope=read:repository', 'forbidden'],
    ['a protected branch', 'write', 403, 'user cannot commit to repo [user: learner]', 'protected-branch'],
    ['an archived repository', 'write', 423, 'learner/progress-1 is not allowed to edit', 'archived'],
    ['a file that exists by now', 'write', 422, 'repository file already exists [path: quorum/a]', 'busy'],
    ['a file that has changed', 'write', 422, 'sha does not match [given: 1111111, expected: 6b2aaa7]', 'busy'],
    ['a file that was deleted', 'write', 404, 'object does not exist [id: , rel_path: quorum/zz]', 'busy'],
  ]],
  ['recorded from Garage 2.2.0', 's3', [
    ['a wrong secret', 'list', 403, 'AccessDenied: Forbidden: Invalid signature', 'bad-token'],
    ['a wrong key id', 'list', 403, 'AccessDenied: Forbidden: No such key: GKnone', 'bad-token'],
    ['a key that may only read', 'write', 403, 'AccessDenied: Forbidden: Operation is not allowed for this key.', 'forbidden'],
    ['a wrong region', 'list', 400, 'AuthorizationHeaderMalformed: Authorization header malformed, unexpected scope: 20261226/us-west-7/s3/aws4_request', 'wrong-region'],
    ['a missing bucket', 'list', 404, 'NoSuchBucket: Bucket not found: progress-1x', 'not-found'],
    ['a folder taken for the bucket', 'list', 404, 'NoSuchKey: Key not found', 'not-found'],
    ['a file that was deleted', 'read', 404, 'NoSuchKey: Key not found', 'busy'],
    ['a clock three days behind', 'list', 400, 'InvalidRequest: Bad request: Date is too old', 'wrong-clock'],
  ]],
  ['recorded from SeaweedFS 4.18', 's3', [
    ['a wrong secret', 'list', 403, 'SignatureDoesNotMatch: The request signature we calculated does not match the signature you provided. Check your key and signing method.', 'bad-token'],
    ['a wrong key id', 'list', 403, 'InvalidAccessKeyId: The access key ID you provided does not exist in our records.', 'bad-token'],
    ['a key that may only read', 'write', 403, 'AccessDenied: Access Denied.', 'forbidden'],
    ['a missing bucket', 'list', 404, 'NoSuchBucket: The specified bucket does not exist', 'not-found'],
    ['a wrong clock', 'list', 403, "RequestTimeTooSkewed: The difference between the request time and the server's time is too large.", 'wrong-clock'],
  ]],
  ['codes and statuses that Amazon documents for S3, without their messages', 's3', [
    ['an expired key', 'list', 400, 'ExpiredToken: ', 'bad-token'],
    ['a region that needs its own address', 'list', 400, 'IllegalLocationConstraintException: ', 'wrong-region'],
    ['a bucket at another address', 'list', 301, 'PermanentRedirect: ', 'moved'],
    ['an impossible name', 'list', 400, 'InvalidBucketName: ', 'not-found'],
    ['a suspended account', 'list', 403, 'AccountProblem: ', 'refused'],
    ['a disabled bucket', 'list', 403, 'AllAccessDisabled: ', 'refused'],
    ['a file in cold storage', 'read', 403, 'InvalidObjectState: ', 'refused'],
    ['a bucket that takes no such request', 'write', 409, 'InvalidBucketState: ', 'refused'],
    ['a call that the service lacks', 'list', 501, 'NotImplemented: ', 'unexpected'],
    ['a file that is too large', 'write', 400, 'EntityTooLarge: ', 'upload-too-large'],
    ['too many requests', 'list', 503, 'SlowDown: ', 'rate-limit'],
    ['a slow upload', 'write', 400, 'RequestTimeout: ', 'busy'],
    ['a write at the same moment', 'write', 409, 'OperationAborted: ', 'busy'],
    ['a failing server', 'list', 500, 'InternalError: ', 'busy'],
  ]],
  ['statuses that GitHub documents, with its usual messages', 'github', [
    ['an expired token', 'list', 401, 'Bad credentials', 'bad-token'],
    ['a repository that the token may not see', 'list', 404, 'Not Found', 'not-found'],
    ['a missing permission', 'write', 403, 'Resource not accessible by personal access token', 'forbidden'],
    ['a classic token that may only read', 'write', 404, 'Not Found', 'forbidden'],
    ['a secondary rate limit', 'write', 403, 'You have exceeded a secondary rate limit.', 'rate-limit'],
    ['a request that is not valid', 'write', 422, 'Validation Failed', 'refused'],
  ]],
  ['answers of GitHub as its users quote them in public issues and code', 'github', [
    ['a required check', 'write', 409, 'Could not create file: Required status check "continuous-integration/travis-ci" is expected.', 'protected-branch'],
    ['a ruleset', 'write', 409, 'Repository rule violations found\n\nChanges must be made through a pull request.', 'protected-branch'],
    ['an archived repository', 'write', 403, 'Repository was archived so is read-only.', 'archived'],
    ['a file that has changed', 'write', 409, 'backend/gradle.properties does not match 5717457', 'busy'],
    ['a commit at the same moment', 'write', 409, 'refs/heads/master expected to be at e765253', 'busy'],
    ['a file that exists by now', 'write', 422, 'Invalid request.\n\n"sha" wasn\'t supplied.', 'busy'],
  ]],
  ['answers of Backblaze B2 and Garage as their users quote them', 's3', [
    ['a reached cap', 'write', 403, 'AccessDenied: Cannot upload files, storage cap exceeded.', 'storage-full'],
    ['a reached cap on downloads', 'read', 403, 'AccessDenied: Cannot download file, download bandwidth or transaction (Class B) cap exceeded.', 'daily-cap'],
    ['a reached quota', 'write', 403, 'AccessDenied: Forbidden: Bucket size quota is reached', 'storage-full'],
  ]],
];

function refusedWith(kind: RemoteAccess['kind'], call: Call, status: number, body: string): Promise<RemoteError> {
  const remote = openRemote(accesses[kind], { ...loopbackNetwork, fetch: async () => new Response(body, { status }) });
  const calls = {
    list: remote.list,
    read: () => remote.read({ name: 'a.bin', version: 'v', bytes: 1 }),
    write: () => remote.write('a.bin', Uint8Array.of(1), null),
  };
  return unwrapError<RemoteError>(calls[call]());
}

describe.each(groups)('%s', (_source, kind, refusals) => {
  test.each(refusals)('%s', async (_situation, call, status, message, cause) => {
    const [, code, said = ''] = (kind === 's3' ? /^(\w+): (.*)/ : /()(.*)/s).exec(message) ?? [];
    const xml = `<Error><Code>${code}</Code><Message>${said}</Message></Error>`;
    const refusal = await refusedWith(kind, call, status, kind === 's3' ? xml : JSON.stringify({ message }));
    expect(refusal.kind).toBe(cause);
    expect(refusal.serverMessage ?? '').toBe(said.replace(/\s+/g, ' '));
    const isCalledPassing = /usually temporary|can continue after that/.test(
      describeSyncProblem(refusal, accesses[kind], true),
    );
    expect(isCalledPassing).toBe(isTransientProblem(refusal));
  });
});

test.each(['github', 'gitea', 's3'] as const)('the error page of a proxy before %s is an outage', async (kind) => {
  expect(await refusedWith(kind, 'list', 502, '<h1>Bad Gateway</h1>')).toEqual({ kind: 'busy', status: 502 });
});

test.each(['gitea', 's3'] as const)('a proxy before %s can refuse an upload for its size', async (kind) => {
  expect(await refusedWith(kind, 'write', 413, '<h1>Too Large</h1>')).toEqual({ kind: 'upload-too-large' });
});

test('the message of a server is cut short, stands on one line and never repeats a secret', async () => {
  const said = async (message: unknown) =>
    (await refusedWith('gitea', 'list', 401, JSON.stringify({ message }))).serverMessage;
  expect(await said('No token\n[sha: the-token]\u202e')).toBe('No token [sha: …]');
  expect(await said('x'.repeat(100_000))).toHaveLength(241);
  expect(await said({ not: 'a text' })).toBeUndefined();
  const xml = '<Error><Message>No such key: the-id, &lt;the-secret&gt;</Message></Error>';
  expect((await refusedWith('s3', 'list', 403, xml)).serverMessage).toBe('No such key: …, <…>');
});
