/**
 * Scripts, keyed by record ID, that record how etcd's leadership reacts to crashes, network partitions and slow disks.
 *
 * The recorder's `time`, `fact`, `event` and `messages` methods each add to the recording. `nameLeader('B', leader)`
 * swaps two members' names if necessary, so that the new leader is called B whichever follower wins.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { startEtcd } from '../etcd.ts';
import { waitFor, type Recorder, type RunningProcess, type RunScripts, type RealServer } from '../recorder.ts';

export const etcdElectionRuns: RunScripts = {
  election: async (recorder) => {
    const etcd = await startEtcd(recorder);
    const { A } = etcd;
    await recorder.runAndRecord('client', 'etcdctl put x 1', { at: A });
    await sleep(1000);
    const logsBefore = await etcd.readLastLogEntries();
    const killedAtMs = recorder.elapsedMs;
    await recorder.kill(A);
    const B = etcd.nameLeader('B', await etcd.waitForLeader([etcd.B, etcd.C]));
    await sleep(200);

    const survivorMessages = etcd.messagesSince(killedAtMs).filter(({ from, to }) => from !== 'A' && to !== 'A');
    const firstRequestVoteIndex = survivorMessages.findIndex(({ kind }) => kind === 'RequestVote');
    const messages = survivorMessages.slice(firstRequestVoteIndex).filter(({ kind }) => !kind.startsWith('Heartbeat'));
    const [voteRequest, vote, firstAppend] = messages;
    const isGranted = vote?.kind === 'Vote' && vote.voteGranted;
    const hasOneEntry = firstAppend?.kind === 'AppendEntries' && firstAppend.entryTerms.length === 1;
    recorder.time(
      'silence',
      'From the death of the leader until B asks for votes',
      (voteRequest?.atMs ?? 0) - killedAtMs,
    );
    recorder.fact('vote', `B asks C for its vote, and C ${isGranted ? 'grants it' : 'refuses'}.`);
    recorder.fact(
      'first-entry',
      `The new leader’s first message ${hasOneEntry ? 'carries one entry, which no client has asked for' : 'carries no entry'}.`,
    );
    recorder.messages(messages, logsBefore);
    const { ok } = await recorder.runAndRecord('client', 'etcdctl put x 2', { at: B });
    recorder.fact('goes-on', `With two of three members, writes ${ok ? 'succeed again' : 'still fail'}.`);
  },

  'cut-leader': async (recorder) => {
    const etcd = await startEtcd(recorder);
    const { A } = etcd;
    const followers = [etcd.B, etcd.C];
    await recorder.runAndRecord('client', 'etcdctl put x 1', { at: A });
    await sleep(300);
    const cutAtMs = recorder.elapsedMs;
    etcd.cutOff(A);
    const isolatedWrite = recorder.runAndRecord('client 1', 'etcdctl put x lonely --command-timeout=4s', { at: A });
    const isolatedRead = recorder.runAndRecord('client 2', 'etcdctl get x --command-timeout=4s', { at: A });
    const pendingSteppedDownAtMs = waitFor(
      'A to step down',
      async () => (await etcd.status(A)).leader === undefined,
    ).then(() => {
      recorder.event('A', 'no longer takes itself for the leader');
      return recorder.elapsedMs;
    });
    const B = etcd.nameLeader('B', await etcd.waitForLeader(followers));
    const electedAtMs = recorder.elapsedMs;
    recorder.event('B', 'is the new leader');
    const steppedDownAtMs = await pendingSteppedDownAtMs;
    recorder.time('new-leader', 'From the cut until B leads', electedAtMs - cutAtMs);
    recorder.time('old-leader', 'From the cut until A steps down', steppedDownAtMs - cutAtMs);
    recorder.time('two-leaders', 'Both believe that they lead', Math.max(0, steppedDownAtMs - electedAtMs));

    const write = await recorder.runAndRecord('client 3', 'etcdctl put x 2', { at: B });
    recorder.fact('write-at-new-leader', `The new leader ${write.ok ? 'confirms' : 'does not confirm'} a write.`);
    recorder.fact(
      'write-at-old-leader',
      `The old leader ${(await isolatedWrite).ok ? 'confirms' : 'never confirms'} the write that it was sent after the cut.`,
    );
    recorder.fact(
      'read-at-old-leader',
      `The old leader ${(await isolatedRead).ok ? 'answers' : 'does not answer'} an ordinary read.`,
    );
    const staleRead = await recorder.runAndRecord('client 2', 'etcdctl get x --consistency=s --print-value-only', {
      at: A,
    });
    recorder.fact(
      'serializable-read',
      `A serializable read at the old leader returns ${staleRead.output}, when the others already have 2.`,
    );
    etcd.heal();
    await waitFor('x at A', async () => (await etcd.localValue(A, 'x')) === '2');
    const finalRead = await recorder.runAndRecord('client 2', 'etcdctl get x --print-value-only', { at: A });
    recorder.fact(
      'afterwards',
      `When the network works again, the old leader has ${finalRead.output}, and the write “lonely” is gone.`,
    );
  },

  'returning-follower': (recorder) => playReturningFollower(recorder, []),
  'returning-follower-prevote': (recorder) => playReturningFollower(recorder, ['--pre-vote=true']),

  'half-cut': async (recorder) => {
    const etcd = await startEtcd(recorder);
    const { A, B, C } = etcd;
    const { term } = await etcd.status(A);
    await recorder.runAndRecord('client', 'etcdctl put x 1', { at: A });
    // Only the link between A and C is cut, so B can still reach both.
    etcd.cut(A, C);
    const writer = keepWriting(() => etcd.put(B, 'x', '2', 1000));
    await waitFor('three elections', () => etcd.newestTerm(C) >= term + 3);
    const { failureCount } = await writer.stop();
    const electionCount = etcd.newestTerm(C) - term;
    recorder.event('C', 'has called an election three times');
    const wereRequestsIgnored = /ignored MsgVote from \w+ [^"]*lease is not expired/.test(etcd.readLogFile(B));
    const { leader } = await etcd.status(B);
    recorder.fact(
      'elections',
      `C cannot hear the leader, and calls ${electionCount > 1 ? 'one election after another' : 'no election'}.`,
    );
    recorder.fact(
      'ignored',
      `B ${wereRequestsIgnored ? 'ignores C’s requests for a vote, because it still hears the leader' : 'answers C’s requests for a vote'}.`,
    );
    recorder.fact(
      'leader',
      `While C calls elections, ${leader === 'A' ? 'A goes on leading' : 'the leader changes'}, and ${failureCount === 0 ? 'no write fails' : 'writes fail'}.`,
    );

    const healedAtMs = recorder.elapsedMs;
    etcd.heal();
    await waitFor('a newer term', async () => (await etcd.status(B)).term > term);
    recorder.time('deposed', 'From the repair of the link until a new term begins', recorder.elapsedMs - healedAtMs);
    recorder.event('A', 'hears of C’s newer term, and steps down');
    recorder.fact('deposed', 'The leader only steps down when the link is repaired.');
  },

  'slow-disk': async (recorder) => {
    const etcd = await startEtcd(recorder);
    const { A } = etcd;
    const followers = [etcd.B, etcd.C];
    await recorder.runAndRecord('client', 'etcdctl put x 1', { at: A });
    const slowDisk = await slowDownDisk(recorder, A, 3);
    const startedAtMs = recorder.elapsedMs;
    const write = recorder.runAndRecord('client', 'etcdctl put x 2', { at: A });
    const B = etcd.nameLeader('B', await etcd.waitForLeader(followers));
    recorder.time('new-leader', 'From the write until another member leads', recorder.elapsedMs - startedAtMs);
    recorder.event('B', 'is the new leader');
    await write;
    slowDisk.signal('SIGTERM');
    const { ok } = await recorder.runAndRecord('client', 'etcdctl put x 3', { at: B });
    recorder.fact(
      'deposed',
      'A leader whose disk is slow is replaced, although it has not crashed and the network works.',
    );
    recorder.fact('goes-on', `The new leader ${ok ? 'accepts' : 'does not accept'} writes.`);
  },

  'slow-follower': async (recorder) => {
    // A long election timeout stops the slow disk from also costing the leader its role.
    const etcd = await startEtcd(recorder, { flags: ['--election-timeout=5000'] });
    const { A, B, C } = etcd;
    const writeAndDescribeWait = async (value: number) => {
      const startedAtMs = recorder.elapsedMs;
      await recorder.runAndRecord('client', `etcdctl put x ${value}`, { at: A });
      return recorder.elapsedMs - startedAtMs < 2000 ? 'does not wait' : 'has to wait';
    };
    const slowDisk = await slowDownDisk(recorder, C, 2);
    recorder.fact('hidden', `While A and B are up, a write ${await writeAndDescribeWait(1)} for the slow disk of C.`);
    await recorder.kill(B);
    recorder.fact('exposed', `Once B is down, a write ${await writeAndDescribeWait(2)} for it.`);
    slowDisk.signal('SIGTERM');
    await recorder.kill(C);
    await waitFor('A to step down', async () => (await etcd.status(A)).leader === undefined);
    const status = await recorder.runAndRecord('operator', 'etcdctl endpoint status', { at: A });
    const health = await recorder.runAndRecord('operator', 'etcdctl endpoint health --command-timeout=3s', { at: A });
    recorder.fact('status', `Without a majority, \`endpoint status\` ${status.ok ? 'still succeeds' : 'fails'}.`);
    recorder.fact('health', `Without a majority, \`endpoint health\` ${health.ok ? 'still succeeds' : 'fails'}.`);
  },
};

/**
 * Uses strace to delay each of the member's `fdatasync` calls. Stop the returned process to make the disk fast again.
 */
async function slowDownDisk(recorder: Recorder, member: RealServer, seconds: number): Promise<RunningProcess> {
  const straceCommand = `strace -qq -f -o /dev/null -e trace=fdatasync -e inject=fdatasync:delay_enter=${seconds * 1e6}`;
  const slowDisk = recorder.start([...straceCommand.split(' '), '-p', `${member.process.pid}`]);
  await sleep(1000);
  recorder.event(member.name, `now needs ${seconds} s to save anything on its disk`);
  return slowDisk;
}

/** A follower is cut off, calls elections in the meantime, and then rejoins the cluster. */
async function playReturningFollower(recorder: Recorder, flags: readonly string[]): Promise<void> {
  const etcd = await startEtcd(recorder, { flags });
  const { A, B, C } = etcd;
  const { term } = await etcd.status(A);
  await recorder.runAndRecord('client', 'etcdctl put x 1', { at: A });
  etcd.cutOff(C);
  await sleep(6000);
  await recorder.runAndRecord('client', 'etcdctl put x 2', { at: A });
  const hasRaisedTerm = etcd.newestTerm(C) > term;
  recorder.fact(
    'term',
    `While it is cut off, C ${hasRaisedTerm ? 'raises its term again and again' : 'keeps its term'}.`,
  );
  const writer = keepWriting(() => etcd.put(B, 'x', '3', 300));
  await sleep(300);
  etcd.heal();
  await sleep(4000);
  const { longestPauseMs } = await writer.stop();
  const finalStatus = await etcd.status(B);
  recorder.event(
    finalStatus.leader ?? 'nobody',
    finalStatus.term > term ? 'leads in a new term' : 'still leads in the same term',
  );
  recorder.fact(
    'leader',
    `When C is back, ${finalStatus.term > term ? 'the healthy leader is deposed' : 'the leader stays'}.`,
  );
  recorder.time('writes', 'The longest time without a successful write', longestPauseMs);
}

/**
 * Writes in a loop, as a busy client would. `stop` returns the failure count and the longest wait for a successful
 * write. A wait that's still going on when `stop` is called only counts if the write in progress succeeds.
 */
function keepWriting(write: () => Promise<boolean>) {
  const stopController = new AbortController();
  let failureCount = 0;
  let longestPauseMs = 0;
  const writeLoop = (async () => {
    let lastSuccessAtMs = performance.now();
    while (!stopController.signal.aborted) {
      if (await write()) {
        longestPauseMs = Math.max(longestPauseMs, performance.now() - lastSuccessAtMs);
        lastSuccessAtMs = performance.now();
      } else failureCount += 1;
      await sleep(5);
    }
  })();
  return {
    stop: async () => {
      stopController.abort();
      await writeLoop;
      return { failureCount, longestPauseMs };
    },
  };
}
