import { expect, test } from 'vitest';
import { buildChunkGroups, chunkRules } from '#build/bundle/chunk-groups.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';

const groups = buildChunkGroups(repositoryRoot, chunkRules);
const findChunkName = (file: string) =>
  groups.find(({ test: matches }) => typeof matches === 'function' && matches(`${repositoryRoot}/${file}`))?.name;

test.each([
  ['src/simulation/simulator/apply.ts', 'simulator'],
  ['src/simulation/protocols/kit/bounds.ts', 'protocol-kit'],
  ['src/simulation/protocols/raft/protocol.ts', 'protocols'],
  ['src/view/ui/controls/button.tsx', 'shell'],
  ['src/view/ui/controls/button.module.css', 'shell'],
  ['src/study/scheduling/session.ts', 'review'],
  ['src/optional/sync/screens/sync-problem-notice.tsx', 'today'],
  ['src/optional/sync/services/sync-backoff.ts', undefined],
  ['src/view/ui/controls/dialog.tsx', 'widgets'],
  ['src/app/shell/not-found.tsx', 'notices'],
  ['src/device/storage/validation/event-schema.ts', undefined],
  ['src/simulator-like/apply.ts', undefined],
  ['src/view/screens/review/review-screen.tsx', 'review'],
  ['src/view/screens/review/review-end.tsx', undefined],
])('%s goes into the first chunk that matches it: %s', (file, expected) => {
  expect(findChunkName(file)).toBe(expected);
});

test('a path that doesn’t exist fails the build, with a message that says where to fix it', () => {
  expect(() => buildChunkGroups(repositoryRoot, { shell: { folders: ['src/base', 'src/view/ui/control'] } })).toThrow(
    'The chunk "shell" lists src/view/ui/control, which does not exist: correct it in build/bundle/chunk-groups.ts.',
  );
});
