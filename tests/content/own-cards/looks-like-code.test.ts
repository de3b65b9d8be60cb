import { expect, test } from 'vitest';
import { looksLikeCode } from '#content/own-cards/looks-like-code.ts';

test.each([
  'config.cache_classes = true',
  'What does this print?\nif ready:\n  print("commit")\nprint("done")',
  'spec:\n  replicas: 3',
  'for (int i = 0; i < n; i++) {\n  total += i;\n}',
])('%j looks like code', (text) => expect(looksLikeCode(text)).toBe(true));

test.each([
  'O(log n)',
  'E = mc²',
  'example.com',
  'Pros:\nfast\nCons:\nstale',
  'Set max_connections in postgresql.conf before you start the server again.',
  'What does os.path.join(a, b) return?',
  '',
])('%j does not look like code', (text) => expect(looksLikeCode(text)).toBe(false));
