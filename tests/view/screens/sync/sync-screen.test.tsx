// @vitest-environment happy-dom
import { fireEvent, screen, waitFor } from '@testing-library/preact';
import { expect, test, vi } from 'vitest';
import { failed } from '#base/result.ts';
import { imageMarkdown } from '#content/own-cards/card-images.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { syncScreen } from '#view/screens/sync/sync-screen.tsx';
import { encodeSyncCode, decodeSyncCode } from '#device/services/sync/sync-code.ts';
import { syncNeedsAttention } from '#device/services/sync/sync-status.ts';
import type { Pairing } from '#device/sync/pairing.ts';
import type { Remote, RemoteError } from '#device/sync/remote.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { testImage } from '#tests/support/images.ts';
import { importCards, incomingCard } from '#tests/support/own-cards.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { fakeSync } from '#tests/support/sync/fake-sync.ts';
import { createMemoryRemote } from '#tests/support/sync/memory-remote.ts';
import { buildSyncKey } from '#tests/support/sync/syncing-device.ts';

vi.stubGlobal('isSecureContext', true);

const access = { kind: 'github', api: 'https://api.github.com', repository: 'you/progress', token: 'good' } as const;
const pairing: Pairing = { key: buildSyncKey(1), access };

/** A device whose storage is in memory and accepts only the token "good". */
function device(remote = createMemoryRemote()) {
  const base = fakeServices();
  const storage: { error: RemoteError | null; lists: number } = { error: null, lists: 0 };
  const sync = fakeSync(base, (at): Remote => ({
    ...remote,
    list: async () => {
      storage.lists++;
      if (at.kind !== 's3' && at.token !== 'good') return failed({ kind: 'bad-token' });
      return storage.error ? failed(storage.error) : remote.list();
    },
  }));
  const keep = (concept: string) =>
    unwrapValue(base.progress.append([{ kind: 'conceptKept', concept }], base.clock.now()));
  const connect = async () => {
    await unwrapValue(sync.service.connect(pairing, true));
    await sync.service.syncChanges();
  };
  const show = () => renderScreen(syncScreen, {}, { ...base, sync });
  return { ...base, sync, remote, storage, keep, connect, show };
}

const type = async (label: string, value: string) =>
  fireEvent.input(await screen.findByLabelText(label), { target: { value } });
const heard = (words: RegExp) => waitFor(() => expect(screen.getByRole('status').textContent).toMatch(words));

test('the first device is asked to keep its code until it says so, and the saved file joins', async () => {
  const { show, keep, savedFiles, sync } = device();
  await keep('lease');
  await show();
  await press('Test and enable');
  await waitFor(() => expect(document.activeElement).toBe(screen.getByLabelText('Repository')));
  await type('Repository', 'you/progress');
  await type('Token', 'good');
  await press('Test and enable');
  await heard(/^Synced today at 12:00. Sent 1 answer or change.$/);
  expect(document.body.innerHTML).not.toContain('QUORUM1');
  screen.getByText('Save the code in your password manager.');
  await press('Show code');
  await press('Save as a file');
  expect(decodeSyncCode(savedFiles[0]?.text ?? '')).toEqual({ ok: true, value: sync.service.state.value.pairing });
  await press('I’ve saved it');
  await waitFor(() => expect(screen.queryByText('Save the code in your password manager.')).toBeNull());
});

test('an old code whose token has expired still brings the progress back', async () => {
  const lost = device();
  await lost.keep('lease');
  await lost.connect();
  await device(lost.remote).show();
  await type('Or paste the code', encodeSyncCode({ ...pairing, access: { ...access, token: 'expired' } }));
  await press('Join');
  await heard(/rejected the token/);
  fireEvent.input(screen.getAllByLabelText('Token')[0] as Element, { target: { value: 'good' } });
  await press('Test and save');
  await heard(/Received 1 answer or change/);
});

test('setting up a storage a second time is refused, and leaves sync off', async () => {
  const first = device();
  await first.connect();
  const second = device(first.remote);
  await second.show();
  await type('Repository', 'you/progress');
  await type('Token', 'good');
  await press('Test and enable');
  await heard(/encrypted with another key. Join with the code/);
  expect([second.sync.isOn(), first.remote.files.size]).toEqual([false, 1]);
});

test('a damaged file is named with its remedy', async () => {
  const { connect, remote, show } = device();
  await connect();
  const name = [...remote.files.keys()][0]?.replace(/-\w+-/, '-other-') ?? '';
  remote.put(name, Uint8Array.of(1, 2, 3));
  await show();
  await press('Sync now');
  await heard(/A file in the storage is damaged, but everything else was synced/);
  screen.getByText(`quorum/${name}`);
});

test('during a rate limit nothing is sent, even on request, and sync goes on afterwards', async () => {
  const { connect, storage, sync, show, advanceTime } = device();
  await connect();
  storage.error = { kind: 'rate-limit', waitMs: 600_000 };
  await show();
  await press('Sync now');
  await heard(/asks for a pause of 10 minutes/);
  Object.assign(storage, { error: null, lists: 0 });
  await sync.service.syncNow();
  expect([storage.lists, ...sync.timers.values()]).toEqual([0, 600_000]);
  advanceTime({ ms: 600_000 });
  for (const run of [...sync.timers.keys()]) run();
  await screen.findByText(/^Synced today at 12:10/);
});

test('answers are sent together after a pause, and a server that is down is asked less and less often', async () => {
  const { connect, keep, storage, sync } = device();
  await connect();
  for (const concept of ['a', 'b', 'c']) await keep(concept);
  expect([...sync.timers.values()]).toEqual([45_000]);
  for (const run of [...sync.timers.keys()]) run();
  sync.timers.clear();
  await waitFor(() => expect(sync.service.state.value.worked?.sent).toBe(3));
  storage.lists = 0;
  await sync.service.syncChanges();
  expect(storage.lists).toBe(0);
  storage.error = { kind: 'unreachable' };
  for (const waitMs of [30_000, 60_000, 120_000]) {
    await sync.service.syncAutomatically();
    expect([...sync.timers.values()]).toEqual([waitMs]);
  }
});

const refusals: readonly RemoteError[] = [
  ...(['bad-token', 'forbidden', 'protected-branch', 'archived', 'not-found', 'moved'] as const).map((kind) => ({
    kind,
  })),
  ...(['wrong-region', 'wrong-clock', 'storage-full', 'upload-too-large', 'too-large'] as const).map((kind) => ({
    kind,
  })),
  { kind: 'refused', status: 403 },
  { kind: 'unexpected', status: 200 },
];

test.each(refusals)('%j is tried once more before the learner is needed, and then daily', async (refusal) => {
  const { connect, storage, sync, advanceTime } = device();
  const { service, timers } = sync;
  const waitFully = async (ms: number) => {
    expect([...timers.values()]).toEqual([ms]);
    advanceTime({ ms });
    for (const run of [...timers.keys()]) run();
    await waitFor(() => expect(service.state.value.isRunning).toBe(false));
  };
  await connect();
  storage.error = refusal;
  await service.syncAutomatically();
  expect(syncNeedsAttention(service.state.value)).toBe(false);
  for (const ms of [30_000, DAY_MS]) {
    await waitFully(ms);
    expect(syncNeedsAttention(service.state.value)).toBe(true);
  }
  storage.error = null;
  await waitFully(DAY_MS);
  expect(service.state.value.failed).toBeUndefined();
});

test.each(refusals)('%j is not confirmed by a sync that starts by itself a moment later', async (refusal) => {
  const { connect, storage, sync, advanceTime, keep } = device();
  const { service } = sync;
  await connect();
  await keep('lease');
  storage.error = refusal;
  await service.syncAutomatically();
  advanceTime({ ms: 1000 });
  for (const run of [service.syncChanges, service.syncAutomatically]) await run();
  expect(syncNeedsAttention(service.state.value)).toBe(false);
  storage.error = null;
  await service.syncAutomatically();
  expect(service.state.value.failed).toBeUndefined();
});

test('a token that was refused twice is tried again only after a day, or when the learner asks', async () => {
  const { connect, storage, sync, advanceTime } = device();
  const { syncAutomatically, syncNow } = sync.service;
  await connect();
  Object.assign(storage, { error: { kind: 'bad-token' }, lists: 0 });
  await syncAutomatically();
  advanceTime({ ms: 30_000 });
  for (const run of [syncAutomatically, syncAutomatically, syncNow]) await run();
  expect(storage.lists).toBe(3);
  advanceTime({ ms: DAY_MS });
  for (const run of [syncAutomatically, syncAutomatically]) await run();
  expect(storage.lists).toBe(4);
});

test('a refused token that an earlier release has noted is tried again at once', async () => {
  const { connect, sync, clock } = device();
  await connect();
  const { at } = clock.now();
  sync.savedValues.set('syncStatus', JSON.stringify({ failed: { problem: { kind: 'bad-token' }, at, since: at } }));
  sync.service.reread();
  await sync.service.syncAutomatically();
  expect(sync.service.state.value.failed).toBeUndefined();
});

test('one refusal does not keep a device from joining', async () => {
  const remote = createMemoryRemote();
  vi.spyOn(remote, 'list').mockResolvedValueOnce(failed({ kind: 'bad-token' }));
  expect(await device(remote).sync.service.connect(pairing, true)).toMatchObject({ ok: true });
});

test('switching off forgets the secrets, keeps the progress, and says so', async () => {
  const { connect, keep, sync, show, progress } = device();
  await keep('lease');
  await connect();
  await show();
  await press('Turn off sync…');
  await press('Turn off');
  await waitFor(() => expect(document.activeElement?.textContent).toMatch(/^Sync is off on this device/));
  expect([sync.savedValues.size, (await unwrapValue(progress.summary())).events]).toEqual([0, 1]);
});

test('the link for a token on GitHub asks for one that does not expire', async () => {
  await device().show();
  const link = await screen.findByRole<HTMLAnchorElement>('link', { name: 'Create a fine-grained token' });
  expect(new URL(link.href).searchParams.get('expires_in')).toBe('none');
  screen.getByText('No expiration');
});

test('a renamed repository needs only its new address', async () => {
  const { connect, show, sync } = device();
  await connect();
  await show();
  await press('Change token or URL');
  await type('Repository', 'https://github.com/you/renamed/settings');
  await press('Test and save');
  await waitFor(() =>
    expect(sync.service.state.value.pairing?.access).toEqual({ ...access, repository: 'you/renamed' }),
  );
});

test('an unreadable answer is an outage if the storage has worked, and counts from its first day', async () => {
  const { connect, storage, show, sync, advanceTime, clock } = device();
  await connect();
  storage.error = { kind: 'no-cors' };
  const since = clock.now().at;
  await sync.service.syncNow();
  advanceTime({ ms: 60_000 });
  await show();
  await press('Sync now');
  await heard(/^github.com may be down/);
  expect(sync.service.state.value.failed).toMatchObject({ since, at: since + 60_000 });
});

test('another host under GitHub is questioned, and the words of a server are shown as text', async () => {
  const { storage, show } = device();
  storage.error = { kind: 'not-found', serverMessage: '<img src=x> is missing' };
  await show();
  await type('Repository', 'https://git.example/you/progress');
  await type('Token', 'good');
  await press('Test and enable');
  await heard(/^git.example isn’t github.com. If it runs Gitea or Forgejo/);
  expect(screen.getByText('<img src=x> is missing').children).toHaveLength(0);
});

test('a stalled upload of pictures gives way to new answers, and is tried again', async () => {
  const remote = createMemoryRemote();
  let stalls = 0;
  let isStalling = true;
  const laptop = device({
    ...remote,
    write: (name, ...rest) =>
      isStalling && name.endsWith('.img') ? new Promise(() => void stalls++) : remote.write(name, ...rest),
  });
  const { service, timers } = laptop.sync;
  const image = await testImage(1);
  await laptop.images.add([image]);
  await importCards(laptop, [incomingCard({ markup: 'markdown', answer: imageMarkdown(image.id) })]);
  await laptop.connect();
  await waitFor(() => expect(stalls).toBe(1));
  expect([...timers.values()]).not.toContain(10_000);

  await laptop.keep('lease');
  void service.syncChanges();
  await waitFor(() => expect([...timers.values()]).toContain(10_000));
  for (const [run, ms] of [...timers]) if (ms === 10_000) run();
  await waitFor(() => expect(stalls).toBe(2));
  expect(await unwrapValue(service.countUnsent())).toBe(1);
  expect(service.state.value.failed).toBeUndefined();

  isStalling = false;
  timers.clear();
  const synced = service.syncNow();
  for (const run of [...timers.keys()]) run();
  await synced;
  expect(service.state.value.worked?.images).toMatchObject({ sent: 1, unsent: 0 });
});

test('somebody without a storage is led to the backup', async () => {
  await device().show();
  expect((await screen.findByRole('link', { name: 'use a backup' })).getAttribute('href')).toBe(
    '/you/settings/#backup',
  );
});
