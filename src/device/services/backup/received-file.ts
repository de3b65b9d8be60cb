import { href } from '#device/services/browser/navigation-service.ts';

/**
 * Returns the file that another app shared with the installed app, if there is one. Only the first call returns it.
 * When a file is shared, the service worker redirects the app to `/you/settings/?received=1#backup`.
 */
export async function fetchReceivedFile(): Promise<File | null> {
  try {
    // The service worker handles this request, so it never reaches a server.
    const response = await fetch(href('/received-file'), { method: 'DELETE' });
    if (!response.ok) return null;
    const name = decodeURIComponent(response.headers.get('file-name') ?? '');
    return new File([await response.blob()], name, { type: 'text/plain' });
  } catch {
    // Without a service worker, the request goes to the network, which has no such file.
    return null;
  }
}
