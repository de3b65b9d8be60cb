/**
 * Each model's revision number. Increment it when a released verdict changes, so that saved reviews are flagged as out
 * of date. It's kept separate from the models because a review is displayed without loading any of them.
 */
export const modelRevisions: Readonly<Record<string, number>> = {
  postgresql: 4,
  redis: 4,
  etcd: 4,
  kafka: 4,
  cassandra: 4,
  lock: 4,
  retry: 4,
  outbox: 4,
};
