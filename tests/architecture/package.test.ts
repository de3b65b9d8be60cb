import { readdirSync, readFileSync, statSync } from 'node:fs';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };

test('the published package only depends on the packages that its command imports', () => {
  const scripts = manifest.files
    .filter((path) => path.startsWith('build/'))
    .flatMap((path) => (statSync(path).isDirectory() ? readdirSync(path).map((name) => `${path}/${name}`) : [path]));
  const importedPackages = scripts.flatMap((file) =>
    Array.from(readFileSync(file, 'utf8').matchAll(/ from '(?!node:|\.)((?:@[^/']+\/)?[^/']+)/g), ([, name]) => name),
  );
  expect(
    new Set(Object.keys(manifest.dependencies)),
    'The build bundles the packages of the app, so they belong in devDependencies.',
  ).toEqual(new Set(importedPackages));
});
