import { failed, ok, type Result } from '#base/result.ts';

/** Why a pasted address does not lead to a storage. */
export type RemoteUrlError =
  | 'malformed'
  | 'has-password'
  | 'no-server'
  | 'no-repository'
  | 'is-github'
  | 'is-gitea'
  | 'unsupported-service';

/** Reads an address of the web, which may lack its `https://`. */
export function parseWebUrl(typed: string): Result<URL, RemoteUrlError> {
  try {
    const url = new URL(typed.includes('://') ? typed : `https://${typed}`);
    // This throws if a percent sign in the path stands for no character.
    decodeURIComponent(url.pathname);
    if (/\s/.test(typed) || !/^https?:$/.test(url.protocol)) return failed('malformed');
    return url.password === '' ? ok(url) : failed('has-password');
  } catch {
    return failed('malformed');
  }
}

/** The address without a user, a query or a slash at its end. */
export const toBaseUrl = ({ origin, pathname }: URL): string => origin + pathname.replace(/\/+$/, '');
