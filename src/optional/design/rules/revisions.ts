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
