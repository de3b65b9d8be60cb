import { expect, test } from 'vitest';
import { resetModulesWithState } from './reset-modules.ts';

test('the next test file gets a fresh copy of a view module, but the same instance of a pure module', async () => {
  const { createRandom } = await import('#base/random.ts');
  (await import('#view/ui/controls/shortcuts-enabled.ts')).shortcutsEnabled.value = false;
  resetModulesWithState();
  expect((await import('#view/ui/controls/shortcuts-enabled.ts')).shortcutsEnabled.value).toBe(true);
  expect((await import('#base/random.ts')).createRandom).toBe(createRandom);
});
