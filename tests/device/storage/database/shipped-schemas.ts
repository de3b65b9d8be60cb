/**
 * Every database schema that has ever been released. The tests create a database with each one and open it with the
 * current code. Add a schema here when it's released, and never change it afterwards.
 */
import type { LogEvent } from '#study/progress/log/event.ts';

export interface ShippedSchema {
  readonly schema: number;
  /** The IndexedDB version number that the schema was released with. */
  readonly version: number;
  /** Creates this schema's object stores and adds `events`. It writes no rows, so they have to be rebuilt. */
  readonly create: (database: IDBDatabase, events: readonly LogEvent[]) => void;
}

export const shippedSchemas: readonly ShippedSchema[] = [
  {
    schema: 1,
    version: 1001,
    create: (database, events) => {
      const log = database.createObjectStore('events', { keyPath: 'event.id' });
      log.createIndex('tick', 'event.tick');
      log.createIndex('subjects', 'subjects', { multiEntry: true });
      database.createObjectStore('rows', { keyPath: 'subject' }).createIndex('due', 'due');
      const meta = database.createObjectStore('meta');
      for (const event of events) log.add({ event, subjects: [] });
      meta.put({ device: 'veteran', nextSeq: events.length + 1, events: events.length, projection: 0 }, 'head');
    },
  },
  {
    schema: 2,
    version: 2001,
    create: (database, events) => {
      const log = database.createObjectStore('log', { keyPath: ['lastTick', 'firstId'] });
      log.createIndex('subjects', 'subjects', { multiEntry: true });
      database.createObjectStore('rows', { keyPath: 'subject' }).createIndex('due', 'due');
      const meta = database.createObjectStore('meta');
      for (const event of events) log.add({ lastTick: event.tick, firstId: event.id, events: [event], subjects: [] });
      meta.put({ device: 'veteran', nextSeq: events.length + 1, events: events.length, projection: 0 }, 'head');
    },
  },
];

/** Creates a database as a release with this schema would have left it. Its device ID is 'veteran'. */
export function createShippedDatabase(
  { version, create }: ShippedSchema,
  name: string,
  events: readonly LogEvent[],
): Promise<void> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(name, version);
    request.onupgradeneeded = () => create(request.result, events);
    request.onsuccess = () => {
      request.result.close();
      resolve();
    };
    request.addEventListener('error', () => reject(request.error));
  });
}
