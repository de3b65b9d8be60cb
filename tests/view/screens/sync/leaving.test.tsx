// @vitest-environment happy-dom
/** The dialogs that make a device forget its code. */
import { fireEvent, screen, within } from '@testing-library/preact';
import { expect, test, vi } from 'vitest';
import { failed } from '#base/result.ts';
import { settingsScreen } from '#view/screens/settings/settings-screen.tsx';
import { syncScreen } from '#view/screens/sync/sync-screen.tsx';
import { decodeSyncCode } from '#device/services/sync/sync-code.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { fakeSync } from '#tests/support/sync/fake-sync.ts';
import { createMemoryRemote } from '#tests/support/sync/memory-remote.ts';
import { buildSyncKey } from '#tests/support/sync/syncing-device.ts';

vi.stubGlobal('isSecureContext', true);

const access = { kind: 'github', api: 'https://api.github.com', repository: 'you/progress', token: 'good' } as const;
const pairing = { key: buildSyncKey(1), access };

/** It has sent two entries, and then failed to send three more. */
async function deviceWithUnsent() {
  const base = fakeServices();
  const remote = createMemoryRemote();
  const storage = { isDown: false };
  const write: typeof remote.write = async (...file) =>
    storage.isDown ? failed({ kind: 'unreachable' }) : remote.write(...file);
  const sync = fakeSync(base, () => ({ ...remote, write }));
  const keep = (...concepts: string[]) =>
    unwrapValue(
      base.progress.append(
        concepts.map((concept) => ({ kind: 'conceptKept', concept })),
        base.clock.now(),
      ),
    );
  await keep('a', 'b');
  await unwrapValue(sync.service.connect(pairing, false));
  await sync.service.syncChanges();
  storage.isDown = true;
  await keep('c', 'd', 'e');
  await sync.service.syncNow();
  return { services: { ...base, sync }, storage, remote };
}

test.each(['Delete everything…', 'Turn off sync…', 'Enter another code'])(
  '"%s" counts what is unsent, and offers to sync and to keep the code first',
  async (button) => {
    const { services, storage } = await deviceWithUnsent();
    if (button.startsWith('Delete')) await renderScreen(settingsScreen, {}, services);
    else await renderScreen(syncScreen, {}, services);
    await press(button);
    const dialog = within(await screen.findByRole('dialog'));
    await dialog.findByText('3 answers and changes on this device haven’t reached your storage.');
    dialog.getByText(/^Save your sync code first/);
    fireEvent.click(dialog.getByRole('button', { name: 'Save as a file' }));
    expect(decodeSyncCode(services.savedFiles[0]?.text ?? '')).toEqual({ ok: true, value: pairing });

    await press('Sync first');
    await dialog.findByText(/^3 answers and changes .* storage. github.com isn’t responding/);
    storage.isDown = false;
    await press('Sync first');
    await dialog.findAllByText('Everything on this device has reached your storage.');
  },
);

test('what an emptied storage has lost counts as unsent again', async () => {
  const { services, remote } = await deviceWithUnsent();
  remote.files.clear();
  await services.sync.service.syncNow();
  expect(await unwrapValue(services.sync.service.countUnsent())).toBe(5);
});
