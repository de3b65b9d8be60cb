/**
 * A loopback server that implements the few GitHub API calls that sync makes, following GitHub's documentation. It
 * doesn't prove that GitHub itself behaves this way, because the tests never contact GitHub.
 */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { groupBy } from '#base/group-by.ts';
import { LOOPBACK, type StorageServer } from './storage-server.ts';

export interface FakeReply {
  readonly status: number;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface FakeGitHub extends StorageServer {
  readonly url: string;
  /** Maps each repository's name to its files, keyed by path. */
  readonly repositories: Map<string, Map<string, Buffer>>;
  /** Every request so far. */
  readonly requests: { readonly method: string; readonly url: string }[];
  /** Maps each valid token to its permission. */
  readonly tokens: Map<string, 'read' | 'write'>;
  /** Whether responses include CORS headers. */
  hasCors: boolean;
  /** If this returns a reply, it's sent instead of the normal one. */
  intercept: (request: IncomingMessage) => FakeReply | undefined | Promise<FakeReply | undefined>;
}

/** Note that `Cache-Control` and `X-GitHub-Api-Version` aren't allowed, and `Retry-After` isn't exposed. */
const corsHeaders = {
  'access-control-allow-origin': '*',
  'access-control-allow-headers': 'Authorization, Content-Type, If-Match, If-None-Match',
  'access-control-allow-methods': 'GET, POST, PATCH, PUT, DELETE',
  'access-control-expose-headers': 'ETag, Link, x-ratelimit-limit, x-ratelimit-remaining, x-ratelimit-reset',
  'access-control-max-age': '86400',
};

const computeBlobSha = (content: Buffer): string =>
  createHash('sha1').update(`blob ${content.length}\0`).update(content).digest('hex');
const buildErrorReply = (status: number, message: string): FakeReply => ({ status, body: { message } });

/** The files of every subfolder that has been listed, by its SHA. As in Git, later commits don't change them. */
const subtrees = new Map<string, ReadonlyMap<string, Buffer>>();

/** Lists a tree's files and subfolders or, if `isRecursive`, the files at every depth. */
function listTreeEntries(files: ReadonlyMap<string, Buffer>, isRecursive: boolean) {
  const getFolder = ([path]: [string, Buffer]) => (isRecursive ? '' : path.slice(0, path.indexOf('/') + 1));
  return [...groupBy([...files], getFolder)].flatMap(([folder, folderFiles]) => {
    const blobs = folderFiles.map(([path, content]) => ({
      path,
      mode: '100644',
      type: 'blob',
      sha: computeBlobSha(content),
      size: content.length,
    }));
    if (folder === '') return blobs;
    const sha = createHash('sha1').update(JSON.stringify(blobs)).digest('hex');
    subtrees.set(sha, new Map(folderFiles.map(([path, content]) => [path.slice(folder.length), content])));
    return [{ path: folder.slice(0, -1), mode: '040000', type: 'tree', sha }];
  });
}

function handleRequest(
  { tokens, repositories }: FakeGitHub,
  { method, url = '', headers }: IncomingMessage,
  requestBody: Buffer,
): FakeReply {
  const permission = tokens.get(headers.authorization?.replace('Bearer ', '') ?? '');
  if (permission === undefined) return buildErrorReply(401, 'Bad credentials');
  const [, repositoryName = '', endpoint = ''] = /^\/api\/v3\/repos\/([^/]+\/[^/?]+)([^?]*)/.exec(url) ?? [];
  const files = repositories.get(repositoryName);
  if (files === undefined) return buildErrorReply(404, 'Not Found');
  if (method === 'GET' && endpoint === '') return { status: 200, body: { private: true, default_branch: 'main' } };
  if (method === 'GET' && endpoint.startsWith('/git/trees/')) {
    if (files.size === 0) return buildErrorReply(409, 'Git Repository is empty.');
    const ref = endpoint.slice('/git/trees/'.length);
    const treeFiles = ['HEAD', 'main'].includes(ref) ? files : subtrees.get(ref);
    if (treeFiles === undefined) return buildErrorReply(404, 'Not Found');
    const tree = listTreeEntries(treeFiles, url.includes('recursive=')).map((entry) => ({
      ...entry,
      url: `http://${headers.host}/repos/${repositoryName}/git/${entry.type}s/${entry.sha}`,
    }));
    return { status: 200, body: { tree, truncated: false } };
  }
  const blob =
    endpoint.startsWith('/git/blobs/') &&
    [...files.values()].find((content) => endpoint.endsWith(computeBlobSha(content)));
  if (method === 'GET' && blob) {
    return { status: 200, body: { encoding: 'base64', content: blob.toString('base64').replace(/.{60}/g, '$&\n') } };
  }
  if (method !== 'PUT' || !endpoint.startsWith('/contents/')) return buildErrorReply(404, 'Not Found');
  if (permission === 'read') return buildErrorReply(403, 'Resource not accessible by personal access token');
  const path = endpoint.slice('/contents/'.length);
  const { sha, content, message } = JSON.parse(requestBody.toString());
  const oldContent = files.get(path);
  if (!message || (oldContent && !sha)) return buildErrorReply(422, 'Invalid request.');
  if (oldContent && sha !== computeBlobSha(oldContent)) return buildErrorReply(409, `${path} does not match ${sha}`);
  const newContent = Buffer.from(content, 'base64');
  files.set(path, newContent);
  return { status: oldContent ? 200 : 201, body: { content: { sha: computeBlobSha(newContent) } } };
}

export async function startFakeGitHub(): Promise<FakeGitHub> {
  const server = createServer((request, response) => {
    void buffer(request).then(
      async (requestBody) => {
        const isPreflight = request.method === 'OPTIONS';
        const reply: FakeReply = isPreflight
          ? { status: 204 }
          : ((await fake.intercept(request)) ?? handleRequest(fake, request, requestBody));
        const responseBody = reply.body === undefined ? '' : JSON.stringify(reply.body);
        fake.requests.push({ method: request.method ?? '', url: request.url ?? '' });
        const defaultHeaders = { 'content-type': 'application/json', 'cache-control': 'private, max-age=60' };
        response
          .writeHead(reply.status, { ...defaultHeaders, ...(fake.hasCors && corsHeaders), ...reply.headers })
          .end(responseBody);
      },
      // The browser was closed in the middle of a request.
      () => response.destroy(),
    );
  });
  // On a busy machine, the server could otherwise close an idle connection just as the client reuses it.
  server.keepAliveTimeout = 0;
  await once(server.listen(0, LOOPBACK), 'listening');
  const url = `http://${LOOPBACK}:${(server.address() as AddressInfo).port}`;
  // Serve the API at the same path as GitHub Enterprise Server, so that a learner can enter this server's URL.
  const api = `${url}/api/v3`;
  const fake: FakeGitHub = {
    url,
    repositories: new Map(),
    requests: [],
    tokens: new Map([
      ['token-that-writes', 'write'],
      ['token-that-reads', 'read'],
    ]),
    hasCors: true,
    intercept: () => undefined,
    newStorage: async () => {
      const repository = `learner/progress-${fake.repositories.size + 1}`;
      const files = new Map<string, Buffer>();
      fake.repositories.set(repository, files);
      return {
        access: { kind: 'github', api, repository, token: 'token-that-writes' },
        readOnly: { kind: 'github', api, repository, token: 'token-that-reads' },
        put: async (contents) => Object.entries(contents).forEach(([path, text]) => files.set(path, Buffer.from(text))),
        empty: async () => files.clear(),
      };
    },
    stop: async () => {
      if (!server.listening) return;
      server.close().closeAllConnections();
      await once(server, 'close');
    },
  };
  return fake;
}
