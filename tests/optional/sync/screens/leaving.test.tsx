/** Tests the dialogs that make a device forget its sync code. */
import { fireEvent, screen, within } from '@testing-library/preact';
import { expect, test, vi } from 'vitest';
import { failed } from '#base/result.ts';
import { deleteEverything } from '#view/screens/settings/deletion.ts';
import { settingsScreen } from '#view/screens/settings/settings-screen.tsx';
import { syncScreen } from '#optional/sync/screens/sync-screen.tsx';
import { decodeSyncCode } from '#optional/sync/services/sync-code.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { fakeSync } from '#tests/optional/sync/support/fake-sync.ts';
import { createMemoryRemote } from '#tests/optional/sync/support/memory-remote.ts';
import { buildSyncKey } from '#tests/optional/sync/support/syncing-device.ts';

vi.stubGlobal('isSecureContext', true);

const access = { kind: 'github', api: 'https://api.github.com', repository: 'you/progress', token: 'good' } as const;
const pairing = { key: buildSyncKey(1), access };

/** Creates a device that has synced two events, and then failed to send three more. */
async function createDeviceWithUnsent() {
  const baseServices = fakeServices();
  const remote = createMemoryRemote();
  const storage = { isDown: false };
  const write: typeof remote.write = async (...args) =>
    storage.isDown ? failed({ kind: 'unreachable' }) : remote.write(...args);
  const sync = fakeSync(baseServices, () => ({ ...remote, write }));
  const logKeptConcepts = (...concepts: string[]) =>
    unwrapValue(
      baseServices.progress.append(
        concepts.map((concept) => ({ kind: 'conceptKept', concept })),
        baseServices.clock.now(),
      ),
    );
  await logKeptConcepts('a', 'b');
  await unwrapValue(sync.service.connect(pairing, false));
  await sync.service.syncChanges();
  storage.isDown = true;
  await logKeptConcepts('c', 'd', 'e');
  await sync.service.syncNow();
  return { services: { ...baseServices, sync }, storage, remote };
}

test('a deletion doesn’t wait for a sync that hasn’t started yet', async () => {
  const { services, storage } = await createDeviceWithUnsent();
  const { service } = services.sync;
  storage.isDown = false;
  void service.syncNow();
  expect(await service.pause(() => unwrapValue(service.countUnsent()))).toBe(3);
  await service.syncChanges();
  expect(await unwrapValue(service.countUnsent())).toBe(0);
});

test('sync stays on if deleting everything fails', async () => {
  const { services } = await createDeviceWithUnsent();
  services.breakStorage({ kind: 'blocked' });
  expect((await deleteEverything(services)).isSuccess).toBe(false);
  expect(services.sync.service.state.value.pairing).toEqual(pairing);
});

test.each(['Delete everything…', 'Turn off sync…', 'Enter another code'])(
  '"%s" counts the unsent changes, and offers to sync and to save the code first',
  async (buttonName) => {
    const { services, storage } = await createDeviceWithUnsent();
    if (buttonName.startsWith('Delete')) await renderScreen(settingsScreen, {}, services);
    else await renderScreen(syncScreen, {}, services);
    await press(buttonName);
    const dialog = within(await screen.findByRole('dialog'));
    await dialog.findByText(/^3 answers and changes.*haven’t reached/);
    dialog.getByText(/^Save your sync code first/);
    fireEvent.click(dialog.getByRole('button', { name: 'Save as a file' }));
    expect(decodeSyncCode(services.savedFiles[0]?.text ?? '')).toEqual({ ok: true, value: pairing });

    await press('Sync first');
    await dialog.findByText(/^3 answers and changes .* storage. github.com isn’t responding/);
    storage.isDown = false;
    await press('Sync first');
    await dialog.findAllByText(/^Everything.*has reached/);
  },
);

test('if the remote storage is emptied, the events it lost count as unsent again', async () => {
  const { services, remote } = await createDeviceWithUnsent();
  remote.files.clear();
  await services.sync.service.syncNow();
  // These are the two events that had been synced and the three that hadn't.
  expect(await unwrapValue(services.sync.service.countUnsent())).toBe(5);
});
