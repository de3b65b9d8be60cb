/**
 * Checks that each error response is mapped to the right cause. The responses are replayed here, so no request leaves
 * the process. Each group gives the source of its responses, and only those marked "recorded" were captured from a real
 * server by this project.
 */
import { describe, expect, test } from 'vitest';
import { describeSyncProblem } from '#optional/sync/screens/sync-error-messages.ts';
import { isTransientProblem } from '#optional/sync/services/sync-status.ts';
import { openRemote } from '#optional/sync/worker/open-remote.ts';
import type { RemoteAccess } from '#optional/sync/worker/pairing.ts';
import type { RemoteError } from '#optional/sync/worker/remote.ts';
import { unwrapError } from '#tests/support/stores.ts';
import { loopbackNetwork } from '#tests/optional/sync/support/storage-server.ts';

type RemoteMethod = 'list' | 'read' | 'write';
/** For a bucket, `message` starts with the S3 error code and a colon. */
type ErrorCase = readonly [
  situation: string,
  method: RemoteMethod,
  status: number,
  message: string,
  cause: RemoteError['kind'],
];

const repository = { api: 'https://git.example/api/v1', repository: 'you/progress', token: 'the-token' };
const bucket = { address: 'https://s3.example/b', region: 'auto', accessKeyId: 'the-id', secret: 'the-secret' };
const accessByKind: Readonly<Record<RemoteAccess['kind'], RemoteAccess>> = {
  github: { kind: 'github', ...repository, api: 'https://api.github.com' },
  gitea: { kind: 'gitea', ...repository },
  s3: { kind: 's3', ...bucket },
};

// prettier-ignore
const caseGroups: readonly (readonly [source: string, kind: RemoteAccess['kind'], cases: readonly ErrorCase[]])[] = [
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

function getErrorForResponse(
  kind: RemoteAccess['kind'],
  method: RemoteMethod,
  status: number,
  body: string,
): Promise<RemoteError> {
  const remote = openRemote(accessByKind[kind], {
    ...loopbackNetwork,
    fetch: async () => new Response(body, { status }),
  });
  const methods = {
    list: remote.list,
    read: () => remote.read({ name: 'a.bin', version: 'v', bytes: 1 }),
    write: () => remote.write('a.bin', Uint8Array.of(1), null),
  };
  return unwrapError<RemoteError>(methods[method]());
}

describe.each(caseGroups)('%s', (_source, kind, errorCases) => {
  test.each(errorCases)('%s', async (_situation, method, status, message, cause) => {
    // Only S3 messages start with a code. For the other remotes, `()` captures an empty code.
    const [, code, serverMessage = ''] = (kind === 's3' ? /^(\w+): (.*)/ : /()(.*)/s).exec(message) ?? [];
    const xml = `<Error><Code>${code}</Code><Message>${serverMessage}</Message></Error>`;
    const error = await getErrorForResponse(kind, method, status, kind === 's3' ? xml : JSON.stringify({ message }));
    expect(error.kind).toBe(cause);
    expect(error.serverMessage ?? '').toBe(serverMessage.replace(/\s+/g, ' '));
    const isDescribedAsTransient = /usually temporary|can continue after that/.test(
      describeSyncProblem(error, accessByKind[kind], true),
    );
    expect(isDescribedAsTransient).toBe(isTransientProblem(error));
  });
});

test.each(['github', 'gitea', 's3'] as const)(
  'an error page from a proxy in front of %s is treated as an outage',
  async (kind) => {
    expect(await getErrorForResponse(kind, 'list', 502, '<h1>Bad Gateway</h1>')).toEqual({ kind: 'busy', status: 502 });
  },
);

test.each(['gitea', 's3'] as const)('a proxy in front of %s can reject an upload as too large', async (kind) => {
  expect(await getErrorForResponse(kind, 'write', 413, '<h1>Too Large</h1>')).toEqual({ kind: 'upload-too-large' });
});

test('a server’s message is truncated, put on one line, and never includes a secret', async () => {
  const getServerMessage = async (message: unknown) =>
    (await getErrorForResponse('gitea', 'list', 401, JSON.stringify({ message }))).serverMessage;
  expect(await getServerMessage('No token\n[sha: the-token]\u202e')).toBe('No token [sha: …]');
  // That's 240 characters (`MAX_MESSAGE_CHARACTERS`) and an ellipsis.
  expect(await getServerMessage('x'.repeat(100_000))).toHaveLength(241);
  expect(await getServerMessage({ not: 'a text' })).toBeUndefined();
  const xml = '<Error><Message>No such key: the-id, &lt;the-secret&gt;</Message></Error>';
  expect((await getErrorForResponse('s3', 'list', 403, xml)).serverMessage).toBe('No such key: …, <…>');
});
