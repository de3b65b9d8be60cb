const chromium = 'playwright test -c tests/e2e/playwright.config.ts';
const engines = 'playwright test -c tests/engines/playwright.config.ts';

/** Each step's shell command, in the order in which they run. A step's name starts with its suite's. */
export const testSteps: Readonly<Record<string, string>> = {
  'quick:format': 'oxfmt --check .',
  'quick:types':
    'tsc -p tsconfig.json && tsc -p src/tsconfig.pure.json && tsc -p src/device/service-worker/tsconfig.json',
  'quick:lint': 'oxlint --type-aware --deny-warnings',
  'quick:content': 'node build/commands/check-content.ts',
  'quick:build': 'vite build --logLevel warn',
  'quick:source-and-site': 'vitest run --project "core*" --project site',
  'quick:learning-loop': `${chromium} --project quick`,
  'long:unused': 'knip --cache && knip --cache --production',
  'long:source-of-features-and-tooling': 'vitest run --project "rest*"',
  'long:searches': 'vitest run --project "protocols*" --project "slow*" --project "proofs*" --mode sample',
  'long:journeys': `${chromium} --project journeys --grep-invert @unsampled`,
  'long:webkit-journeys': `${engines} --project webkit-journeys`,
  'release:proofs': 'vitest run --project "proofs*" --project "release*"',
  'release:guides': 'vitest run --project guides',
  'release:walks': `${chromium} --project walks --project unsampled`,
  'release:last-release': `${chromium} --project last-release`,
  'release:other-browser-tests': `${chromium} --project release`,
  'release:screen-reader': `${chromium} --project screen-reader`,
  'release:engines': `${engines} --project webkit --project firefox --project chromium`,
  'release:webkit-walks': `${engines} --project webkit-walks`,
  'release:bench': 'npm run bench -- --short',
  'changed:source':
    'git merge-base main HEAD && vitest run --project "core*" --project "rest*" --project "protocols*" --changed main',
};
