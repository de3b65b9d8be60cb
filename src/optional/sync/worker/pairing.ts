/**
 * The location of the learner's remote, and its credentials. None of this may end up in the log, a backup or a link.
 */
export type RemoteAccess =
  | {
      readonly kind: 'github' | 'gitea';
      /** The API's URL without a trailing slash, as in `https://api.github.com`. */
      readonly api: string;
      /** `owner/name`. */
      readonly repository: string;
      readonly token: string;
    }
  | {
      readonly kind: 's3';
      /** The bucket's URL without a trailing slash. */
      readonly address: string;
      /** The parent of Quorum's folder, percent-encoded and without a leading or trailing slash. */
      readonly folder?: string;
      readonly region: string;
      readonly accessKeyId: string;
      readonly secret: string;
    };

/** Everything that a device needs in order to sync. The sync code encodes this. */
export interface Pairing {
  readonly access: RemoteAccess;
  /** The 256-bit key that encrypts the files, in base64. */
  readonly key: string;
}

/** Returns the base URL for all the remote's files. It contains no secrets. */
export function getRemoteUrl(access: RemoteAccess): string {
  if (access.kind !== 's3') return `${access.api}/repos/${access.repository}`;
  return access.folder === undefined ? access.address : `${access.address}/${access.folder}`;
}

/** Tokens may only be sent over HTTPS, or to a server on this device. */
export const isHttpsOrLoopback = ({ protocol, hostname }: URL): boolean =>
  protocol === 'https:' || (protocol === 'http:' && /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname));
