import { fireEvent, screen, waitFor } from '@testing-library/preact';
import { expect, test, vi } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { StorageClearedNotice } from '#view/features/backup/storage-cleared-notice.tsx';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { fakeServices, renderWithServices } from '#tests/support/fake-services.tsx';
import { createOtherDeviceBackup } from '#tests/support/other-device.ts';
import { unwrapValue } from '#tests/support/stores.ts';

/** Renders the notice for a device whose storage was cleared. */
function renderNotice(services = fakeServices()) {
  const onClose = vi.fn<() => void>();
  const acceptLog = vi.fn<() => void>();
  const noticeServices = {
    ...services,
    backup: createBackupService(services),
    device: { ...services.device, acceptLog },
  };
  renderWithServices(noticeServices, <StorageClearedNotice onClose={onClose} />);
  return { services, onClose, acceptLog };
}

test('one tap restores the snapshot with the most events, and keeps the answers given since', async () => {
  const conceptKeptEvent = (concept: string): EventBody => ({ kind: 'conceptKept', concept });
  const services = fakeServices();
  const backupText = await createOtherDeviceBackup(services.clock, ['lease', 'quorum'].map(conceptKeptEvent));
  const { at } = services.clock.now();
  services.snapshots.add({ at, reason: 'restore', device: 'new', events: 1 }, 'a small copy');
  services.snapshots.add({ at: at - 1, reason: 'week', device: 'old', events: 2 }, backupText);
  await unwrapValue(services.progress.append([conceptKeptEvent('clock')], services.clock.now()));
  const { acceptLog, onClose } = renderNotice(services);
  fireEvent.click(await screen.findByRole('button', { name: 'Restore 2 answers and changes' }));
  await screen.findByText('Progress restored (2 answers and changes).');
  // The snapshot's two concepts, plus the one that was added since.
  expect(await unwrapValue(services.progress.rows('concept'))).toHaveLength(3);
  expect(acceptLog).toHaveBeenCalled();
  fireEvent.click(screen.getByRole('button', { name: 'Dismiss' }));
  expect(onClose).toHaveBeenCalled();
});

test('without a snapshot, the notice suggests a backup file, and closing it accepts the empty log', async () => {
  const { acceptLog, onClose } = renderNotice();
  await screen.findByText(/storage was cleared.*progress went/);
  screen.getByRole('button', { name: 'Use a backup file' });
  await waitFor(() => expect(screen.queryByRole('button', { name: /^Restore/ })).toBeNull());
  fireEvent.click(screen.getByRole('button', { name: 'Dismiss' }));
  expect(acceptLog).toHaveBeenCalled();
  expect(onClose).toHaveBeenCalled();
});
