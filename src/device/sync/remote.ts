/** What sync needs from a storage. `tests/support/sync/remote-contract.ts` makes sure that all kinds behave alike. */
import type { Result } from '#base/result.ts';
import type { Bytes } from './base64.ts';
import type { RemoteAccess } from './pairing.ts';

/** All files of Quorum are in this folder, and nothing outside it is touched. */
export const REMOTE_FOLDER = 'quorum/';

export interface RemoteFile {
  /** Without the folder. */
  readonly name: string;
  /** Changes whenever the content does. */
  readonly version: string;
  readonly bytes: number;
}

export type RemoteError = Cause & {
  /** The server's own words, on one line and without any secret. */
  readonly serverMessage?: string;
};

type Cause =
  /** The device has no network. */
  | { readonly kind: 'offline' }
  | { readonly kind: 'unreachable' }
  /** This page may not read the answer, because a CORS rule is missing or a proxy has sent its own error page. */
  | { readonly kind: 'no-cors' }
  /** The address is neither HTTPS nor on this device. */
  | { readonly kind: 'insecure' }
  /** The server points to another address, to which we do not follow it. */
  | { readonly kind: 'moved' }
  /** The token or access key is wrong, has expired or was revoked. */
  | { readonly kind: 'bad-token' }
  | { readonly kind: 'forbidden' }
  | { readonly kind: 'protected-branch' }
  | { readonly kind: 'archived' }
  /** The server refuses this for a reason that only its message tells. */
  | { readonly kind: 'refused'; readonly status: number }
  | { readonly kind: 'not-found' }
  | { readonly kind: 'public-repository' }
  | { readonly kind: 'wrong-region' }
  | { readonly kind: 'wrong-clock' }
  | { readonly kind: 'rate-limit'; readonly waitMs: number }
  /** The server failed, or another write came first. Trying again usually helps. */
  | { readonly kind: 'busy'; readonly status: number }
  /** The account has used up its downloads or requests for today. */
  | { readonly kind: 'daily-cap' }
  /** The server takes no more data. */
  | { readonly kind: 'storage-full' }
  /** The server takes no file of this size. */
  | { readonly kind: 'upload-too-large' }
  /** An answer or the list of files is beyond our limits. */
  | { readonly kind: 'too-large' }
  /** The answer is not what this kind of storage sends. */
  | { readonly kind: 'unexpected'; readonly status: number };

export type RemoteResult<Value> = Result<Value, RemoteError>;

export interface Remote {
  /**
   * Asks the server, when sync is set up, for what a typed address does not tell, and resolves with the place to keep.
   * All later calls go there.
   */
  readonly locate?: () => Promise<RemoteResult<RemoteAccess>>;
  /** Checks what listing and writing would not show, when sync is set up and before each upload. */
  readonly check?: () => Promise<RemoteResult<void>>;
  /** Whether the server wants only one request at a time. */
  readonly isSerial?: boolean;
  /** Whether a page can always read the server's refusals, so that a lost answer says nothing about a limit on uploads. */
  readonly hasReadableRefusals?: boolean;
  /** How large and how far apart the bundles of images should be, if the server asks for less than it accepts. */
  readonly bundleLimits?: { readonly bytes: number; readonly gapMs: number };
  /** Every file directly in the folder. It never comes from a cache. */
  readonly list: () => Promise<RemoteResult<readonly RemoteFile[]>>;
  /** The content may be newer than the list was, so it comes with its own version. */
  readonly read: (file: RemoteFile) => Promise<RemoteResult<{ readonly content: Bytes; readonly version: string }>>;
  /**
   * Creates a file, or replaces the version `replaced` of it. Resolves with the new version, or with `null` if the
   * server does not tell. After an error, the file may or may not have been written.
   */
  readonly write: (name: string, content: Bytes, replaced: string | null) => Promise<RemoteResult<string | null>>;
}
