/** Where a learner's files are stored, and what opens them. None of this may enter the log, a backup or an address. */
export type RemoteAccess =
  | {
      readonly kind: 'github' | 'gitea';
      /** The address of the API, without a slash at the end, as in `https://api.github.com`. */
      readonly api: string;
      /** `owner/name`. */
      readonly repository: string;
      readonly token: string;
    }
  | {
      readonly kind: 's3';
      /** The address of the bucket, without a slash at the end. */
      readonly address: string;
      /** The folder that holds Quorum's own, percent-encoded and without a slash at either end. */
      readonly folder?: string;
      readonly region: string;
      readonly accessKeyId: string;
      readonly secret: string;
    };

export interface Pairing {
  readonly access: RemoteAccess;
  /** The 256-bit key that encrypts the files, in base64. */
  readonly key: string;
}

/** The address below which all files are. It holds no secret. */
export function getRemoteUrl(access: RemoteAccess): string {
  if (access.kind !== 's3') return `${access.api}/repos/${access.repository}`;
  return access.folder === undefined ? access.address : `${access.address}/${access.folder}`;
}

/** Tokens travel only over HTTPS, or to a server on this device. */
export const isHttpsOrLoopback = ({ protocol, hostname }: URL): boolean =>
  protocol === 'https:' || (protocol === 'http:' && /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname));
