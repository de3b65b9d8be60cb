/** Runs that show what `etcdctl lock` does and doesn't guarantee, keyed by record ID. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startEtcd } from '../etcd.ts';
import { waitFor, type Recorder, type RunScripts } from '../recorder.ts';

export const etcdLockRuns: RunScripts = {
  /** The job writes without checking that it still holds the lock. */
  'lock-late-write': (recorder) => playPausedLockHolder(recorder, ['etcdctl put result $1']),

  /** The same job, but the write is in a transaction that first checks that the lock's key still exists. */
  'lock-compare': (recorder) =>
    playPausedLockHolder(recorder, [
      'etcdctl txn <<EOF',
      'create("$ETCD_LOCK_KEY") > "0"',
      '',
      'put result $1',
      '',
      '',
      'EOF',
    ]),

  'lock-revision': async (recorder) => {
    const { anyMember } = await startEtcd(recorder);
    writeJobScript(recorder, [
      'echo "ETCD_LOCK_REV is $ETCD_LOCK_REV"',
      'etcdctl get $ETCD_LOCK_KEY -w fields | grep ModRevision',
      'sleep $1',
    ]);
    await recorder.runAndRecord('client', 'cat job.sh');
    const client1 = recorder.startAndRecord('client 1', buildLockCommand('5'), anyMember);
    await waitFor('client 1 to have the lock', () => client1.getOutput().includes('ModRevision'));
    const client2 = recorder.startAndRecord('client 2', buildLockCommand('0'), anyMember);
    await waitFor('client 2 to queue', async () => {
      const queue = await recorder.run('etcdctl get job/ --prefix --keys-only | grep -c job', { at: anyMember });
      return queue.output === '2';
    });
    await recorder.runAndRecord('client 3', 'etcdctl put x 1', { at: anyMember });
    await client2.exited;
    // Matches the numbers in `ETCD_LOCK_REV is 5` and `"ModRevision" : 5`.
    const parseRevisions = (output: string) => Array.from(output.matchAll(/(?:is|:) (\d+)/g), ([, number]) => number);
    const [lockRevision, keyRevision] = parseRevisions(client1.getOutput());
    const [laterLockRevision, laterKeyRevision] = parseRevisions(client2.getOutput());
    const describeEquality = (a: string | undefined, b: string | undefined) => (a === b ? 'is' : 'is not');
    recorder.fact(
      'without-waiting',
      `For a client that gets the lock at once, ETCD_LOCK_REV ${describeEquality(lockRevision, keyRevision)} the revision of its lock’s key.`,
    );
    recorder.fact(
      'after-waiting',
      `For a client that had to wait, ETCD_LOCK_REV ${describeEquality(laterLockRevision, laterKeyRevision)} the revision of its lock’s key.`,
    );
  },
};

const buildLockCommand = (argument: string): string => `etcdctl lock job --ttl=2 -- bash job.sh ${argument}`;

const writeJobScript = ({ folder }: Recorder, lines: readonly string[]): void =>
  writeFileSync(join(folder, 'job.sh'), `${lines.join('\n')}\n`);

/**
 * Client 1 gets the lock, and is paused until its lease has expired and client 2 has finished the same job.
 * `writeLines` is the part of the job's script that writes the result.
 */
async function playPausedLockHolder(recorder: Recorder, writeLines: readonly string[]): Promise<void> {
  const { anyMember } = await startEtcd(recorder);
  writeJobScript(recorder, ['echo "has the lock"', 'sleep 1', ...writeLines]);
  await recorder.runAndRecord('client', 'cat job.sh');
  const client1 = recorder.startAndRecord('client 1', buildLockCommand('one'), anyMember);
  await waitFor('client 1 to have the lock', () => client1.getOutput().includes('has the lock'));
  recorder.pause('client 1', client1);
  const pausedMs = recorder.elapsedMs;
  const client2 = recorder.startAndRecord('client 2', buildLockCommand('two'), anyMember);
  await waitFor('client 2 to have the lock', () => client2.getOutput().includes('has the lock'));
  recorder.time('lock', 'From the pause of client 1 until client 2 has the lock', recorder.elapsedMs - pausedMs);
  await client2.exited;
  const readResult = () => recorder.runAndRecord('reader', 'etcdctl get result --print-value-only', { at: anyMember });
  await readResult();
  recorder.resume('client 1', client1);
  await client1.exited;
  const lateWriteOutcome = client1.getOutput().includes('FAILURE') ? 'refused' : 'accepted';
  recorder.fact(
    'late-write',
    `The late write of client 1 is ${lateWriteOutcome}, after client 2 has had the lock and finished.`,
  );
  recorder.fact('result', `The result that stays is “${(await readResult()).output}”.`);
}
