import { fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { expect, onTestFinished, test, vi } from 'vitest';
import { failed } from '#base/result.ts';
import { imageMarkdown } from '#content/own-cards/card-images.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { syncScreen } from '#optional/sync/screens/sync-screen.tsx';
import { formatSyncStatus } from '#optional/sync/screens/sync-status-text.ts';
import { encodeSyncCode, decodeSyncCode } from '#optional/sync/services/sync-code.ts';
import { syncNeedsAttention } from '#optional/sync/services/sync-status.ts';
import type { Pairing } from '#optional/sync/worker/pairing.ts';
import type { Remote, RemoteError } from '#optional/sync/worker/remote.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { testImage } from '#tests/support/images.ts';
import { importCards, incomingCard } from '#tests/support/own-cards.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { fakeSync } from '#tests/optional/sync/support/fake-sync.ts';
import { createMemoryRemote } from '#tests/optional/sync/support/memory-remote.ts';
import { buildSyncKey } from '#tests/optional/sync/support/syncing-device.ts';

vi.stubGlobal('isSecureContext', true);

const access = { kind: 'github', api: 'https://api.github.com', repository: 'you/progress', token: 'good' } as const;
const pairing: Pairing = { key: buildSyncKey(1), access };

/** Creates a device whose remote storage is in memory and only accepts the token "good". */
function createDevice(remote = createMemoryRemote()) {
  const baseServices = fakeServices();
  /** Set `error` to make listing the remote fail. `lists` counts the list requests. */
  const storage: { error: RemoteError | null; lists: number } = { error: null, lists: 0 };
  const sync = fakeSync(baseServices, (remoteAccess): Remote => ({
    ...remote,
    list: async () => {
      storage.lists++;
      if (remoteAccess.kind !== 's3' && remoteAccess.token !== 'good') return failed({ kind: 'bad-token' });
      return storage.error ? failed(storage.error) : remote.list();
    },
  }));
  /** Logs a `conceptKept` event, so that there's something to sync. */
  const keepConcept = (concept: string) =>
    unwrapValue(baseServices.progress.append([{ kind: 'conceptKept', concept }], baseServices.clock.now()));
  const connect = async () => {
    await unwrapValue(sync.service.connect(pairing, true));
    await sync.service.syncChanges();
  };
  const renderSync = () => renderScreen(syncScreen, {}, { ...baseServices, sync });
  return { ...baseServices, sync, remote, storage, keepConcept, connect, renderSync };
}

const typeInto = async (label: string, value: string) =>
  fireEvent.input(await screen.findByLabelText(label), { target: { value } });
const waitForAnnouncement = (pattern: RegExp) =>
  waitFor(() => expect(screen.getByRole('status').textContent).toMatch(pattern));

test('the first device asks the learner to save its code until they confirm, and the saved file contains the pairing', async () => {
  const { renderSync, keepConcept, savedFiles, sync } = createDevice();
  await keepConcept('lease');
  await renderSync();
  await press('Test and enable');
  await waitFor(() => expect(document.activeElement).toBe(screen.getByLabelText('Repository')));
  await typeInto('Repository', 'you/progress');
  await typeInto('Token', 'good');
  await press('Test and enable');
  await waitForAnnouncement(/^Synced today at 12:00. Sent 1 answer or change.$/);
  // This sync code starts with `QUORUM1`, so this checks that the code is hidden.
  expect(document.body.innerHTML).not.toContain('QUORUM1');
  screen.getByText('Save the code in your password manager.');
  await press('Show code');
  await press('Save as a file');
  expect(decodeSyncCode(savedFiles[0]?.text ?? '')).toEqual({ ok: true, value: sync.service.state.value.pairing });
  await press('I’ve saved it');
  await waitFor(() => expect(screen.queryByText('Save the code in your password manager.')).toBeNull());
});

test('an old code whose token has expired can still restore the progress', async () => {
  const lostDevice = createDevice();
  await lostDevice.keepConcept('lease');
  await lostDevice.connect();
  await createDevice(lostDevice.remote).renderSync();
  await typeInto('Or paste the code', encodeSyncCode({ ...pairing, access: { ...access, token: 'expired' } }));
  await press('Join');
  await waitForAnnouncement(/rejected the token/);
  fireEvent.input(screen.getAllByLabelText('Token')[0] as Element, { target: { value: 'good' } });
  await press('Test and save');
  await waitForAnnouncement(/Received 1 answer or change/);
});

test('setting up the same storage a second time is rejected, and leaves sync off', async () => {
  const firstDevice = createDevice();
  await firstDevice.connect();
  const secondDevice = createDevice(firstDevice.remote);
  await secondDevice.renderSync();
  await typeInto('Repository', 'you/progress');
  await typeInto('Token', 'good');
  await press('Test and enable');
  await waitForAnnouncement(/another key.*Join/);
  // The first device has written the test file, its log file and the course's marker.
  expect([secondDevice.sync.isOn(), firstDevice.remote.files.size]).toEqual([false, 3]);
});

test('a corrupt file is reported by name, and everything else is synced', async () => {
  const { connect, remote, renderSync } = createDevice();
  await connect();
  // Derive a second file name from the existing one, and store three junk bytes under it.
  const name = [...remote.files.keys()].find((key) => key.endsWith('.bin'))?.replace(/-\w+-/, '-other-') ?? '';
  remote.put(name, Uint8Array.of(1, 2, 3));
  await renderSync();
  await press('Sync now');
  await waitForAnnouncement(/is damaged.*everything else was synced/);
  screen.getByText(`quorum/${name}`);
});

test('during a rate limit nothing is sent, even on request, and sync resumes afterwards', async () => {
  const { connect, storage, sync, renderSync, advanceTime } = createDevice();
  await connect();
  storage.error = { kind: 'rate-limit', waitMs: 600_000 };
  await renderSync();
  await press('Sync now');
  await waitForAnnouncement(/asks for a pause of 10 minutes/);
  Object.assign(storage, { error: null, lists: 0 });
  await sync.service.syncNow();
  // No request was made, and the only timer ends the pause. `timers` maps callbacks to delays in ms.
  expect([storage.lists, ...sync.timers.values()]).toEqual([0, 600_000]);
  advanceTime({ ms: 600_000 });
  for (const fireTimer of [...sync.timers.keys()]) fireTimer();
  await screen.findByText(/^Synced today at 12:10/);
});

test('answers are debounced and sent together, and a server that’s down is retried with exponential backoff', async () => {
  const { connect, keepConcept, storage, sync } = createDevice();
  await connect();
  for (const concept of ['a', 'b', 'c']) await keepConcept(concept);
  // The three events share one timer, which is set to `DEBOUNCE_MS`.
  expect([...sync.timers.values()]).toEqual([45_000]);
  for (const fireTimer of [...sync.timers.keys()]) fireTimer();
  sync.timers.clear();
  await waitFor(() => expect(sync.service.state.value.worked?.sent).toBe(3));
  // With nothing left to send, `syncChanges` doesn't contact the storage.
  storage.lists = 0;
  await sync.service.syncChanges();
  expect(storage.lists).toBe(0);
  storage.error = { kind: 'unreachable' };
  // The delay starts at `FIRST_RETRY_MS`, and doubles after each failure.
  for (const waitMs of [30_000, 60_000, 120_000]) {
    await sync.service.syncAutomatically();
    expect([...sync.timers.values()]).toEqual([waitMs]);
  }
});

const rejections: readonly RemoteError[] = [
  ...(['bad-token', 'forbidden', 'protected-branch', 'archived', 'not-found', 'moved'] as const).map((kind) => ({
    kind,
  })),
  ...(['wrong-region', 'wrong-clock', 'storage-full', 'upload-too-large', 'too-large'] as const).map((kind) => ({
    kind,
  })),
  { kind: 'refused', status: 403 },
  { kind: 'unexpected', status: 200 },
];

test.each(rejections)('%j is retried once before the learner is alerted, and then daily', async (rejection) => {
  const { connect, storage, sync, advanceTime, clock } = createDevice();
  const { service, timers } = sync;
  /** Checks that exactly one timer is set, for `ms`, then fires it and waits for the sync to finish. */
  const runOnlyTimer = async (ms: number) => {
    expect([...timers.values()]).toEqual([ms]);
    advanceTime({ ms });
    for (const fireTimer of [...timers.keys()]) fireTimer();
    await waitFor(() => expect(service.state.value.isRunning).toBe(false));
  };
  await connect();
  storage.error = rejection;
  await service.syncAutomatically();
  expect(syncNeedsAttention(service.state.value)).toBe(false);
  expect(formatSyncStatus(service.state.value, clock.now())).toMatch(/will try again$/);
  for (const ms of [30_000, DAY_MS]) {
    await runOnlyTimer(ms);
    expect(syncNeedsAttention(service.state.value)).toBe(true);
  }
  storage.error = null;
  await runOnlyTimer(DAY_MS);
  expect(service.state.value.failed).toBeUndefined();
});

test.each(rejections)(
  '%j doesn’t alert the learner just because an automatic sync follows a moment later',
  async (rejection) => {
    const { connect, storage, sync, advanceTime, keepConcept } = createDevice();
    const { service } = sync;
    await connect();
    await keepConcept('lease');
    storage.error = rejection;
    await service.syncAutomatically();
    advanceTime({ ms: 1000 });
    for (const runSync of [service.syncChanges, service.syncAutomatically]) await runSync();
    expect(syncNeedsAttention(service.state.value)).toBe(false);
    storage.error = null;
    await service.syncAutomatically();
    expect(service.state.value.failed).toBeUndefined();
  },
);

test('a token that was rejected twice is only retried after a day, or when the learner asks', async () => {
  const { connect, storage, sync, advanceTime } = createDevice();
  const { syncAutomatically, syncNow } = sync.service;
  await connect();
  Object.assign(storage, { error: { kind: 'bad-token' }, lists: 0 });
  await syncAutomatically();
  advanceTime({ ms: 30_000 });
  for (const runSync of [syncAutomatically, syncAutomatically, syncNow]) await runSync();
  // The first two automatic syncs and the manual one made a request each. The third automatic sync made none.
  expect(storage.lists).toBe(3);
  advanceTime({ ms: DAY_MS });
  for (const runSync of [syncAutomatically, syncAutomatically]) await runSync();
  // A day later, only the first of the two automatic syncs made a request.
  expect(storage.lists).toBe(4);
});

test('a token rejection that an earlier release recorded is retried immediately', async () => {
  const { connect, sync, clock } = createDevice();
  await connect();
  const { at } = clock.now();
  sync.savedValues.set('syncStatus', JSON.stringify({ failed: { problem: { kind: 'bad-token' }, at, since: at } }));
  sync.service.reread();
  await sync.service.syncAutomatically();
  expect(sync.service.state.value.failed).toBeUndefined();
});

test('a single rejection doesn’t stop a device from joining', async () => {
  const remote = createMemoryRemote();
  vi.spyOn(remote, 'list').mockResolvedValueOnce(failed({ kind: 'bad-token' }));
  expect(await createDevice(remote).sync.service.connect(pairing, true)).toMatchObject({ ok: true });
});

test('turning sync off forgets the secrets, keeps the progress, and says so', async () => {
  const { connect, keepConcept, sync, renderSync, progress } = createDevice();
  await keepConcept('lease');
  await connect();
  await renderSync();
  await press('Turn off sync…');
  await press('Turn off');
  await waitFor(() => expect(document.activeElement?.textContent).toMatch(/^Sync is off on this device/));
  // Nothing is left in sync's saved values, but the log still has its one event.
  expect([sync.savedValues.size, (await unwrapValue(progress.summary())).events]).toEqual([0, 1]);
});

test('the link to create a GitHub token asks for one that doesn’t expire', async () => {
  await createDevice().renderSync();
  const link = await screen.findByRole<HTMLAnchorElement>('link', { name: 'Create a fine-grained token' });
  expect(new URL(link.href).searchParams.get('expires_in')).toBe('none');
  screen.getByText('No expiration');
});

test('a renamed repository only needs its new URL', async () => {
  const { connect, renderSync, sync } = createDevice();
  await connect();
  await renderSync();
  await press('Change token or URL');
  await typeInto('Repository', 'https://github.com/you/renamed/settings');
  await press('Test and save');
  await waitFor(() =>
    expect(sync.service.state.value.pairing?.access).toEqual({ ...access, repository: 'you/renamed' }),
  );
});

test('an unreadable response counts as an outage if the storage has worked before, dated from the first failure', async () => {
  const { connect, storage, renderSync, sync, advanceTime, clock } = createDevice();
  await connect();
  storage.error = { kind: 'no-cors' };
  const since = clock.now().at;
  await sync.service.syncNow();
  advanceTime({ ms: 60_000 });
  await renderSync();
  await press('Sync now');
  await waitForAnnouncement(/^github.com may be down/);
  expect(sync.service.state.value.failed).toMatchObject({ since, at: since + 60_000 });
});

test('choosing GitHub with another host shows a warning, and a server’s message is rendered as plain text', async () => {
  const { storage, renderSync } = createDevice();
  storage.error = { kind: 'not-found', serverMessage: '<img src=x> is missing' };
  await renderSync();
  await typeInto('Repository', 'https://git.example/you/progress');
  await typeInto('Token', 'good');
  await press('Test and enable');
  await waitForAnnouncement(/^git.example isn’t github.com.*Gitea/);
  expect(screen.getByText('<img src=x> is missing').children).toHaveLength(0);
});

test('a stalled image upload gives way to new answers, and is retried', async () => {
  const remote = createMemoryRemote();
  let stallCount = 0;
  let isStalling = true;
  const laptop = createDevice({
    ...remote,
    write: (name, ...rest) =>
      // While stalling, an image upload never finishes, and `stallCount` counts the attempts.
      isStalling && name.endsWith('.img') ? new Promise(() => void stallCount++) : remote.write(name, ...rest),
  });
  const { service, timers } = laptop.sync;
  const image = await testImage(1);
  await laptop.images.add([image]);
  await importCards(laptop, [incomingCard({ markup: 'markdown', answer: imageMarkdown(image.id) })]);
  await laptop.connect();
  await waitFor(() => expect(stallCount).toBe(1));
  // The 10-second timer is `IMAGE_GRACE_PERIOD_MS`, which only starts once another sync is queued.
  expect([...timers.values()]).not.toContain(10_000);

  await laptop.keepConcept('lease');
  void service.syncChanges();
  await waitFor(() => expect([...timers.values()]).toContain(10_000));
  for (const [fireTimer, ms] of [...timers]) if (ms === 10_000) fireTimer();
  await waitFor(() => expect(stallCount).toBe(2));
  expect(await unwrapValue(service.countUnsent())).toBe(1);
  expect(service.state.value.failed).toBeUndefined();

  isStalling = false;
  timers.clear();
  const pendingSync = service.syncNow();
  for (const fireTimer of [...timers.keys()]) fireTimer();
  await pendingSync;
  expect(service.state.value.worked?.images).toMatchObject({ sent: 1, unsent: 0 });
});

test('an image that a proxy rejects twice is reported as too large, with its size and its card', async () => {
  const remote = createMemoryRemote();
  // Like nginx, the proxy sends its 413 response without CORS headers.
  const write: Remote['write'] = async (name, ...rest) =>
    name.endsWith('.img') ? failed({ kind: 'no-cors' }) : remote.write(name, ...rest);
  const laptop = createDevice({ ...remote, write });
  const image = await testImage(1, 950, 950);
  await laptop.images.add([image]);
  const card = incomingCard({ markup: 'markdown', prompt: 'Which log?', answer: imageMarkdown(image.id) });
  await importCards(laptop, [card]);
  await laptop.connect();
  await laptop.renderSync();
  await screen.findByText(/will try again soon/);
  await press('Sync now');
  await waitForAnnouncement(/1 image seems too large/);
  await screen.findByText(/0\.9\sMB.*“Which log\?”/);
});

test('a learner without remote storage is pointed to backups', async () => {
  await createDevice().renderSync();
  expect((await screen.findByRole('link', { name: 'use a backup' })).getAttribute('href')).toBe(
    '/you/settings/#backup',
  );
});

test('a server’s error disappears when the next attempt fails in the form', async () => {
  await createDevice().renderSync();
  await typeInto('Repository', 'you/progress');
  await typeInto('Token', 'expired');
  await press('Test and enable');
  const form = screen.getByLabelText('Token').closest('form');
  await waitFor(() => expect(form?.textContent).toMatch(/rejected the token/));
  await typeInto('Token', '');
  await press('Test and enable');
  expect(form?.textContent).toMatch(/This field is required/);
  expect(form?.textContent).not.toMatch(/rejected the token/);
});

test('the form for correcting a rejected code disappears when another code is entered', async () => {
  await createDevice().renderSync();
  await typeInto('Or paste the code', encodeSyncCode({ ...pairing, access: { ...access, token: 'expired' } }));
  await press('Join');
  await screen.findByRole('button', { name: 'Test and save' });
  await typeInto('Or paste the code', encodeSyncCode(pairing));
  expect(screen.queryByRole('button', { name: 'Test and save' })).toBeNull();
});

test.each([
  [
    'Enter another code',
    'Or paste the code',
    encodeSyncCode({ ...pairing, access: { ...access, repository: 'you/new' } }),
    'Join',
  ],
  ['Change token or URL', 'Repository', 'you/new', 'Test and save'],
])('closing “%s” during the connection test keeps the old storage', async (dialog, field, text, submit) => {
  const { connect, remote, renderSync, sync } = createDevice();
  await connect();
  await renderSync();
  let respond = (): void => {};
  const slowResponse = new Promise<void>((resolve) => (respond = resolve));
  const { list } = remote;
  const listSpy = vi.spyOn(remote, 'list').mockImplementation(() => slowResponse.then(list));
  await press(dialog);
  await typeInto(field, text);
  await press(submit);
  await waitFor(() => expect(listSpy).toHaveBeenCalled());
  await press('Close');
  respond();
  // A sync waits for the lock, so the connection test is over once it has finished.
  await sync.service.syncNow();
  expect(sync.service.state.value.pairing).toEqual(pairing);
});

const setUpFields = { Repository: 'you/progress', Token: 'good' };
const joinFields = { 'Or paste the code': encodeSyncCode(pairing) };

test.each([
  ['https://example.org/quorum/', 'Test and enable', setUpFields],
  ['https://example.org/quorum/', 'Join', joinFields],
  ['https://you.github.io/', 'Test and enable', setUpFields],
  ['https://you.codeberg.page/', 'Join', joinFields],
])('at %s, “%s” asks before anything is sent or stored', async (url, submit, fields) => {
  vi.stubEnv('BASE_URL', new URL(url).pathname);
  const originSpy = vi.spyOn(location, 'origin', 'get').mockReturnValue(new URL(url).origin);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    originSpy.mockRestore();
  });
  const { renderSync, storage, sync } = createDevice();
  await renderSync();
  for (const [label, text] of Object.entries(fields)) await typeInto(label, text);
  await press(submit);
  within(await screen.findByRole('dialog')).getByText(/can read/);
  await press('Cancel');
  expect([storage.lists, sync.savedValues.size]).toEqual([0, 0]);
  await press(submit);
  await press('I trust them');
  await waitForAnnouncement(/^Synced/);
});
