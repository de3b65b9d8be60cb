/** Saves or shares a backup or an export. A screen may only report success once one of these functions succeeds. */
import { nullIfImportFailed } from '#device/services/null-if-import-failed.ts';
import type { DeviceService } from '#device/services/browser/device-service.ts';
import { isInstalledOnIos, shareFile } from '#device/services/browser/share-sheet.ts';

/**
 * Downloads a file or, in the installed app on iOS, opens the share sheet. Resolves to false if the file wasn't shared
 * there, even if the learner then tried a download. `type` is the MIME type for a string, because a blob has its own.
 */
export async function saveFile(
  device: DeviceService,
  name: string,
  type: string,
  content: string | Blob,
): Promise<boolean> {
  const download = (): void => device.downloadFile(name, type, content);
  if (!isInstalledOnIos()) {
    download();
    return true;
  }
  const file = toFile(name, type, content);
  const result = await shareFile(file);
  if (result === 'shared' || result === 'cancelled') return result === 'shared';
  const prompt = await import('./share-prompt.tsx').catch(nullIfImportFailed);
  if (prompt) return prompt.showSharePrompt({ file, needsTap: result === 'notAllowed', download });
  download();
  return false;
}

/**
 * Opens the share sheet. If that fails, the file is downloaded to be sent by hand (`saved`), except in the installed
 * app on iOS, where this works like `saveFile`.
 */
export async function sendFile(
  device: DeviceService,
  name: string,
  type: string,
  content: string | Blob,
): Promise<'shared' | 'saved' | 'cancelled'> {
  if (isInstalledOnIos()) return (await saveFile(device, name, type, content)) ? 'shared' : 'cancelled';
  const result = await shareFile(toFile(name, type, content));
  if (result === 'shared' || result === 'cancelled') return result;
  device.downloadFile(name, type, content);
  return 'saved';
}

function toFile(name: string, type: string, content: string | Blob): File {
  return new File([content], name, { type: typeof content === 'string' ? type : content.type });
}
