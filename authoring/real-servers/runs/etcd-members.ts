/** Runs that add a member to etcd, or bring back one that has fallen behind, keyed by record ID. */
import { setTimeout as sleep } from 'node:timers/promises';
import { startEtcd, type EtcdCluster } from '../etcd.ts';
import { waitFor, type CommandResult, type RunScripts } from '../recorder.ts';

/** etcd only accepts a new member once the others have been connected for 5 seconds. */
const HEALTHY_DELAY_MS = 6000;
/** `etcdctl member add` also prints the settings for the new member, which would fill the transcript. */
const firstLineOnly = { shorten: (output: string) => output.split('\n')[0] as string };
const parseMemberId = ({ output }: CommandResult): string => /Member\s+(\w+)/.exec(output)?.[1] ?? '';

export const etcdMemberRuns: RunScripts = {
  'mistyped-member': async (recorder) => {
    const etcd = await startEtcd(recorder);
    const { A, C } = etcd;
    // Nothing listens at this URL.
    const unreachablePeerFlag = '--peer-urls=http://127.0.0.1:9999';
    const killCAndProbe = async (memberId: string) => {
      await recorder.kill(C);
      const write = await recorder.runAndRecord('client', 'etcdctl put x 1 --command-timeout=4s', { at: A });
      const removal = await recorder.runAndRecord(
        'operator',
        `etcdctl member remove ${memberId} --command-timeout=4s`,
        {
          at: A,
        },
      );
      return { write, removal };
    };
    const restartC = async () => {
      recorder.event('C', 'starts again');
      etcd.start(C);
      await etcd.waitUntilReady(C);
      await sleep(HEALTHY_DELAY_MS);
    };

    await sleep(HEALTHY_DELAY_MS);
    const addVoterResult = await recorder.runAndRecord('operator', `etcdctl member add D ${unreachablePeerFlag}`, {
      at: A,
      ...firstLineOnly,
    });
    const voterOutcome = await killCAndProbe(parseMemberId(addVoterResult));
    recorder.fact(
      'voter',
      `With a fourth member that nobody can reach, one crash ${describeWriteImpact(voterOutcome.write)}.`,
    );
    recorder.fact(
      'undo',
      `Then the new member ${voterOutcome.removal.ok ? 'can still be removed' : 'cannot be removed either'}.`,
    );
    await restartC();
    await recorder.runAndRecord('operator', `etcdctl member remove ${parseMemberId(addVoterResult)}`, { at: A });

    const addLearnerResult = await recorder.runAndRecord(
      'operator',
      `etcdctl member add D --learner ${unreachablePeerFlag}`,
      {
        at: A,
        ...firstLineOnly,
      },
    );
    const learnerOutcome = await killCAndProbe(parseMemberId(addLearnerResult));
    recorder.fact(
      'learner',
      `If the new member is a learner, the same crash ${describeWriteImpact(learnerOutcome.write)}.`,
    );
    recorder.fact('undo-learner', `The learner ${learnerOutcome.removal.ok ? 'can be removed' : 'cannot be removed'}.`);
  },

  'follower-far-behind': async (recorder) => {
    const etcd = await startEtcd(recorder, { flags: ['--snapshot-count=100'] });
    const { A, C } = etcd;
    await recorder.run(`ln -s ${A.id}.log A.log`);
    const restartAfterWrites = async (writeCount: number) => {
      await recorder.kill(C);
      recorder.event('client', `writes ${writeCount.toLocaleString('en')} times`);
      await writeInBatches(etcd, writeCount);
      recorder.event('C', 'starts again');
      etcd.start(C);
      await waitFor('the last write at C', async () => (await etcd.localValue(C, 'last')) === `${writeCount}`);
      const { output } = await recorder.runAndRecord('operator', "grep -m1 -o 'sending database snapshot' A.log");
      return output === '' ? 'only sends it the missing entries' : 'sends it a snapshot of the whole database';
    };
    recorder.fact('near', `After 1,000 writes, the leader ${await restartAfterWrites(1000)}.`);
    recorder.fact('far', `After 10,000 writes, the leader ${await restartAfterWrites(10_000)}.`);
  },
};

const describeWriteImpact = ({ ok }: CommandResult): string => (ok ? 'does not stop the writes' : 'stops all writes');

/**
 * Makes roughly `writeCount` writes, each of which becomes its own log entry. The final write sets the key `last` to
 * `writeCount`.
 */
async function writeInBatches(etcd: EtcdCluster, writeCount: number): Promise<void> {
  const batchSize = 50;
  for (let doneCount = 0; doneCount < writeCount - batchSize; doneCount += batchSize) {
    await Promise.all(Array.from({ length: batchSize }, () => etcd.put(etcd.A, 'x', `${doneCount}`)));
  }
  await waitFor('the last write', () => etcd.put(etcd.A, 'last', `${writeCount}`));
}
