import { hasSeparateStorage } from './separate-storage.ts';

/**
 * `notAllowed` usually means that the tap was too long ago, because a browser allows one share within a few seconds of
 * a tap. Android reports the same error for a file type that it doesn't share.
 */
export type ShareResult = 'shared' | 'cancelled' | 'notAllowed' | 'failed';

/**
 * Whether this is the installed app on an iPhone or iPad, where a download may silently save nothing. The installed app
 * on a Mac keeps its downloads, and only the touch screen tells it apart from an iPad.
 */
export function isInstalledOnIos(): boolean {
  return hasSeparateStorage() && (!navigator.userAgent.includes('Macintosh') || navigator.maxTouchPoints > 1);
}

/** Opens the system's share sheet, and resolves once the learner has passed the file on or closed the sheet. */
export async function shareFile(file: File): Promise<ShareResult> {
  const files = [file];
  if (typeof navigator.share !== 'function' || !navigator.canShare?.({ files })) return 'failed';
  try {
    await navigator.share({ files });
    return 'shared';
  } catch (error) {
    const name = error instanceof DOMException ? error.name : '';
    // `InvalidStateError` follows a double tap. The sheet is already open, and the first call reports its result.
    if (name === 'AbortError' || name === 'InvalidStateError') return 'cancelled';
    return name === 'NotAllowedError' ? 'notAllowed' : 'failed';
  }
}
