import { expect, test } from 'vitest';
import { resetModulesWithState } from './reset-modules.ts';

test('the next file gets a module of the screens anew, but the same module of a pure layer', async () => {
  const { createRandom } = await import('#base/random.ts');
  (await import('#view/ui/controls/shortcuts-enabled.ts')).shortcutsEnabled.value = false;
  resetModulesWithState();
  expect((await import('#view/ui/controls/shortcuts-enabled.ts')).shortcutsEnabled.value).toBe(true);
  expect((await import('#base/random.ts')).createRandom).toBe(createRandom);
});
