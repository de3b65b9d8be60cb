// `npm run preview -- [--root dist] [--base /] [--port 4173] [--no-store]` serves a site that's already built.
import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { parsePort } from '../hosting/options.mjs';
import { serve } from '../hosting/serve.mjs';

try {
  const { values } = parseArgs({
    options: {
      root: { type: 'string', default: 'dist' },
      base: { type: 'string', default: process.env.BASE_PATH || '/' },
      port: { type: 'string', default: process.env.PORT || '4173' },
      'no-store': { type: 'boolean', default: false },
    },
  });
  const { root, base, 'no-store': noStore } = values;
  const port = parsePort(values.port);
  if (!existsSync(root)) console.warn(`There is no site in ${root} yet. Build one with "npm run build".`);
  const { url } = await serve({ root, base, port, noStore });
  console.log(`Quorum is at ${url}`);
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 1;
}
