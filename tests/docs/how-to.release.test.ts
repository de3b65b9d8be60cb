import { rmSync } from 'node:fs';
import { afterAll, test } from 'vitest';
import { copyRepository, guideDocuments, followGuide, runGuideCommand } from './follow-guide.ts';

const copy = copyRepository();
afterAll(() => rmSync(copy, { recursive: true }));

test.each(guideDocuments)('%s: every sample fits, and every command works', (document) => followGuide(copy, document));

test('with all samples of the documents, the types are right', () => runGuideCommand(copy, 'npx tsc -p tsconfig.json'));
