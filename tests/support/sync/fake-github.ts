/**
 * A server on loopback that behaves as GitHub's documentation says, in the few calls that sync makes. It is no proof
 * that GitHub itself does: the tests never contact GitHub.
 */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { LOOPBACK, type StorageServer } from './storage-server.ts';

export interface FakeReply {
  readonly status: number;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface FakeGitHub extends StorageServer {
  readonly url: string;
  /** The files of each repository, by path. */
  readonly repositories: Map<string, Map<string, Buffer>>;
  /** Every request so far, with the bytes of both bodies. */
  readonly requests: { readonly method: string; readonly url: string; readonly bytes: number }[];
  readonly tokens: Map<string, 'read' | 'write'>;
  hasCors: boolean;
  /** If this returns an answer, it is sent in place of the usual one. */
  intercept: (request: IncomingMessage) => FakeReply | undefined | Promise<FakeReply | undefined>;
}

/** Neither `Cache-Control` nor `X-GitHub-Api-Version` is allowed, and `Retry-After` is not exposed. */
const corsHeaders = {
  'access-control-allow-origin': '*',
  'access-control-allow-headers': 'Authorization, Content-Type, If-Match, If-None-Match',
  'access-control-allow-methods': 'GET, POST, PATCH, PUT, DELETE',
  'access-control-expose-headers': 'ETag, Link, x-ratelimit-limit, x-ratelimit-remaining, x-ratelimit-reset',
  'access-control-max-age': '86400',
};

const shaOf = (content: Buffer): string =>
  createHash('sha1').update(`blob ${content.length}\0`).update(content).digest('hex');
const refusal = (status: number, message: string): FakeReply => ({ status, body: { message } });

function answer(
  { tokens, repositories }: FakeGitHub,
  { method, url = '', headers }: IncomingMessage,
  sent: Buffer,
): FakeReply {
  const right = tokens.get(headers.authorization?.replace('Bearer ', '') ?? '');
  if (right === undefined) return refusal(401, 'Bad credentials');
  const [, name = '', call = ''] = /^\/api\/v3\/repos\/([^/]+\/[^/?]+)([^?]*)/.exec(url) ?? [];
  const files = repositories.get(name);
  if (files === undefined) return refusal(404, 'Not Found');
  if (method === 'GET' && call === '') return { status: 200, body: { private: true, default_branch: 'main' } };
  if (method === 'GET' && /^\/git\/trees\/(HEAD|main)$/.test(call)) {
    if (files.size === 0) return refusal(409, 'Git Repository is empty.');
    const tree = Array.from(files, ([path, content]) => {
      const sha = shaOf(content);
      return {
        path,
        mode: '100644',
        type: 'blob',
        sha,
        size: content.length,
        url: `http://${headers.host}/repos/${name}/git/blobs/${sha}`,
      };
    });
    return { status: 200, body: { tree, truncated: false } };
  }
  const blob = call.startsWith('/git/blobs/') && [...files.values()].find((content) => call.endsWith(shaOf(content)));
  if (method === 'GET' && blob) {
    return { status: 200, body: { encoding: 'base64', content: blob.toString('base64').replace(/.{60}/g, '$&\n') } };
  }
  if (method !== 'PUT' || !call.startsWith('/contents/')) return refusal(404, 'Not Found');
  if (right === 'read') return refusal(403, 'Resource not accessible by personal access token');
  const path = call.slice('/contents/'.length);
  const { sha, content, message } = JSON.parse(sent.toString());
  const old = files.get(path);
  if (!message || (old && !sha)) return refusal(422, 'Invalid request.');
  if (old && sha !== shaOf(old)) return refusal(409, `${path} does not match ${sha}`);
  const written = Buffer.from(content, 'base64');
  files.set(path, written);
  return { status: old ? 200 : 201, body: { content: { sha: shaOf(written) } } };
}

export async function startFakeGitHub(): Promise<FakeGitHub> {
  const server = createServer((request, response) => {
    void buffer(request).then(
      async (sent) => {
        const isPreflight = request.method === 'OPTIONS';
        const given: FakeReply = isPreflight
          ? { status: 204 }
          : ((await fake.intercept(request)) ?? answer(fake, request, sent));
        const text = given.body === undefined ? '' : JSON.stringify(given.body);
        fake.requests.push({
          method: request.method ?? '',
          url: request.url ?? '',
          bytes: sent.length + text.length,
        });
        const usual = { 'content-type': 'application/json', 'cache-control': 'private, max-age=60' };
        response.writeHead(given.status, { ...usual, ...(fake.hasCors && corsHeaders), ...given.headers }).end(text);
      },
      // The browser was closed in the middle of a request.
      () => response.destroy(),
    );
  });
  // On a busy machine, the server could otherwise close an idle connection just as the client uses it again.
  server.keepAliveTimeout = 0;
  await once(server.listen(0, LOOPBACK), 'listening');
  const url = `http://${LOOPBACK}:${(server.address() as AddressInfo).port}`;
  // The API is where a company's own GitHub has it, so that a learner can enter this address.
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
