/**
 * A sync remote in a Git repository on GitHub or Gitea. Files are listed with the trees API, because the contents API
 * stops at 1,000 files. They're read with the blobs API, because the contents API returns nothing for files over 1 MB.
 */
import * as z from 'zod/mini';
import { failed, ok } from '#base/result.ts';
import { fromBase64, toBase64 } from '#device/storage/encoding/base64.ts';
import { type HttpRequest, parseResponseJson, type SyncNetwork, sendRequest } from './http.ts';
import { MAX_REMOTE_FILES } from './sync-limits.ts';
import { getRemoteUrl, type RemoteAccess } from './pairing.ts';
import { classifyErrorResponse } from './error-responses.ts';
import { type RemoteResult, REMOTE_FOLDER, type Remote, type RemoteError, type RemoteFile } from './remote.ts';

const repositorySchema = z.object({ private: z.boolean(), default_branch: z.string(), empty: z.optional(z.boolean()) });
const treeEntrySchema = z.object({ path: z.string(), type: z.string(), sha: z.string(), size: z.optional(z.number()) });
type TreeEntry = z.infer<typeof treeEntrySchema>;
const treeSchema = z.object({
  tree: z.nullable(z.array(treeEntrySchema)),
  truncated: z.boolean(),
  /** The number of entries across all pages. Only Gitea paginates trees. */
  total_count: z.optional(z.number()),
});
const blobSchema = z.object({ content: z.string() });
const writeResponseSchema = z.object({ content: z.object({ sha: z.string() }) });

/** GitHub truncates a tree at this size. Here it also ends a paginated listing that would go on forever. */
const MAX_TREE_ENTRIES = 100_000;

/** GitHub asks for a second between writes, which also keeps us under its limit of 80 a minute. */
const GITHUB_WRITE_DELAY_MS = 1000;
/**
 * GitHub recommends at most 1 MB per file and six pushes a minute. The delay leaves room for the log's upload, and for
 * the next sync's first bundle, which isn't delayed.
 */
const GITHUB_BUNDLE_LIMITS = { bytes: 1_000_000, gapMs: 15_000 };

export function openRepository(
  access: Extract<RemoteAccess, { kind: 'github' | 'gitea' }>,
  network: SyncNetwork,
): Remote {
  const isGitHub = access.kind === 'github';
  let hasWritten = false;

  /** Sends an authenticated API request, which is a GET by default, and validates the response against `schema`. */
  async function ask<Value>(
    path: string,
    schema: z.ZodMiniType<Value>,
    request?: Omit<HttpRequest, 'headers'>,
  ): Promise<RemoteResult<Value>> {
    // `X-GitHub-Api-Version` is omitted, because it has been known to fail GitHub's own CORS check.
    const headers = {
      authorization: `Bearer ${access.token}`,
      accept: isGitHub ? 'application/vnd.github+json' : 'application/json',
      ...(request && { 'content-type': 'application/json' }),
    };
    const response = await sendRequest(network, getRemoteUrl(access) + path, { method: 'GET', ...request, headers });
    if (!response.ok) return response;
    if (response.value.status >= 400) return failed(classifyErrorResponse(response.value, access, network.nowMs()));
    const parseResult = schema.safeParse(parseResponseJson(response.value));
    return parseResult.success ? ok(parseResult.data) : failed({ kind: 'unexpected', status: response.value.status });
  }

  /** Lists the entries directly in a tree, which is named by its SHA or by a commit's ref. */
  async function listTree(ref: string): Promise<RemoteResult<readonly TreeEntry[]>> {
    const entries: TreeEntry[] = [];
    for (let page = 1; entries.length <= MAX_TREE_ENTRIES; page++) {
      const pageParams = isGitHub ? '' : `?per_page=1000&page=${page}`;
      const treeResult = await ask(`/git/trees/${encodeURIComponent(ref)}${pageParams}`, treeSchema);
      if (!treeResult.ok) return treeResult;
      const { tree, truncated, total_count: totalCount } = treeResult.value;
      // GitHub doesn't paginate trees, so its truncated listing can't be completed.
      if (truncated && totalCount === undefined) break;
      for (const entry of tree ?? []) entries.push(entry);
      if (entries.length >= (totalCount ?? 0)) return ok(entries);
      if (!tree?.length) return failed({ kind: 'unexpected', status: 200 });
    }
    return failed({ kind: 'too-large' });
  }

  async function listRoot(): Promise<RemoteResult<readonly TreeEntry[]>> {
    const headResult = await listTree('HEAD');
    if (headResult.ok || !mayMeanEmptyRepository(headResult.error)) return headResult;
    // A repository without commits has no tree, so we have to distinguish it from one that doesn't exist.
    const repository = await ask('', repositorySchema);
    if (!repository.ok) return repository;
    if (repository.value.empty === true) return ok([]);
    const branchResult = await listTree(repository.value.default_branch);
    return !branchResult.ok && mayMeanEmptyRepository(branchResult.error) ? ok([]) : branchResult;
  }

  /** The trees API can't look up a path, so the root is listed first, only to find the folder's SHA. */
  async function list(): Promise<RemoteResult<readonly RemoteFile[]>> {
    const root = await listRoot();
    if (!root.ok) return root;
    const folder = root.value.find(({ path, type }) => type === 'tree' && `${path}/` === REMOTE_FOLDER);
    if (folder === undefined) return ok([]);
    const entries = await listTree(folder.sha);
    if (!entries.ok) return entries;
    const files = entries.value
      .filter(({ type }) => type === 'blob')
      .map(({ path, sha, size = 0 }) => ({ name: path, version: sha, bytes: size }));
    return files.length > MAX_REMOTE_FILES ? failed({ kind: 'too-large' }) : ok(files);
  }

  return {
    isSerial: isGitHub,
    // A self-hosted GitHub may be behind a proxy.
    errorsHaveCorsHeaders: new URL(getRemoteUrl(access)).host === 'api.github.com',
    ...(isGitHub && { bundleLimits: GITHUB_BUNDLE_LIMITS }),
    check: async () => {
      const repository = await ask('', repositorySchema);
      if (!repository.ok) return repository;
      return repository.value.private ? ok(undefined) : failed({ kind: 'public-repository' });
    },
    list,
    read: async ({ version }) => {
      const blobResult = await ask(`/git/blobs/${encodeURIComponent(version)}`, blobSchema);
      if (!blobResult.ok) return blobResult;
      const content = fromBase64(blobResult.value.content);
      return content === null ? failed({ kind: 'unexpected', status: 200 }) : ok({ content, version });
    },
    write: async (name, content, replacedVersion) => {
      if (isGitHub && hasWritten) await network.wait(GITHUB_WRITE_DELAY_MS);
      hasWritten = true;
      const body = JSON.stringify({ message: 'Sync', content: toBase64(content), sha: replacedVersion ?? undefined });
      // Gitea creates a file with POST and updates it with PUT. GitHub uses PUT for both.
      const method = isGitHub || replacedVersion !== null ? 'PUT' : 'POST';
      const writeResult = await ask(`/contents/${REMOTE_FOLDER}${name}`, writeResponseSchema, { method, body });
      if (writeResult.ok) return ok(writeResult.value.content.sha);
      // Listing succeeded, so the repository exists. GitHub responds with 404 if the token is read-only.
      return writeResult.error.kind === 'not-found' ? failed({ ...writeResult.error, kind: 'forbidden' }) : writeResult;
    },
  };
}

/**
 * When asked for an empty repository's tree, GitHub responds with 409, and Gitea with 400 or 404. We accept 422 too.
 */
const mayMeanEmptyRepository = (error: RemoteError): boolean =>
  error.kind === 'not-found' || ('status' in error && [400, 409, 422].includes(error.status));
