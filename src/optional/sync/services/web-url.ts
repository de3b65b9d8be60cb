import { failed, ok, type Result } from '#base/result.ts';

/** The reason why a pasted URL can't be used as a sync remote. */
export type RemoteUrlError =
  | 'malformed'
  | 'has-password'
  | 'no-server'
  | 'no-repository'
  | 'is-github'
  | 'is-gitea'
  | 'unsupported-service';

/** Parses an HTTP or HTTPS URL. The `https://` is optional. Rejects a URL that contains whitespace or a password. */
export function parseWebUrl(input: string): Result<URL, RemoteUrlError> {
  try {
    const url = new URL(input.includes('://') ? input : `https://${input}`);
    // Throws if the path contains invalid percent-encoding.
    decodeURIComponent(url.pathname);
    if (/\s/.test(input) || !/^https?:$/.test(url.protocol)) return failed('malformed');
    return url.password === '' ? ok(url) : failed('has-password');
  } catch {
    return failed('malformed');
  }
}

/** Returns the URL without its user name, query or trailing slash. */
export const toBaseUrl = ({ origin, pathname }: URL): string => origin + pathname.replace(/\/+$/, '');
