import { rmSync } from 'node:fs';
import { afterAll, test } from 'vitest';
import { copyRepository, guideDocuments, followGuide, runGuideCommand } from './follow-guide.ts';

const repoCopy = copyRepository();
afterAll(() => rmSync(repoCopy, { recursive: true }));

test.each(guideDocuments)('%s: every sample applies, and every command works', (document) =>
  followGuide(repoCopy, document),
);

test('the project still type-checks with all the guides’ samples applied', () =>
  runGuideCommand(repoCopy, 'npx tsc -p tsconfig.json'));
