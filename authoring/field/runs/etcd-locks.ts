import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startEtcd } from '../etcd.ts';
import { waitFor, type Recorder, type RunScripts } from '../recorder.ts';

export const etcdLockRuns: RunScripts = {
  /** The work that is done under the lock does not look whether the lock is still held. */
  'lock-late-write': (recorder) => pausedHolder(recorder, ['etcdctl put result $1']),

  /** The same, but the store compares before it writes. */
  'lock-compare': (recorder) =>
    pausedHolder(recorder, ['etcdctl txn <<EOF', 'create("$ETCD_LOCK_KEY") > "0"', '', 'put result $1', '', '', 'EOF']),

  'lock-revision': async (recorder) => {
    const { anyMember } = await startEtcd(recorder);
    writeScript(recorder, [
      'echo "ETCD_LOCK_REV is $ETCD_LOCK_REV"',
      'etcdctl get $ETCD_LOCK_KEY -w fields | grep ModRevision',
      'sleep $1',
    ]);
    await recorder.type('client', 'cat job.sh');
    const first = recorder.typeAndFollow('client 1', lockAndRun('5'), anyMember);
    await waitFor('client 1 to have the lock', () => first.printed().includes('ModRevision'));
    const second = recorder.typeAndFollow('client 2', lockAndRun('0'), anyMember);
    await waitFor('client 2 to queue', async () => {
      const queue = await recorder.run('etcdctl get job/ --prefix --keys-only | grep -c job', { at: anyMember });
      return queue.output === '2';
    });
    await recorder.type('client 3', 'etcdctl put x 1', { at: anyMember });
    await second.exited;
    const numbersOf = (printed: string) => Array.from(printed.matchAll(/(?:is|:) (\d+)/g), ([, number]) => number);
    const [lockRevision, keyRevision] = numbersOf(first.printed());
    const [laterLockRevision, laterKeyRevision] = numbersOf(second.printed());
    const same = (one: string | undefined, other: string | undefined) => (one === other ? 'is' : 'is not');
    recorder.fact(
      'without-waiting',
      `For a client that gets the lock at once, ETCD_LOCK_REV ${same(lockRevision, keyRevision)} the revision of its lock’s key.`,
    );
    recorder.fact(
      'after-waiting',
      `For a client that had to wait, ETCD_LOCK_REV ${same(laterLockRevision, laterKeyRevision)} the revision of its lock’s key.`,
    );
  },
};

const lockAndRun = (argument: string): string => `etcdctl lock job --ttl=2 -- bash job.sh ${argument}`;

const writeScript = ({ folder }: Recorder, lines: readonly string[]): void =>
  writeFileSync(join(folder, 'job.sh'), `${lines.join('\n')}\n`);

/** Client 1 gets the lock, and is paused until its lease has ended and client 2 has finished the same job. */
async function pausedHolder(recorder: Recorder, write: readonly string[]): Promise<void> {
  const { anyMember } = await startEtcd(recorder);
  writeScript(recorder, ['echo "has the lock"', 'sleep 1', ...write]);
  await recorder.type('client', 'cat job.sh');
  const first = recorder.typeAndFollow('client 1', lockAndRun('one'), anyMember);
  await waitFor('client 1 to have the lock', () => first.printed().includes('has the lock'));
  recorder.pause('client 1', first);
  const pausedMs = recorder.atMs;
  const second = recorder.typeAndFollow('client 2', lockAndRun('two'), anyMember);
  await waitFor('client 2 to have the lock', () => second.printed().includes('has the lock'));
  recorder.time('lock', 'From the pause of client 1 until client 2 has the lock', recorder.atMs - pausedMs);
  await second.exited;
  const readResult = () => recorder.type('reader', 'etcdctl get result --print-value-only', { at: anyMember });
  await readResult();
  recorder.resume('client 1', first);
  await first.exited;
  const answer = first.printed().includes('FAILURE') ? 'refused' : 'accepted';
  recorder.fact('late-write', `The late write of client 1 is ${answer}, after client 2 has had the lock and finished.`);
  recorder.fact('result', `The result that stays is “${(await readResult()).output}”.`);
}
