import { join } from 'node:path';
import { repositoryRoot } from '#tests/support/built-site.ts';

/**
 * The environment of a user's shell, without the variables of the npm script that runs the tests, and without the
 * checkout's `node_modules` on the path.
 */
export const userShellEnvironment: NodeJS.ProcessEnv = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(npm_[^c]|INIT_CWD|npm_config_local|NODE_ENV)/.test(name)),
  ),
  PATH: process.env.PATH?.replaceAll(join(repositoryRoot, 'node_modules'), 'nowhere'),
};
