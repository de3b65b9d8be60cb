/** Runs that show how etcd handles retries, compaction, disk space and leases, keyed by record ID. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { startEtcd, type EtcdCluster } from '../etcd.ts';
import { waitFor, type Recorder, type RunScripts } from '../recorder.ts';

/** Ends a watch after a moment, as a learner would with Ctrl+C. */
const watchOptions = { timeoutMs: 1500 };

export const etcdStorageRuns: RunScripts = {
  silence: async (recorder) => {
    const etcd = await startEtcd(recorder);
    const { A } = etcd;
    await recorder.runAndRecord('client', 'etcdctl put x 1', { at: A });
    const write = await writeWithoutResponse(recorder, etcd, 'etcdctl put x 2');
    recorder.fact('answer', `The client ${write.ok ? 'is told that the write succeeded' : 'gets no answer in time'}.`);
    const readValueAndVersion = async () => {
      const { output } = await recorder.runAndRecord('client', 'etcdctl get x -w fields | grep -E "Version|Value"', {
        at: A,
      });
      return [/"Value" : "(\d+)"/.exec(output)?.[1], /"Version" : (\d+)/.exec(output)?.[1]];
    };
    const [value, writeCount] = await readValueAndVersion();
    recorder.fact('value', `The write ${value === '2' ? 'was kept, although the client had given up' : 'is gone'}.`);
    await recorder.runAndRecord('client', 'etcdctl put x 2', { at: A });
    const [, writeCountAfterRetry] = await readValueAndVersion();
    recorder.fact(
      'retry',
      `The key has been written ${writeCount} times, and ${writeCountAfterRetry} times after the client has tried again.`,
    );
  },

  'guarded-retry': async (recorder) => {
    const etcd = await startEtcd(recorder);
    const { A } = etcd;
    await recorder.runAndRecord('client', 'etcdctl put stock 10', { at: A });
    await recorder.runAndRecord('client', 'etcdctl get stock -w fields | grep ModRevision', { at: A });
    // The input for `etcdctl txn`: the conditions, the operations if they hold, and the operations if they don't.
    writeFileSync(
      join(recorder.folder, 'sell.txt'),
      'mod("stock") = "2"\ncreate("sales/8c42") = "0"\n\nput stock 9\nput sales/8c42 sold\n\nget sales/8c42\n\n',
    );
    await recorder.runAndRecord('client', 'cat sell.txt');
    const firstAttempt = await writeWithoutResponse(recorder, etcd, 'etcdctl txn < sell.txt');
    const retry = await recorder.runAndRecord('client', 'etcdctl txn < sell.txt', { at: A });
    recorder.fact('answer', `The first attempt ${firstAttempt.ok ? 'is answered' : 'gets no answer in time'}.`);
    recorder.fact(
      'retry',
      `The same transaction, sent again, ends with ${retry.output.split('\n')[0]}, and ${retry.output.includes('sold') ? 'finds' : 'does not find'} the mark of the first attempt.`,
    );
    const finalRead = await recorder.runAndRecord('client', 'etcdctl get stock -w fields | grep -E "Version|Value"', {
      at: A,
    });
    const version = /"Version" : (\d+)/.exec(finalRead.output)?.[1];
    recorder.fact('once', `The key has been written ${version} times: once at the beginning, and once for the sale.`);
  },

  compacted: async (recorder) => {
    const { A } = await startEtcd(recorder);
    const watch = (revision: number) =>
      recorder.runAndRecord('watcher', `etcdctl watch x --rev=${revision}`, { at: A, ...watchOptions });
    const describeWatchOutput = (output: string) =>
      output.includes('PUT') ? 'brings the change to 7' : 'brings nothing';
    await recorder.runAndRecord('writer', 'etcdctl put x 4', { at: A });
    await recorder.runAndRecord('writer', 'etcdctl put x 7', { at: A });
    await recorder.runAndRecord('operator', 'etcdctl compact 3', { at: A });
    const tooOldWatch = await watch(2);
    const isCancelled = tooOldWatch.output.includes('required revision has been compacted');
    recorder.fact(
      'too-old',
      `A watch from revision 2 ${isCancelled ? 'is cancelled, because that revision has been compacted' : 'goes on'}.`,
    );
    recorder.fact('next', `A watch from revision 4 ${describeWatchOutput((await watch(4)).output)}.`);
    recorder.fact(
      'latest',
      `A watch from revision 3, the one that compaction keeps, ${describeWatchOutput((await watch(3)).output)}.`,
    );
    const read = await recorder.runAndRecord('watcher', 'etcdctl get x --print-value-only', { at: A });
    recorder.fact('read', `A read returns the present value, ${read.output}.`);
    await recorder.runAndRecord('writer', 'etcdctl put y 1', { at: A });
    await recorder.runAndRecord('operator', 'etcdctl compact 4', { at: A });
    recorder.fact(
      'other-key',
      `If another key made the revision that is kept, a watch from there ${describeWatchOutput((await watch(4)).output)}.`,
    );
  },

  'file-size': async (recorder) => {
    const { A } = await startEtcd(recorder, { size: 1 });
    const thirtyWritesCommand =
      'for i in {1..30}; do head -c 300000 /dev/zero | tr "\\0" x | etcdctl put x; done > /dev/null';
    const readDbSize = async () => {
      const { output } = await recorder.runAndRecord('operator', 'etcdctl endpoint status -w fields | grep DBSize', {
        at: A,
      });
      return Number(/\d+/.exec(output)?.[0]);
    };
    await recorder.runAndRecord('writer', thirtyWritesCommand, { at: A, timeoutMs: 60_000 });
    const sizeAfterWrites = await readDbSize();
    await recorder.runAndRecord('operator', 'etcdctl compact 31 --physical', { at: A });
    await sleep(500);
    const sizeAfterCompaction = await readDbSize();
    await recorder.runAndRecord('writer', thirtyWritesCommand, { at: A, timeoutMs: 60_000 });
    const sizeAfterMoreWrites = await readDbSize();
    await recorder.runAndRecord('operator', 'etcdctl compact 61 --physical', { at: A });
    await recorder.runAndRecord('operator', 'etcdctl defrag', { at: A });
    const sizeAfterDefrag = await readDbSize();
    recorder.fact(
      'compaction',
      `Compaction ${sizeAfterCompaction < sizeAfterWrites ? 'shrinks the file' : 'does not shrink the file'}.`,
    );
    recorder.fact(
      'reuse',
      `Writing as much again ${sizeAfterMoreWrites < 1.5 * sizeAfterWrites ? 'reuses the space that compaction has freed' : 'makes the file grow'}.`,
    );
    recorder.fact(
      'defragmentation',
      `Defragmentation ${sizeAfterDefrag < sizeAfterWrites / 5 ? 'gives the space back to the disk' : 'changes little'}.`,
    );
  },

  'lease-outlives': async (recorder) => {
    const etcd = await startEtcd(recorder);
    const { A } = etcd;
    const followers = [etcd.B, etcd.C];
    const grantResult = await recorder.runAndRecord('owner', 'etcdctl lease grant 4', { at: A });
    const grantedMs = recorder.elapsedMs;
    const leaseId = /lease (\w+)/.exec(grantResult.output)?.[1] ?? '';
    await recorder.runAndRecord('owner', `etcdctl put job mine --lease=${leaseId}`, { at: A });
    // Kill the leader 3 seconds into the 4-second lease.
    await sleep(3000 - (recorder.elapsedMs - grantedMs));
    await recorder.kill(A);
    const B = etcd.nameLeader('B', await etcd.waitForLeader(followers));
    await waitFor('the end of the lease', async () => (await etcd.localValue(B, 'job')) === undefined);
    const lifetimeMs = recorder.elapsedMs - grantedMs;
    recorder.event('B', 'deletes the key');
    recorder.time('key', 'The key with a lease of 4 s was there for', lifetimeMs);
    recorder.fact(
      'outlived',
      `The key ${lifetimeMs > 5500 ? 'outlives its lease of 4 seconds, because the new leader starts every lease anew' : 'goes when 4 seconds are over'}.`,
    );
  },
};

/**
 * Runs a write that times out. The leader stores it, but the followers are paused, so they can't acknowledge it until
 * the client has given up.
 */
async function writeWithoutResponse(recorder: Recorder, { A, B, C }: EtcdCluster, command: string) {
  recorder.pause('B', B.process);
  recorder.pause('C', C.process);
  const result = await recorder.runAndRecord('client', command, { at: A, timeoutMs: 700 });
  recorder.resume('B', B.process);
  recorder.resume('C', C.process);
  await sleep(500);
  return result;
}
