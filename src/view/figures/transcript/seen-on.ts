import type { RecordSummary } from '#content/compiled.ts';

/** Returns text such as "Seen on etcd 3.4.23". */
export const formatSeenOn = ({ system, version }: Pick<RecordSummary, 'system' | 'version'>): string =>
  `Seen on ${system} ${version}`;

/** Returns text such as "Seen on etcd 3.4.23 · December 2026". */
export const formatSeenOnWithDate = (record: Pick<RecordSummary, 'system' | 'version' | 'recorded'>): string =>
  `${formatSeenOn(record)} · ${new Date(record.recorded).toLocaleDateString('en-GB', { month: 'long', year: 'numeric', timeZone: 'UTC' })}`;
