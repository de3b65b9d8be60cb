/** Messages that explain why a sync failed and what the learner can do about it. */
import { formatCount } from '#base/plural.ts';
import { describeBackupError, formatLogLimit } from '#view/features/backup/backup-messages.ts';
import { formatCourseMismatch } from '#view/features/backup/other-course.ts';
import type { SyncCodeError } from '#optional/sync/services/sync-code.ts';
import { getRemoteWebUrl } from '#optional/sync/services/access-fields.ts';
import type { SyncFailure, SyncProblem, SyncStatus } from '#optional/sync/services/sync-service.ts';
import type { RemoteAccess } from '#optional/sync/worker/pairing.ts';
import { isUnconfirmedFailure } from '#optional/sync/services/sync-status.ts';

/**
 * Describes a failure on a device that already has sync turned on. A rejection that has only happened once is described
 * as temporary.
 */
export function describeSyncFailure(failure: SyncFailure, access: RemoteAccess): string {
  if (!isUnconfirmedFailure(failure)) return describeSyncProblem(failure.problem, access, true);
  const { host } = new URL(getRemoteWebUrl(access));
  return `The last sync with ${host} didn’t go through. This is often temporary, so Quorum will try again soon.`;
}

/** Explains a problem and how to fix it. `hasWorked` is true if any device has already synced with this storage URL. */
export function describeSyncProblem(problem: SyncProblem, access: RemoteAccess, hasWorked: boolean): string {
  const { host } = new URL(getRemoteWebUrl(access));
  if (problem.kind === 'no-cors' && hasWorked) {
    return isR2(host)
      ? `${host} worked before, but now sends a response that this site can’t read. Check the access key first, because R2 can respond like this if it’s mistyped, expired or revoked. Otherwise, R2 may be down, or the bucket’s CORS rule may have changed.`
      : `${host} may be down, because it worked before but now sends a response that this site can’t read. If this continues, ${outageRemedies[access.kind]}.`;
  }
  const mayBeWrongStorageType = access.kind === 'github' && host !== 'github.com' && !hasWorked;
  if (mayBeWrongStorageType && ['no-cors', 'not-found', 'unexpected'].includes(problem.kind)) {
    return `${host} isn’t github.com. If it runs Gitea or Forgejo, choose that storage type. ${describeCause(problem, access, host)}`;
  }
  return describeCause(problem, access, host);
}

/** The terms that the messages use for the learner's storage and its credentials. */
interface StorageNames {
  readonly host: string;
  readonly storage: 'bucket' | 'repository';
  readonly token: string;
  readonly access: RemoteAccess;
}

type CauseDescriber<Kind> = (names: StorageNames, problem: Extract<SyncProblem, { readonly kind: Kind }>) => string;

function describeCause(problem: SyncProblem, access: RemoteAccess, host: string): string {
  const names: StorageNames =
    access.kind === 's3'
      ? { host, access, storage: 'bucket', token: 'access key' }
      : { host, access, storage: 'repository', token: 'token' };
  const describe = causeDescribers[problem.kind] as CauseDescriber<SyncProblem['kind']>;
  return describe(names, problem);
}

const causeDescribers: { readonly [Kind in SyncProblem['kind']]: CauseDescriber<Kind> } = {
  offline: () => 'This device is offline. Your progress is safe here, and can be synced when you’re back online.',
  unreachable: ({ host }) =>
    `${host} isn’t responding. If this continues, check the URL, and whether this network can reach it.`,
  'no-cors': ({ host, access }) =>
    `${host} responds, but doesn’t let this site read the response. ${isR2(host) ? R2_REMEDY : corsRemedies[access.kind]}`,
  insecure: () => syncCodeErrorMessages.insecure,
  moved: ({ storage }) =>
    `The ${storage} has moved or was renamed. Enter its new URL${storage === 'bucket' ? ', with its region' : ''}.`,
  'bad-token': ({ host, token }) =>
    `${host} rejected the ${token}, which may be mistyped, expired or revoked. Enter a new one.`,
  forbidden: ({ storage, token, access }) =>
    `The ${token} doesn’t have read and write access to this ${storage}. ${permissionRemedies[access.kind]}`,
  'protected-branch': () =>
    'The default branch is protected, so Quorum can’t write to it. Use a repository just for Quorum, without such a rule.',
  archived: () => 'This repository is archived, so nothing can be written to it. Unarchive it, or use another one.',
  refused: ({ host, storage }, { status }) =>
    `${host} rejected the request (status ${status}), and trying again is unlikely to help. Check your ${storage} and account settings there.`,
  'not-found': ({ host, token, access }) =>
    `${host} has no ${access.kind === 's3' ? 'such bucket' : `repository ${access.repository}`}, or hides it from this ${token}. Check the URL, and what the ${token} can access.`,
  'public-repository': () =>
    'This repository is public, so anyone could see when you study. Quorum won’t upload anything until you make it private.',
  'wrong-region': () => 'The bucket is in another region. Look up its region and enter it.',
  'wrong-clock': ({ host }) =>
    `${host} is rejecting requests because this device’s clock is wrong. Set the date and time, and try again.`,
  'rate-limit': ({ host }, { waitMs }) =>
    `${host} has received too many requests, and asks for a pause of ${formatCount(Math.ceil(waitMs / 60_000), 'minute')}. Nothing is lost, and sync can continue after that.`,
  'daily-cap': ({ host }) =>
    `Your account at ${host} has reached its daily cap on downloads or requests. Backblaze resets the cap at midnight GMT, and sync can continue after that. Raising the cap helps sooner, but may cost money.`,
  busy: ({ host }, { status }) =>
    `${host} couldn’t handle the request (status ${status}). This is usually temporary, so try again later.`,
  'storage-full': ({ storage }) => `The ${storage} is full. Raise its quota, or delete files that aren’t Quorum’s.`,
  'upload-too-large': ({ host }) =>
    `${host} doesn’t accept files this large. Raise the upload limit on the server, or on the proxy in front of it.`,
  'too-large': ({ storage }) => `The ${storage} contains more than Quorum can read. Use a ${storage} just for Quorum.`,
  unexpected: ({ host, storage }, { status }) =>
    `${host} doesn’t respond like a ${storage} (status ${status}). Check the URL and the storage type.`,
  'wrong-key': ({ storage }) =>
    `This ${storage} contains progress that was encrypted with another key. Join with the code from the device that wrote it, or start from scratch in ${storage === 'bucket' ? 'another folder or bucket' : 'a new repository'}.`,
  'other-course': ({ storage }, { otherCourse, course }) =>
    `This ${storage} has progress from ${formatCourseMismatch(otherCourse, course)}. Nothing was synced. Give each course its own ${storage === 'bucket' ? 'folder or bucket' : 'repository'}.`,
  'too-many-images': () =>
    'Your progress is synced, but your cards have more images than Quorum can store on one device. Delete cards you no longer need, and then remove the unused images in Settings.',
  'too-many-events': () => `${formatLogLimit()}, and syncing would exceed that. Your progress on this device is safe.`,
  device: (_names, { fault }) => describeBackupError(fault),
  'no-worker': () => 'Couldn’t start sync on this device. Reload the page, and accept an update if one is offered.',
};

export const describeOversizedImages = (imageCount: number): string =>
  `${formatCount(imageCount, 'image seems', 'images seem')} too large for your storage, but everything else was synced. A poor connection can look the same, so Quorum tries again every day, and when you choose “Sync now”. If this continues, put a smaller image on the card, or raise the server’s upload limit.`;

/** How to fix a CORS failure on storage that has never worked. */
const corsRemedies: Readonly<Record<RemoteAccess['kind'], string>> = {
  github: 'GitHub itself allows every site, so it may be down, or a proxy or a browser extension may be blocking it.',
  gitea:
    'Open the URL to make sure it’s correct and the server is up. If so, its administrator has to enable CORS, with the settings on this page.',
  s3: 'Make sure that the service is up and the bucket’s name is correct. If so, give the bucket the CORS rule on this page. A rejected access key can look the same, so check both of its parts too.',
};

/** What to suspect after a CORS failure on storage that used to work. Each completes "If this continues, …". */
const outageRemedies: Readonly<Record<RemoteAccess['kind'], string>> = {
  github: 'a proxy or a browser extension may be blocking it',
  gitea: 'check its CORS settings',
  s3: 'check its CORS settings, and whether the access key is mistyped, expired or revoked',
};

/** R2 omits the CORS headers when it rejects a signature, so the browser can't tell a wrong key from a missing rule. */
const isR2 = (host: string): boolean => host.endsWith('.r2.cloudflarestorage.com');

const R2_REMEDY =
  'Check both parts of the access key first, because R2 can respond like this to a wrong key. Then check the bucket’s name, and give the bucket the CORS rule on this page.';

const permissionRemedies: Readonly<Record<RemoteAccess['kind'], string>> = {
  github: 'Give it access to this repository, with the permission “Contents: Read and write”.',
  gitea: 'Give it the permission “repository: Read and Write”, and make sure that its account can write there.',
  s3: 'Check that you’ve copied both of its parts correctly, and allow it to list the bucket and to get and put objects in the “quorum” folder.',
};

type SyncFileIssue = NonNullable<SyncStatus['worked']>['troubles'][number]['trouble'];

/** Messages about individual files that a successful sync couldn't read, or could only partly read. */
export const syncFileIssueMessages: Readonly<Record<SyncFileIssue, string>> = {
  damaged:
    'A file in the storage is damaged, but everything else was synced. The device that wrote the file replaces it at its next sync. If you no longer have that device, delete the file.',
  'too-large': 'A file in the storage is larger than any that Quorum writes, so it was skipped. You can delete it.',
  'newer-format':
    'A newer version of Quorum has written a file that this version can’t read. Update Quorum on this device.',
  partly:
    'A file has answers or changes that this version can’t use. They stay in the storage, and are read again after an update.',
  'other-key':
    'The storage also has files that were encrypted with another key. Enter this device’s code on the device that wrote them, and then delete them.',
};

export const syncCodeErrorMessages: Readonly<Record<SyncCodeError, string>> = {
  'not-a-code':
    'This isn’t a sync code. Your other device shows the code under Settings, Sync, and it starts with “QUORUM”.',
  damaged: 'This code is incomplete or has a typo. Copy all of it again, or scan it.',
  newer: 'This code comes from a newer version of Quorum. Update Quorum on this device first.',
  insecure: 'Quorum syncs only over HTTPS, or with a server on this device. Use a URL that starts with https://.',
};
