import { rmSync } from 'node:fs';
import { afterAll, test } from 'vitest';
import { copyRepository, documents, follow, run } from './follow-guide.ts';

const copy = copyRepository();
afterAll(() => rmSync(copy, { recursive: true }));

test.each(documents)('%s: every sample fits, and every command works', (document) => follow(copy, document));

test('with all samples of the documents, the types are right', () => run(copy, 'npx tsc -p tsconfig.json'));
