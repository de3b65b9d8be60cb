import { openProxyLink } from '../proxy-link.ts';
import { waitFor, type Recorder, type RunScripts } from '../recorder.ts';
import { waitForReplicaSync, advanceRedisClock, startRedis, type RedisServer } from '../redis.ts';

export const redisRuns: RunScripts = {
  'lock-expires': async (recorder) => {
    const at = await startRedis(recorder, 'A');
    const type = (who: string, command: string) => recorder.type(who, `redis-cli ${command}`, { at });
    await type('client 1', 'SET lock client-1 NX PX 1000');
    recorder.event('client 1', 'is paused, for example by its garbage collector');
    const isFree = async () => (await recorder.run('redis-cli EXISTS lock', { at })).output === '(integer) 0';
    await waitFor('the end of the lock', isFree);
    await type('client 2', 'SET lock client-2 NX PX 1000');
    await type('client 2', 'SET result client-2');
    await type('client 2', 'DEL lock');
    await type('client 3', 'SET lock client-3 NX PX 30000');
    recorder.event('client 1', 'goes on where it stopped');
    await type('client 1', 'SET result client-1');
    await type('client 1', 'DEL lock');
    const result = await type('reader', 'GET result');
    const exists = await type('reader', 'EXISTS lock');
    recorder.fact(
      'result',
      `The result that stays is “${result.output.replaceAll('"', '')}”, although that client’s lock had expired.`,
    );
    recorder.fact(
      'lock',
      `The lock of client 3 is ${exists.output === '(integer) 0' ? 'gone, because client 1 has deleted it' : 'still there'}.`,
    );
  },

  'redlock-clock': async (recorder) => {
    const servers = [await startRedis(recorder, 'A'), await startRedis(recorder, 'B'), await startRedis(recorder, 'C')];
    const [, B] = servers as [RedisServer, RedisServer, RedisServer];
    const lock = async (who: string, word: string, asked: readonly RedisServer[]): Promise<number> => {
      let granted = 0;
      for (const at of asked) {
        if ((await recorder.type(who, `redis-cli SET lock ${word} NX PX 30000`, { at })).output === 'OK') granted += 1;
      }
      return granted;
    };
    const first = await lock('client 1', 'client-1', servers.slice(0, 2));
    advanceRedisClock(recorder, B, 60);
    const second = await lock('client 2', 'client-2', servers);
    recorder.fact('client-1', `Client 1 has the lock on ${first} of 3 servers.`);
    recorder.fact('client-2', `After one clock has jumped, client 2 has the same lock on ${second} of 3 servers.`);
  },

  'failover-loses': async (recorder) => {
    const A = await startRedis(recorder, 'A');
    const link = await openProxyLink(recorder, 7000, A.port);
    const B = await startRedis(recorder, 'B', { follows: 7000 });
    await recorder.type('shop', 'redis-cli RPUSH paid 10', { at: A });
    await waitForOutput(recorder, B, 'LLEN paid', '(integer) 1');
    link.cut();
    recorder.event('network', 'the link between A and B is cut');
    await recorder.type('operator', 'redis-cli REPLICAOF NO ONE', { at: B });
    const old = await recorder.type('shop', 'redis-cli RPUSH paid 20', { at: A });
    const promoted = await recorder.type('shop 2', 'redis-cli RPUSH paid 30', { at: B });
    const both = old.output === '(integer) 2' && promoted.output === '(integer) 2';
    recorder.fact(
      'two-leaders',
      `After the failover, ${both ? 'both servers accept' : 'only one server accepts'} payments.`,
    );
    link.heal();
    recorder.event('network', 'the link works again');
    await recorder.run(`redis-cli REPLICAOF 127.0.0.1 ${B.port}`, { at: A });
    recorder.event('operator', 'makes A a follower of B');
    await waitForReplicaSync(recorder, A);
    const list = await recorder.type('shop', 'redis-cli LRANGE paid 0 -1', { at: A });
    recorder.fact(
      'lost',
      `The list ends as ${Array.from(list.output.matchAll(/"(\d+)"/g), ([, amount]) => amount).join(', ')}. ${list.output.includes('20') ? 'No payment is missing' : 'The payment of 20 is gone, although the old leader confirmed it'}.`,
    );
  },

  wait: async (recorder) => {
    const A = await startRedis(recorder, 'A');
    const link = await openProxyLink(recorder, 7000, A.port);
    const B = await startRedis(recorder, 'B', { follows: A.port });
    const C = await startRedis(recorder, 'C', { follows: 7000 });
    link.cut();
    recorder.event('network', 'the link between A and C is cut');
    const write = await recorder.type('client', `printf 'SET x 1\\nWAIT 1 2000\\n' | redis-cli`, { at: A });
    recorder.fact(
      'confirmed',
      `WAIT reports ${/\(integer\) (\d+)/.exec(write.output)?.[1]} follower that has the write.`,
    );
    await recorder.kill(A);
    await recorder.type('reader', 'redis-cli GET x', { at: B });
    await recorder.type('operator', 'redis-cli REPLICAOF NO ONE', { at: C });
    await recorder.run(`redis-cli REPLICAOF 127.0.0.1 ${C.port}`, { at: B });
    recorder.event('operator', 'makes B a follower of C');
    await waitForReplicaSync(recorder, B);
    const { output } = await recorder.type('reader', 'redis-cli GET x', { at: B });
    recorder.fact(
      'lost',
      `After the other follower was promoted, x is ${output === '"1"' ? 'still there' : 'gone from both servers'}.`,
    );
  },
};

async function waitForOutput(recorder: Recorder, at: RedisServer, command: string, output: string): Promise<void> {
  await waitFor(
    `${command} to return ${output}`,
    async () => (await recorder.run(`redis-cli ${command}`, { at })).output === output,
  );
}
