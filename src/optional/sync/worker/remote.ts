/**
 * A remote is the repository or bucket that a learner syncs with. `tests/optional/sync/support/remote-contract.ts`
 * checks that every kind of remote behaves the same.
 */
import type { Result } from '#base/result.ts';
import type { Bytes } from '#device/storage/encoding/base64.ts';
import type { RemoteAccess } from './pairing.ts';

/** All of Quorum's files are in this folder, and nothing outside it is touched. */
export const REMOTE_FOLDER = 'quorum/';

export interface RemoteFile {
  /** The file's name, without the folder. */
  readonly name: string;
  /** Changes whenever the content does. */
  readonly version: string;
  readonly bytes: number;
}

export type RemoteError = RemoteErrorCause & {
  /** The server's error message, on one line and with secrets redacted. */
  readonly serverMessage?: string;
};

type RemoteErrorCause =
  /** The device has no network. */
  | { readonly kind: 'offline' }
  | { readonly kind: 'unreachable' }
  /** The browser blocked the response, because a CORS rule is missing or a proxy sent its own error page. */
  | { readonly kind: 'no-cors' }
  /** The URL is neither HTTPS nor on this device. */
  | { readonly kind: 'insecure' }
  /** The server sent a redirect, which we don't follow. */
  | { readonly kind: 'moved' }
  /** The token or access key is wrong, has expired or was revoked. */
  | { readonly kind: 'bad-token' }
  | { readonly kind: 'forbidden' }
  | { readonly kind: 'protected-branch' }
  | { readonly kind: 'archived' }
  /** The server rejected the request for a reason that's only given in its message. */
  | { readonly kind: 'refused'; readonly status: number }
  | { readonly kind: 'not-found' }
  | { readonly kind: 'public-repository' }
  | { readonly kind: 'wrong-region' }
  | { readonly kind: 'wrong-clock' }
  | { readonly kind: 'rate-limit'; readonly waitMs: number }
  /** The server failed, or another write got there first. Retrying usually helps. */
  | { readonly kind: 'busy'; readonly status: number }
  /** The account has used up its downloads or requests for today. */
  | { readonly kind: 'daily-cap' }
  /** The remote has no room for more data. */
  | { readonly kind: 'storage-full' }
  /** The server doesn't accept files of this size. */
  | { readonly kind: 'upload-too-large' }
  /** A response or the file listing exceeds our limits. */
  | { readonly kind: 'too-large' }
  /** The response isn't what this kind of remote should send. */
  | { readonly kind: 'unexpected'; readonly status: number };

export type RemoteResult<Value> = Result<Value, RemoteError>;

export interface Remote {
  /**
   * Called during setup to ask the server for details that the entered URL doesn't reveal, such as a bucket's region.
   * Resolves with the corrected access details to save, which all later calls use.
   */
  readonly locate?: () => Promise<RemoteResult<RemoteAccess>>;
  /**
   * Checks for problems that listing and writing wouldn't reveal, such as a public repository. Called during setup and
   * before uploading.
   */
  readonly check?: () => Promise<RemoteResult<void>>;
  /** True if requests have to be sent one at a time. */
  readonly isSerial?: boolean;
  /**
   * True if the server's error responses always have CORS headers. A `no-cors` error then can't be a hidden rejection
   * of a large upload (see `writeBundle` in `upload-images.ts`).
   */
  readonly errorsHaveCorsHeaders?: boolean;
  /**
   * The maximum size of an image bundle and the delay between uploads, if the server recommends less than it accepts.
   */
  readonly bundleLimits?: { readonly bytes: number; readonly gapMs: number };
  /** Lists every file directly in the folder. The listing is never cached. */
  readonly list: () => Promise<RemoteResult<readonly RemoteFile[]>>;
  /** The content may be newer than the listing, so it's returned with its own version. */
  readonly read: (file: RemoteFile) => Promise<RemoteResult<{ readonly content: Bytes; readonly version: string }>>;
  /**
   * Creates a file if `replacedVersion` is `null`, and otherwise overwrites that version. Buckets don't check the
   * version. Resolves with the new version, or with `null` if the server doesn't report one. After an error, the file
   * may or may not have been written.
   */
  readonly write: (
    name: string,
    content: Bytes,
    replacedVersion: string | null,
  ) => Promise<RemoteResult<string | null>>;
}
