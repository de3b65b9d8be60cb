/**
 * Each model's revision number. Increment it when a released verdict changes or gains a warning, so that saved reviews
 * are flagged as out of date. It's kept separate from the models because a review is displayed without loading them.
 */
export const modelRevisions: Readonly<Record<string, number>> = {
  postgresql: 5,
  redis: 5,
  etcd: 5,
  kafka: 5,
  cassandra: 5,
  lock: 5,
  retry: 5,
  outbox: 5,
};

/**
 * The options that have been withdrawn. They explained how to restart, promote or fence a server, or promised something
 * that depended on doing so.
 */
export const WITHDRAWN_TITLES = [
  'Restart a crashed master only after the failover',
  'Never start a master without its data',
  'Add a replica in another zone',
  'Run two standbys, and wait for either',
  'Make every commit wait for any one standby',
  'Make every commit wait for the standby',
  'Never create a database on an empty volume',
  'Promote the standby that is furthest ahead',
  'Switch off the old primary before every promotion',
];
