/** Runs that show how ZooKeeper's watches, reads and sessions behave, keyed by record ID. */
import { setTimeout as sleep } from 'node:timers/promises';
import { waitFor, type Recorder, type RunScripts } from '../recorder.ts';
import { startZooKeeper, ZooKeeperClient } from '../zookeeper.ts';

export const zookeeperRuns: RunScripts = {
  herd: async (recorder) => {
    const [server] = await startZooKeeper(recorder);
    const clients = [1, 2, 3, 4, 5, 6].map((number) => new ZooKeeperClient(recorder, `client ${number}`, server));
    for (const client of clients) await client.waitUntilConnected();
    const herdNotificationCount = await passLockAlong(recorder, clients, '/herd', () => 0);
    const queueNotificationCount = await passLockAlong(recorder, clients, '/queue', (index) => index - 1);
    recorder.fact(
      'herd',
      `If all of six clients watch the holder of the lock, they get ${herdNotificationCount} notices until each of them has had it.`,
    );
    recorder.fact(
      'queue',
      `If each of six clients watches only the one before it, they get ${queueNotificationCount} notices.`,
    );
  },

  'stale-read': async (recorder) => {
    const [A, B] = await startZooKeeper(recorder, 3);
    const writer = new ZooKeeperClient(recorder, 'client 1', A);
    const reader = new ZooKeeperClient(recorder, 'client 2', B);
    await writer.waitUntilConnected();
    await reader.waitUntilConnected();
    await writer.runAndRecord('create /x 1');
    await waitFor('x at B', async () => (await reader.run('get /x')).output === '1');
    const link = B.linkFrom.get(A.number);
    link?.hold();
    recorder.event('network', 'what A sends to B is delayed');
    await writer.runAndRecord('set /x 2');
    const staleRead = await reader.runAndRecord('get /x');
    recorder.fact('read', `After the write is done at A, a read at B returns ${staleRead.output}.`);
    const pendingSync = reader.runAndRecord('sync /x');
    await sleep(1000);
    link?.release();
    recorder.event('network', 'A’s messages reach B');
    await pendingSync;
    const freshRead = await reader.runAndRecord('get /x');
    recorder.fact('sync', `After sync, a read at B returns ${freshRead.output}.`);
  },

  'paused-owner': async (recorder) => {
    const [server] = await startZooKeeper(recorder);
    const client1 = new ZooKeeperClient(recorder, 'client 1', server, 4000);
    const client2 = new ZooKeeperClient(recorder, 'client 2', server, 10_000);
    await client1.waitUntilConnected();
    await client2.waitUntilConnected();
    await client2.run('create /result nothing');
    await client1.runAndRecord('create -e /lock');
    recorder.pause('client 1', client1.process);
    const pausedMs = recorder.elapsedMs;
    await waitFor('the end of the session', async () => !(await client2.run('stat /lock')).ok);
    recorder.time('session', 'From the pause of client 1 until its lock is gone', recorder.elapsedMs - pausedMs);
    await client2.runAndRecord('create -e /lock');
    await recorder.runAndRecord('client 2', 'echo "client 2" > result.txt');
    await client2.runAndRecord('set /result client-2');
    recorder.resume('client 1', client1.process);
    await recorder.runAndRecord('client 1', 'echo "client 1" > result.txt');
    const lateWrite = await client1.runAndRecord('set /result client-1');
    const fileRead = await recorder.runAndRecord('reader', 'cat result.txt');
    const nodeRead = await client2.runAndRecord('get /result');
    recorder.fact('file', `The file has the late result of ${fileRead.output}.`);
    recorder.fact(
      'zookeeper',
      `ZooKeeper ${lateWrite.ok ? 'accepts' : 'refuses'} the late write, and keeps the result of ${nodeRead.output.replace('-', ' ')}.`,
    );
  },
};

/**
 * Each client creates a sequential node, and the one with the lowest number holds the lock. `getWatchedIndex` maps a
 * client's position in the queue to the position that it watches. Returns the total number of watch notifications sent
 * until every client has held the lock.
 */
async function passLockAlong(
  recorder: Recorder,
  clients: readonly ZooKeeperClient[],
  parentPath: string,
  getWatchedIndex: (index: number) => number,
): Promise<number> {
  await clients[0]?.run(`create ${parentPath}`);
  let queue: { readonly client: ZooKeeperClient; readonly node: string }[] = [];
  for (const client of clients) {
    const { output } = await client.run(`create -e -s ${parentPath}/lock-`);
    queue.push({ client, node: output.replace('Created ', '') });
  }
  recorder.step({ who: 'clients 1 to 6', command: `create -e -s ${parentPath}/lock-` });
  const watch = (index: number) => queue[index]?.client.run(`stat -w ${queue[getWatchedIndex(index)]?.node}`);
  for (const index of queue.keys()) if (index > 0) await watch(index);
  recorder.event(
    'clients 2 to 6',
    // Tell the two strategies apart by what the last of the six clients watches.
    getWatchedIndex(5) === 0 ? 'all watch the first node' : 'each watch the node before their own',
  );
  let notificationCount = 0;
  while (queue.length > 1) {
    const [holder, ...waiters] = queue;
    await holder?.client.runAndRecord(`delete ${holder.node}`);
    await sleep(300);
    queue = waiters;
    const notifiedIndexes = waiters.flatMap(({ client }, index) =>
      client.recordNewNotifications() > 0 ? [index] : [],
    );
    notificationCount += notifiedIndexes.length;
    // A watch only fires once, so each notified client that's still waiting has to set a new one.
    for (const index of notifiedIndexes) if (index > 0) await watch(index);
  }
  return notificationCount;
}
