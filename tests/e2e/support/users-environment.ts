import { join } from 'node:path';
import { repositoryRoot } from '#tests/support/built-site.ts';

/** A user's shell knows nothing of the npm script that runs the tests, or of the programs of the checkout. */
export const userShellEnvironment: NodeJS.ProcessEnv = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(npm_[^c]|INIT_CWD|npm_config_local|NODE_ENV)/.test(name)),
  ),
  PATH: process.env.PATH?.replaceAll(join(repositoryRoot, 'node_modules'), 'nowhere'),
};
