/** Runs that show how Redis locks and replication can fail, keyed by record ID. */
import { openProxyLink } from '../proxy-link.ts';
import { waitFor, type Recorder, type RunScripts } from '../recorder.ts';
import { waitForReplicaSync, advanceRedisClock, startRedis, type RedisServer } from '../redis.ts';

export const redisRuns: RunScripts = {
  'lock-expires': async (recorder) => {
    const server = await startRedis(recorder, 'A');
    const runRedisCli = (who: string, command: string) =>
      recorder.runAndRecord(who, `redis-cli ${command}`, { at: server });
    await runRedisCli('client 1', 'SET lock client-1 NX PX 1000');
    recorder.event('client 1', 'is paused, for example by its garbage collector');
    const isFree = async () => (await recorder.run('redis-cli EXISTS lock', { at: server })).output === '(integer) 0';
    await waitFor('the end of the lock', isFree);
    await runRedisCli('client 2', 'SET lock client-2 NX PX 1000');
    await runRedisCli('client 2', 'SET result client-2');
    await runRedisCli('client 2', 'DEL lock');
    await runRedisCli('client 3', 'SET lock client-3 NX PX 30000');
    recorder.event('client 1', 'goes on where it stopped');
    await runRedisCli('client 1', 'SET result client-1');
    await runRedisCli('client 1', 'DEL lock');
    const result = await runRedisCli('reader', 'GET result');
    const existsResult = await runRedisCli('reader', 'EXISTS lock');
    recorder.fact(
      'result',
      `The result that stays is “${result.output.replaceAll('"', '')}”, although that client’s lock had expired.`,
    );
    recorder.fact(
      'lock',
      `The lock of client 3 is ${existsResult.output === '(integer) 0' ? 'gone, because client 1 has deleted it' : 'still there'}.`,
    );
  },

  'redlock-clock': async (recorder) => {
    const servers = [await startRedis(recorder, 'A'), await startRedis(recorder, 'B'), await startRedis(recorder, 'C')];
    const [, B] = servers as [RedisServer, RedisServer, RedisServer];
    // Tries to take the lock on each target, and returns how many of them granted it.
    const acquireLock = async (who: string, lockValue: string, targets: readonly RedisServer[]): Promise<number> => {
      let grantCount = 0;
      for (const server of targets) {
        if (
          (await recorder.runAndRecord(who, `redis-cli SET lock ${lockValue} NX PX 30000`, { at: server })).output ===
          'OK'
        ) {
          grantCount += 1;
        }
      }
      return grantCount;
    };
    const client1Grants = await acquireLock('client 1', 'client-1', servers.slice(0, 2));
    advanceRedisClock(recorder, B, 60);
    const client2Grants = await acquireLock('client 2', 'client-2', servers);
    recorder.fact('client-1', `Client 1 has the lock on ${client1Grants} of 3 servers.`);
    recorder.fact(
      'client-2',
      `After one clock has jumped, client 2 has the same lock on ${client2Grants} of 3 servers.`,
    );
  },

  'failover-loses': async (recorder) => {
    const A = await startRedis(recorder, 'A');
    const link = await openProxyLink(recorder, 7000, A.port);
    const B = await startRedis(recorder, 'B', { follows: 7000 });
    await recorder.runAndRecord('shop', 'redis-cli RPUSH paid 10', { at: A });
    await waitForOutput(recorder, B, 'LLEN paid', '(integer) 1');
    link.cut();
    recorder.event('network', 'the link between A and B is cut');
    await recorder.runAndRecord('operator', 'redis-cli REPLICAOF NO ONE', { at: B });
    const oldLeaderWrite = await recorder.runAndRecord('shop', 'redis-cli RPUSH paid 20', { at: A });
    const newLeaderWrite = await recorder.runAndRecord('shop 2', 'redis-cli RPUSH paid 30', { at: B });
    const didBothAccept = oldLeaderWrite.output === '(integer) 2' && newLeaderWrite.output === '(integer) 2';
    recorder.fact(
      'two-leaders',
      `After the failover, ${didBothAccept ? 'both servers accept' : 'only one server accepts'} payments.`,
    );
    link.heal();
    recorder.event('network', 'the link works again');
    await recorder.run(`redis-cli REPLICAOF 127.0.0.1 ${B.port}`, { at: A });
    recorder.event('operator', 'makes A a follower of B');
    await waitForReplicaSync(recorder, A);
    const payments = await recorder.runAndRecord('shop', 'redis-cli LRANGE paid 0 -1', { at: A });
    recorder.fact(
      'lost',
      `The list ends as ${Array.from(payments.output.matchAll(/"(\d+)"/g), ([, amount]) => amount).join(', ')}. ${payments.output.includes('20') ? 'No payment is missing' : 'The payment of 20 is gone, although the old leader confirmed it'}.`,
    );
  },

  wait: async (recorder) => {
    const A = await startRedis(recorder, 'A');
    const link = await openProxyLink(recorder, 7000, A.port);
    const B = await startRedis(recorder, 'B', { follows: A.port });
    const C = await startRedis(recorder, 'C', { follows: 7000 });
    link.cut();
    recorder.event('network', 'the link between A and C is cut');
    const write = await recorder.runAndRecord('client', `printf 'SET x 1\\nWAIT 1 2000\\n' | redis-cli`, { at: A });
    recorder.fact(
      'confirmed',
      `WAIT reports ${/\(integer\) (\d+)/.exec(write.output)?.[1]} follower that has the write.`,
    );
    await recorder.kill(A);
    await recorder.runAndRecord('reader', 'redis-cli GET x', { at: B });
    await recorder.runAndRecord('operator', 'redis-cli REPLICAOF NO ONE', { at: C });
    await recorder.run(`redis-cli REPLICAOF 127.0.0.1 ${C.port}`, { at: B });
    recorder.event('operator', 'makes B a follower of C');
    await waitForReplicaSync(recorder, B);
    const { output } = await recorder.runAndRecord('reader', 'redis-cli GET x', { at: B });
    recorder.fact(
      'lost',
      `After the other follower was promoted, x is ${output === '"1"' ? 'still there' : 'gone from both servers'}.`,
    );
  },
};

async function waitForOutput(
  recorder: Recorder,
  server: RedisServer,
  command: string,
  expectedOutput: string,
): Promise<void> {
  await waitFor(
    `${command} to return ${expectedOutput}`,
    async () => (await recorder.run(`redis-cli ${command}`, { at: server })).output === expectedOutput,
  );
}
