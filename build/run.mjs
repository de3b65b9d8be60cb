// `node build/run.mjs build/<command>.ts` bundles a command and runs it. Node can strip types itself, but it can't run
// parameter properties or JSX. The file has to export `main(root)`, which returns the exit code or a promise of it.
import { randomUUID } from 'node:crypto';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';

const project = dirname(import.meta.dirname);
// One bundle loads many times faster than hundreds of modules. It lies inside node_modules, so that it finds the packages,
// and its name is random, because commands in containers or namespaces can have the same process id.
const bundle = join(project, `node_modules/.cache/quorum-command-${randomUUID()}.mjs`);

/** Each module keeps its own place in `import.meta`, because many of them look for files beside themselves. */
const ownPlaces = {
  name: 'quorum:own-places',
  transform: {
    filter: { code: /import\.meta\.(dirname|url)/ },
    handler: (code, file) =>
      code
        .replaceAll('import.meta.dirname', () => JSON.stringify(dirname(file)))
        .replaceAll('import.meta.url', () => JSON.stringify(pathToFileURL(file).href)),
  },
};

const nodeEnv = process.env.NODE_ENV;
const { output } = await build({
  root: project,
  configFile: false,
  envDir: false,
  logLevel: 'error',
  plugins: [ownPlaces],
  build: { ssr: resolve(process.argv[2]), write: false, rolldownOptions: { output: { codeSplitting: false } } },
});
// Vite has set this to `production`, with which an `npm install` of the command would leave out most packages.
if (nodeEnv === undefined) delete process.env.NODE_ENV;

mkdirSync(dirname(bundle), { recursive: true });
writeFileSync(bundle, output[0].code);
const { main } = await import(pathToFileURL(bundle).href).finally(() => rmSync(bundle));
try {
  process.exitCode = await main(process.cwd());
} catch (error) {
  // If `parseArgs` rejects an argument, its message says which one, and a stack trace would only bury that.
  if (!String(error?.code).startsWith('ERR_PARSE_ARGS_')) throw error;
  console.error(error.message);
  process.exitCode = 1;
}
