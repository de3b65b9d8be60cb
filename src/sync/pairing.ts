/** Where a learner's files are stored, and what opens them. None of this may enter the log, a backup or an address. */
export type Place =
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
      readonly region: string;
      readonly accessKeyId: string;
      readonly secret: string;
    };

export interface Pairing {
  readonly place: Place;
  /** The 256-bit key that encrypts the files, in base64. */
  readonly key: string;
}

/** The address below which all requests go. It holds no secret. */
export const addressOf = (place: Place): string =>
  place.kind === 's3' ? place.address : `${place.api}/repos/${place.repository}`;

/** Tokens travel only over HTTPS, or to a server on this device. */
export const isPrivateChannel = ({ protocol, hostname }: URL): boolean =>
  protocol === 'https:' || (protocol === 'http:' && /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname));
