/**
 * A Git repository on GitHub or Gitea as a storage. Files are listed as a tree, because a list of contents stops at
 * 1,000 files, and read as blobs, because contents above 1 MB come back empty.
 */
import * as z from 'zod/mini';
import { failed, ok } from '#base/result.ts';
import { fromBase64, toBase64 } from './base64.ts';
import { type HttpRequest, parseResponseJson, type SyncNetwork, sendRequest } from './http.ts';
import { MAX_REMOTE_FILES } from './sync-limits.ts';
import { getRemoteUrl, type RemoteAccess } from './pairing.ts';
import { classifyErrorResponse } from './error-responses.ts';
import { type RemoteResult, REMOTE_FOLDER, type Remote, type RemoteError, type RemoteFile } from './remote.ts';

const about = z.object({ private: z.boolean(), default_branch: z.string(), empty: z.optional(z.boolean()) });
const tree = z.object({
  tree: z.nullable(
    z.array(z.object({ path: z.string(), type: z.string(), sha: z.string(), size: z.optional(z.number()) })),
  ),
  truncated: z.boolean(),
  /** Only Gitea has pages, and says how many entries there are on all of them. */
  total_count: z.optional(z.number()),
});
const blob = z.object({ content: z.string() });
const written = z.object({ content: z.object({ sha: z.string() }) });

/** GitHub asks for a second between two writes, which also keeps us below its limit of 80 a minute. */
const GITHUB_WRITE_GAP_MS = 1000;
/**
 * GitHub recommends at most 1 MB for a file and six pushes a minute. The gap leaves room for the log, and for the first
 * bundle of the next sync, which does not wait.
 */
const GITHUB_BUNDLES = { bytes: 1_000_000, gapMs: 15_000 };

export function openRepository(
  access: Extract<RemoteAccess, { kind: 'github' | 'gitea' }>,
  network: SyncNetwork,
): Remote {
  const isGitHub = access.kind === 'github';
  let hasWritten = false;

  async function ask<Value>(
    path: string,
    schema: z.ZodMiniType<Value>,
    sent?: Omit<HttpRequest, 'headers'>,
  ): Promise<RemoteResult<Value>> {
    // `X-GitHub-Api-Version` is left out, because it has failed GitHub's own CORS check.
    const headers = {
      authorization: `Bearer ${access.token}`,
      accept: isGitHub ? 'application/vnd.github+json' : 'application/json',
      ...(sent && { 'content-type': 'application/json' }),
    };
    const reply = await sendRequest(network, getRemoteUrl(access) + path, { method: 'GET', ...sent, headers });
    if (!reply.ok) return reply;
    if (reply.value.status >= 400) return failed(classifyErrorResponse(reply.value, access, network.nowMs()));
    const parsed = schema.safeParse(parseResponseJson(reply.value));
    return parsed.success ? ok(parsed.data) : failed({ kind: 'unexpected', status: reply.value.status });
  }

  async function listAt(ref: string): Promise<RemoteResult<readonly RemoteFile[]>> {
    const files: RemoteFile[] = [];
    for (let page = 1, seen = 0; ; page++) {
      const paging = isGitHub ? '' : `&per_page=1000&page=${page}`;
      const listed = await ask(`/git/trees/${encodeURIComponent(ref)}?recursive=true${paging}`, tree);
      if (!listed.ok) return listed;
      const { truncated, total_count: total } = listed.value;
      const entries = listed.value.tree ?? [];
      seen += entries.length;
      for (const { path, type, sha, size = 0 } of entries) {
        const name = path.slice(REMOTE_FOLDER.length);
        if (type === 'blob' && path === REMOTE_FOLDER + name && !name.includes('/')) {
          files.push({ name, version: sha, bytes: size });
        }
      }
      if (seen > MAX_REMOTE_FILES || (truncated && total === undefined)) return failed({ kind: 'too-large' });
      if (seen >= (total ?? 0) || entries.length === 0) return ok(files);
    }
  }

  return {
    isSerial: isGitHub,
    // A company's own GitHub may stand behind a proxy.
    hasReadableRefusals: new URL(getRemoteUrl(access)).host === 'api.github.com',
    ...(isGitHub && { bundleLimits: GITHUB_BUNDLES }),
    check: async () => {
      const repository = await ask('', about);
      if (!repository.ok) return repository;
      return repository.value.private ? ok(undefined) : failed({ kind: 'public-repository' });
    },
    list: async () => {
      const listed = await listAt('HEAD');
      if (listed.ok || !mayBeEmpty(listed.error)) return listed;
      // A repository without a commit has no tree, and we have to tell it from one that does not exist.
      const repository = await ask('', about);
      if (!repository.ok) return repository;
      if (repository.value.empty === true) return ok([]);
      const again = await listAt(repository.value.default_branch);
      return !again.ok && mayBeEmpty(again.error) ? ok([]) : again;
    },
    read: async ({ version }) => {
      const read = await ask(`/git/blobs/${encodeURIComponent(version)}`, blob);
      if (!read.ok) return read;
      const content = fromBase64(read.value.content);
      return content === null ? failed({ kind: 'unexpected', status: 200 }) : ok({ content, version });
    },
    write: async (name, content, replaced) => {
      if (isGitHub && hasWritten) await network.wait(GITHUB_WRITE_GAP_MS);
      hasWritten = true;
      const body = JSON.stringify({ message: 'Sync', content: toBase64(content), sha: replaced ?? undefined });
      const method = isGitHub || replaced !== null ? 'PUT' : 'POST';
      const put = await ask(`/contents/${REMOTE_FOLDER}${name}`, written, { method, body });
      if (put.ok) return ok(put.value.content.sha);
      // We could list the repository, so it exists. GitHub answers 404 to a token that may only read it.
      return put.error.kind === 'not-found' ? failed({ ...put.error, kind: 'forbidden' }) : put;
    },
  };
}

/** Asked for the tree of an empty repository, GitHub answers 409 and Gitea 400 or 404. */
const mayBeEmpty = (error: RemoteError): boolean =>
  error.kind === 'not-found' || ('status' in error && [400, 409, 422].includes(error.status));
