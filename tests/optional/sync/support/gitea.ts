/** Runs a real Gitea server on loopback, with every feature that would contact another host switched off. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { delimiter, join } from 'node:path';
import { buildGiteaCorsConfig } from '#optional/sync/screens/cors-rule.ts';
import { installServer } from './install-servers.ts';
import { findFreePorts, LOOPBACK, runServer, type StorageServer, readTextOrThrow } from './storage-server.ts';

const USER = 'learner';
const PASSWORD = 'only-for-this-test';

/** Builds `app.ini`. Its `[cors]` section is the one that the sync screen tells the learner to add. */
const buildConfig = (folder: string, port: number, origin: string): string => `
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

/** Starts the server, which only allows cross-origin requests from `origin`. */
export async function startGitea(origin = 'https://quorum.example'): Promise<StorageServer> {
  const binFolder = installServer('gitea');
  const folder = mkdtempSync(join(tmpdir(), 'quorum-gitea-'));
  const [port = 0] = await findFreePorts(1);
  writeFileSync(join(folder, 'app.ini'), buildConfig(folder, port, origin));
  const env = { PATH: `${binFolder}${delimiter}${process.env['PATH']}`, HOME: folder, USER: userInfo().username };
  const program = join(binFolder, 'gitea');
  const configArgs = ['--config', join(folder, 'app.ini')];
  const userArgs = ['--username', USER, '--password', PASSWORD, '--email', 'learner@example.org'];
  execFileSync(program, ['migrate', ...configArgs], { env });
  execFileSync(program, ['admin', 'user', 'create', ...userArgs, '--must-change-password=false', ...configArgs], {
    env,
  });
  const api = `http://${LOOPBACK}:${port}/api/v1`;
  const stop = await runServer(
    [program, 'web', ...configArgs],
    { folder, env },
    async () => (await fetch(`${api}/version`)).ok,
  );

  const headers = { authorization: `Basic ${btoa(`${USER}:${PASSWORD}`)}`, 'content-type': 'application/json' };
  const requestAsOwner = (method: string, path: string, body: object = {}): Promise<string> =>
    readTextOrThrow(fetch(api + path, { method, headers, body: JSON.stringify(body) }));
  const createToken = async (scope: string): Promise<string> =>
    JSON.parse(await requestAsOwner('POST', `/users/${USER}/tokens`, { name: scope, scopes: [scope] })).sha1;
  const token = await createToken('write:repository');
  const readOnlyToken = await createToken('read:repository');
  let repositoryCount = 0;

  return {
    stop,
    newStorage: async () => {
      const name = `progress-${++repositoryCount}`;
      const repository = `${USER}/${name}`;
      const createRepository = () => requestAsOwner('POST', '/user/repos', { name, private: true });
      await createRepository();
      return {
        access: { kind: 'gitea', api, repository, token },
        readOnly: { kind: 'gitea', api, repository, token: readOnlyToken },
        put: async (contents) => {
          const files = Object.entries(contents).map(([path, text]) => ({
            operation: 'create',
            path,
            content: btoa(text),
          }));
          await requestAsOwner('POST', `/repos/${repository}/contents`, { files });
        },
        empty: async () => {
          await requestAsOwner('DELETE', `/repos/${repository}`);
          await createRepository();
        },
      };
    },
  };
}
