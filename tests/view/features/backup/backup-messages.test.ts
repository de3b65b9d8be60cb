import { expect, test } from 'vitest';
import { describeBackupError, describeRestoreReport } from '#view/features/backup/backup-messages.ts';
import type { BackupError } from '#device/services/backup/backup-service.ts';

test('a restore report distinguishes between new, existing and missing entries', () => {
  const emptyReport = { added: 0, alreadyInLog: 0, ofUnknownKind: 0, addedIds: [], leftOut: [], missing: 0 };
  expect(describeRestoreReport({ ...emptyReport, added: 3, alreadyInLog: 12 })).toMatch(
    /restored \(3 answers.*already here/,
  );
  expect(describeRestoreReport({ ...emptyReport, added: 1, alreadyInLog: 1 })).toMatch(
    /restored \(1 answer or change\).*already here/,
  );
  expect(describeRestoreReport({ ...emptyReport, alreadyInLog: 12 })).toMatch(/^Nothing was added.*already here/);
  expect(describeRestoreReport({ ...emptyReport, added: 3, ofUnknownKind: 2 })).toMatch(/use 2 .*updated/);
  expect(describeRestoreReport({ ...emptyReport, added: 3, missing: 4 })).toMatch(
    /truncated, so its last 4 answers and changes are missing/,
  );
  expect(describeRestoreReport(emptyReport)).toMatch(/no usable progress/);
});

test('the messages for unusable files and most storage errors say that nothing was changed, and a blocked database mentions another tab', () => {
  const errors: readonly BackupError[] = [
    { kind: 'not-a-backup', reason: 'its first line is empty' },
    { kind: 'newer-backup', found: 3, known: 1 },
    { kind: 'unreadable-file' },
    { kind: 'quota' },
    { kind: 'lost' },
    { kind: 'denied' },
    { kind: 'unknown', message: 'a strange thing' },
    { kind: 'newer', found: 3, known: 1 },
  ];
  for (const error of errors) expect(describeBackupError(error)).toMatch(/Nothing was changed/);
  expect(describeBackupError({ kind: 'blocked' })).toMatch(/other Quorum tabs/);
});
