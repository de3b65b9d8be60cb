import { setTimeout as sleep } from 'node:timers/promises';
import { startEtcd, type EtcdCluster } from '../etcd.ts';
import { waitFor, type CommandResult, type RunScripts } from '../recorder.ts';

/** etcd only accepts a new member once the others have been connected for 5 seconds. */
const untilHealthy = 6000;
/** `etcdctl member add` also prints the settings for the new member, which would fill the transcript. */
const firstLine = { shorten: (output: string) => output.split('\n')[0] as string };
const idIn = ({ output }: CommandResult): string => /Member\s+(\w+)/.exec(output)?.[1] ?? '';

export const etcdMemberRuns: RunScripts = {
  'mistyped-member': async (recorder) => {
    const etcd = await startEtcd(recorder);
    const { A, C } = etcd;
    // Nobody listens at this address.
    const address = '--peer-urls=http://127.0.0.1:9999';
    const withoutC = async (member: string) => {
      await recorder.kill(C);
      const write = await recorder.type('client', 'etcdctl put x 1 --command-timeout=4s', { at: A });
      const removal = await recorder.type('operator', `etcdctl member remove ${member} --command-timeout=4s`, {
        at: A,
      });
      return { write, removal };
    };
    const restartC = async () => {
      recorder.event('C', 'starts again');
      etcd.start(C);
      await etcd.isReady(C);
      await sleep(untilHealthy);
    };

    await sleep(untilHealthy);
    const voter = await recorder.type('operator', `etcdctl member add D ${address}`, { at: A, ...firstLine });
    const asVoter = await withoutC(idIn(voter));
    recorder.fact('voter', `With a fourth member that nobody can reach, one crash ${stops(asVoter.write)}.`);
    recorder.fact(
      'undo',
      `Then the new member ${asVoter.removal.ok ? 'can still be removed' : 'cannot be removed either'}.`,
    );
    await restartC();
    await recorder.type('operator', `etcdctl member remove ${idIn(voter)}`, { at: A });

    const learner = await recorder.type('operator', `etcdctl member add D --learner ${address}`, {
      at: A,
      ...firstLine,
    });
    const asLearner = await withoutC(idIn(learner));
    recorder.fact('learner', `If the new member is a learner, the same crash ${stops(asLearner.write)}.`);
    recorder.fact('undo-learner', `The learner ${asLearner.removal.ok ? 'can be removed' : 'cannot be removed'}.`);
  },

  'follower-far-behind': async (recorder) => {
    const etcd = await startEtcd(recorder, { flags: ['--snapshot-count=100'] });
    const { A, C } = etcd;
    await recorder.run(`ln -s ${A.id}.log A.log`);
    const returnsAfter = async (writes: number) => {
      await recorder.kill(C);
      recorder.event('client', `writes ${writes.toLocaleString('en')} times`);
      await writeOften(etcd, writes);
      recorder.event('C', 'starts again');
      etcd.start(C);
      await waitFor('the last write at C', async () => (await etcd.localValue(C, 'last')) === `${writes}`);
      const { output } = await recorder.type('operator', "grep -m1 -o 'sending database snapshot' A.log");
      return output === '' ? 'only sends it the missing entries' : 'sends it a snapshot of the whole database';
    };
    recorder.fact('near', `After 1,000 writes, the leader ${await returnsAfter(1000)}.`);
    recorder.fact('far', `After 10,000 writes, the leader ${await returnsAfter(10_000)}.`);
  },
};

const stops = ({ ok }: CommandResult): string => (ok ? 'does not stop the writes' : 'stops all writes');

/** Each write becomes an entry of its own in the log. The last one has the number of writes as its value. */
async function writeOften(etcd: EtcdCluster, writes: number): Promise<void> {
  const atOnce = 50;
  for (let done = 0; done < writes - atOnce; done += atOnce) {
    await Promise.all(Array.from({ length: atOnce }, () => etcd.put(etcd.A, 'x', `${done}`)));
  }
  await waitFor('the last write', () => etcd.put(etcd.A, 'last', `${writes}`));
}
