/** The device service's calls to the browser's storage and file APIs. */
import type { StorageState } from './device-service.ts';
import { fetchReceivedFile } from '#device/services/backup/received-file.ts';

export async function readStorageState(): Promise<StorageState> {
  const [estimate, isPersisted] = await Promise.all([
    navigator.storage?.estimate?.(),
    navigator.storage?.persisted?.(),
  ]);
  return {
    isPersisted: isPersisted ?? false,
    usedBytes: estimate?.usage ?? null,
    quotaBytes: estimate?.quota ?? null,
  };
}

export const requestPersistentStorage = async (): Promise<boolean> => (await navigator.storage?.persist?.()) ?? false;

export function downloadFile(name: string, type: string, content: string | Blob): void {
  const url = URL.createObjectURL(typeof content === 'string' ? new Blob([content], { type }) : content);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  // After a minute, the download has its own reference to the data, so the URL can be revoked.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

export async function takeReceivedFile(): Promise<File | null> {
  return new URLSearchParams(location.search).has('received') ? fetchReceivedFile() : null;
}
