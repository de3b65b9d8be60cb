import { join } from 'node:path';
import { root } from '#tests/support/built-site.ts';

/** A user's shell knows nothing of the npm script that runs the tests, or of the programs of the checkout. */
export const usersEnvironment: NodeJS.ProcessEnv = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(npm_[^c]|INIT_CWD|npm_config_local|NODE_ENV)/.test(name)),
  ),
  PATH: process.env.PATH?.replaceAll(join(root, 'node_modules'), 'nowhere'),
};
