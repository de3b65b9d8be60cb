/**
 * The names of everything that a course stores on the device. All projects on a host share the same storage, so each
 * deployment and each course but the first adds a suffix to every name (see `choose-storage-names.ts`).
 */

/** The only items in web storage that outlive "Delete everything", because they're about the browser, not the learner. */
const browserNames = {
  /** The suffix that each deployment and course has chosen. */
  chosenSuffixes: 'quorum.names',
  /** Changes whenever a tab deletes everything (see `deletion-marker.ts`). */
  deletionMarker: 'quorum.deletion',
  /** When the browser last prompted the learner to allow persistent storage. */
  protectionPrompted: 'quorum.protection-prompted',
  installDismissed: 'quorum.install-dismissed',
  installOfferedAgain: 'quorum.install-offered-again',
  reminderDismissed: 'quorum.reminder-dismissed',
  sevenDaysDismissed: 'quorum.seven-days-dismissed',
  offlineDismissed: 'quorum.offline-dismissed',
  seenUpdateNotes: 'quorum.seen-update-notes',
} as const;

const plainNames = {
  ...browserNames,
  database: 'quorum',
  labDatabase: 'quorum-lab',
  syncDatabase: 'quorum-sync',
  bundleDatabase: 'quorum-sync-bundles',
  imageDatabase: 'quorum-images',
  workDatabase: 'quorum-unfinished-work',
  /** A log that several courses shared, and its images. These two belong to the deployment rather than to a course. */
  sharedLogDatabase: 'quorum-shared-log',
  sharedImageDatabase: 'quorum-shared-images',
  syncCode: 'quorum.sync-code',
  syncStatus: 'quorum.sync-status',
  /** The `BroadcastChannel` on which tabs announce changes to the log. */
  channel: 'quorum',
  firstPaint: 'quorum.first',
  rememberedDays: 'quorum.days',
  /** Set once a tab has reloaded because a code chunk failed to load, to prevent a reload loop. */
  chunkReload: 'quorum.reloaded',
  /** Set by `public/repair.js` for the same reason, without a suffix. */
  repairReload: 'quorum.repaired',
  /** The log's device ID, which is used to detect a wiped database. */
  knownLog: 'quorum.log',
  /** The study day on which the learner last had a backup of everything on this device. */
  backupDay: 'quorum.backup-day',
  /** The time of that backup in UTC ms, so that whatever is written later on the same day counts as not backed up. */
  backupTime: 'quorum.backup-time',
  /** The study day on which the learner last dismissed Today's request for a backup. */
  backupPostponedDay: 'quorum.backup-postponed',
  snapshots: 'quorum-snapshots',
  journal: 'quorum.journal',
  drafts: 'quorum.draft',
  visits: 'quorum.visit',
  /** The learner's attempts at the course's first question. */
  firstTries: 'quorum.first-tries',
  /** A card's unsaved text, which `session-card-draft.ts` turns into a draft. Never written. */
  typedWords: 'quorum.typed',
  /** Written answers outside the log, which `legacy-texts.ts` moves into it. */
  ownWords: 'quorum.own-words',
  cramRounds: 'quorum.cram-rounds',
  /** The lab's run in each history entry, saved per tab. */
  labRun: 'quorum.lab-run',
  /** The reminder's hour outside the log, which `legacy-texts.ts` moves into it. */
  reminderHour: 'quorum.reminder-hour',
} as const;

export type StorageName = keyof typeof plainNames;

/** The two suffixes that a course can use. */
export interface StorageSuffixes {
  /** For a deployment's first course. It's empty for a host's first deployment, and otherwise the base path. */
  readonly deployment: string;
  /** For any other course: the deployment's suffix, `@` and the course's ID. */
  readonly course: string;
}

let chosenSuffix = '';

/** Without `suffix`, this only returns the correct name once `chooseStorageNames` has run, so the app calls that first. */
export const storageName = (key: StorageName, suffix = chosenSuffix): string => plainNames[key] + suffix;

/**
 * A key in web storage is a plain name, a suffix and, for a record, a dot and an ID. The suffix has to be parsed,
 * because it can be the start of another one: `/` of `/course/`, and the empty suffix of them all.
 */
const KEY_PATTERN = /^(?<name>quorum[.-][\w-]+)(?<suffix>(?:\/(?:\S*\/)?)?(?:@[^.]*)?)(?:\.|$)/;

/** Whether this key in web storage belongs to the learner in this course, at this deployment. */
export function isLearnerData(key: string): boolean {
  const { name = '', suffix } = KEY_PATTERN.exec(key)?.groups ?? {};
  return suffix === chosenSuffix && !Object.values<string>(browserNames).includes(name);
}

/** Returns the suffix without the course's part, if it has one. A base path can contain `@`, but ends with a slash. */
export const getDeploymentSuffix = (): string => chosenSuffix.replace(/@[^@/]*$/, '');

export function setStorageSuffix(suffix: string): void {
  chosenSuffix = suffix;
}
