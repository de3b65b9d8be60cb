/** Lazy loaders for the design models, keyed by ID, in the order in which the app lists them. */
import type { DesignModel } from './model.ts';

export const designModels: Readonly<Record<string, () => Promise<DesignModel>>> = {
  // Databases and brokers
  postgresql: async () => (await import('./models/postgresql/model.ts')).postgresqlModel,
  redis: async () => (await import('./models/redis/model.ts')).redisModel,
  etcd: async () => (await import('./models/etcd/model.ts')).etcdModel,
  kafka: async () => (await import('./models/kafka/model.ts')).kafkaModel,
  cassandra: async () => (await import('./models/cassandra/model.ts')).cassandraModel,

  // Patterns, which are built on the course's protocols
  lock: async () => (await import('./models/lock/model.ts')).lockModel,
  retry: async () => (await import('./models/retry/model.ts')).retryModel,
  outbox: async () => (await import('./models/outbox/model.ts')).outboxModel,
};
