/** Runs a real Gitea on loopback, with everything switched off that would contact another host. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { delimiter, join } from 'node:path';
import { buildGiteaCorsConfig } from '#view/screens/sync/cors-rule.ts';
import { installServer } from './install-servers.ts';
import { findFreePorts, LOOPBACK, runServer, type StorageServer, readTextOrThrow } from './storage-server.ts';

const USER = 'learner';
const PASSWORD = 'only-for-this-test';

/** The section `[cors]` is the one that the screen tells the learner to add. */
const settings = (folder: string, port: number, origin: string): string => `
RUN_USER = ${userInfo().username}
WORK_PATH = ${folder}
I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
[server]
HTTP_ADDR = ${LOOPBACK}
HTTP_PORT = ${port}
ROOT_URL = http://${LOOPBACK}:${port}/
OFFLINE_MODE = true
DISABLE_SSH = true
[database]
DB_TYPE = sqlite3
SQLITE_JOURNAL_MODE = WAL
[security]
INSTALL_LOCK = true
[cron.update_checker]
ENABLED = false
[actions]
ENABLED = false
[log]
LEVEL = Warn
${buildGiteaCorsConfig(origin).join('\n')}
`;

/** It allows pages from `origin`, and no others. */
export async function startGitea(origin = 'https://quorum.example'): Promise<StorageServer> {
  const bin = installServer('gitea');
  const folder = mkdtempSync(join(tmpdir(), 'quorum-gitea-'));
  const [port = 0] = await findFreePorts(1);
  writeFileSync(join(folder, 'app.ini'), settings(folder, port, origin));
  const env = { PATH: `${bin}${delimiter}${process.env['PATH']}`, HOME: folder, USER: userInfo().username };
  const gitea = join(bin, 'gitea');
  const config = ['--config', join(folder, 'app.ini')];
  const user = ['--username', USER, '--password', PASSWORD, '--email', 'learner@example.org'];
  execFileSync(gitea, ['migrate', ...config], { env });
  execFileSync(gitea, ['admin', 'user', 'create', ...user, '--must-change-password=false', ...config], { env });
  const api = `http://${LOOPBACK}:${port}/api/v1`;
  const stop = await runServer(
    [gitea, 'web', ...config],
    { folder, env },
    async () => (await fetch(`${api}/version`)).ok,
  );

  const headers = { authorization: `Basic ${btoa(`${USER}:${PASSWORD}`)}`, 'content-type': 'application/json' };
  const asOwner = (method: string, path: string, body: object = {}): Promise<string> =>
    readTextOrThrow(fetch(api + path, { method, headers, body: JSON.stringify(body) }));
  const tokenFor = async (scope: string): Promise<string> =>
    JSON.parse(await asOwner('POST', `/users/${USER}/tokens`, { name: scope, scopes: [scope] })).sha1;
  const token = await tokenFor('write:repository');
  const readingToken = await tokenFor('read:repository');
  let count = 0;

  return {
    stop,
    newStorage: async () => {
      const name = `progress-${++count}`;
      const repository = `${USER}/${name}`;
      const create = () => asOwner('POST', '/user/repos', { name, private: true });
      await create();
      return {
        access: { kind: 'gitea', api, repository, token },
        readOnly: { kind: 'gitea', api, repository, token: readingToken },
        put: async (contents) => {
          const files = Object.entries(contents).map(([path, text]) => ({
            operation: 'create',
            path,
            content: btoa(text),
          }));
          await asOwner('POST', `/repos/${repository}/contents`, { files });
        },
        empty: async () => {
          await asOwner('DELETE', `/repos/${repository}`);
          await create();
        },
      };
    },
  };
}
