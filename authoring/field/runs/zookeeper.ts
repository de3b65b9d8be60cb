import { setTimeout as sleep } from 'node:timers/promises';
import { waitFor, type Recorder, type RunScripts } from '../recorder.ts';
import { startZooKeeper, ZooKeeperClient } from '../zookeeper.ts';

export const zookeeperRuns: RunScripts = {
  herd: async (recorder) => {
    const [server] = await startZooKeeper(recorder);
    const clients = [1, 2, 3, 4, 5, 6].map((number) => new ZooKeeperClient(recorder, `client ${number}`, server));
    for (const client of clients) await client.isConnected();
    const herd = await passLockOn(recorder, clients, '/herd', () => 0);
    const queue = await passLockOn(recorder, clients, '/queue', (index) => index - 1);
    recorder.fact(
      'herd',
      `If all of six clients watch the holder of the lock, they get ${herd} notices until each of them has had it.`,
    );
    recorder.fact('queue', `If each of six clients watches only the one before it, they get ${queue} notices.`);
  },

  'stale-read': async (recorder) => {
    const [A, B] = await startZooKeeper(recorder, 3);
    const writer = new ZooKeeperClient(recorder, 'client 1', A);
    const reader = new ZooKeeperClient(recorder, 'client 2', B);
    await writer.isConnected();
    await reader.isConnected();
    await writer.type('create /x 1');
    await waitFor('x at B', async () => (await reader.run('get /x')).output === '1');
    const link = B.linkFrom.get(A.number);
    link?.hold();
    recorder.event('network', 'what A sends to B is delayed');
    await writer.type('set /x 2');
    const old = await reader.type('get /x');
    recorder.fact('read', `After the write is done at A, a read at B returns ${old.output}.`);
    const sync = reader.type('sync /x');
    await sleep(1000);
    link?.release();
    recorder.event('network', 'A’s messages reach B');
    await sync;
    const fresh = await reader.type('get /x');
    recorder.fact('sync', `After sync, a read at B returns ${fresh.output}.`);
  },

  'paused-owner': async (recorder) => {
    const [server] = await startZooKeeper(recorder);
    const first = new ZooKeeperClient(recorder, 'client 1', server, 4000);
    const second = new ZooKeeperClient(recorder, 'client 2', server, 10_000);
    await first.isConnected();
    await second.isConnected();
    await second.run('create /result nothing');
    await first.type('create -e /lock');
    recorder.pause('client 1', first.process);
    const pausedMs = recorder.atMs;
    await waitFor('the end of the session', async () => !(await second.run('stat /lock')).ok);
    recorder.time('session', 'From the pause of client 1 until its lock is gone', recorder.atMs - pausedMs);
    await second.type('create -e /lock');
    await recorder.type('client 2', 'echo "client 2" > result.txt');
    await second.type('set /result client-2');
    recorder.resume('client 1', first.process);
    await recorder.type('client 1', 'echo "client 1" > result.txt');
    const late = await first.type('set /result client-1');
    const file = await recorder.type('reader', 'cat result.txt');
    const node = await second.type('get /result');
    recorder.fact('file', `The file has the late result of ${file.output}.`);
    recorder.fact(
      'zookeeper',
      `ZooKeeper ${late.ok ? 'accepts' : 'refuses'} the late write, and keeps the result of ${node.output.replace('-', ' ')}.`,
    );
  },
};

/**
 * Each client creates a numbered node, and the lowest number has the lock. `watched` says whose node a client watches,
 * as places in the queue. Returns how many notices the clients got until each had had the lock.
 */
async function passLockOn(
  recorder: Recorder,
  clients: readonly ZooKeeperClient[],
  folder: string,
  watched: (index: number) => number,
): Promise<number> {
  await clients[0]?.run(`create ${folder}`);
  let queue: { readonly client: ZooKeeperClient; readonly node: string }[] = [];
  for (const client of clients) {
    const { output } = await client.run(`create -e -s ${folder}/lock-`);
    queue.push({ client, node: output.replace('Created ', '') });
  }
  recorder.step({ who: 'clients 1 to 6', command: `create -e -s ${folder}/lock-` });
  const watch = (index: number) => queue[index]?.client.run(`stat -w ${queue[watched(index)]?.node}`);
  for (const index of queue.keys()) if (index > 0) await watch(index);
  recorder.event(
    'clients 2 to 6',
    watched(5) === 0 ? 'all watch the first node' : 'each watch the node before their own',
  );
  let notices = 0;
  while (queue.length > 1) {
    const [holder, ...others] = queue;
    await holder?.client.type(`delete ${holder.node}`);
    await sleep(300);
    queue = others;
    const told = others.flatMap(({ client }, index) => (client.newNotices() > 0 ? [index] : []));
    notices += told.length;
    for (const index of told) if (index > 0) await watch(index);
  }
  return notices;
}
