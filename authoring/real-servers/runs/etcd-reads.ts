/** Runs that show how etcd serves reads and watches, and which messages each request costs, keyed by record ID. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { RecordedMessage } from '#content/figures/record.ts';
import { startEtcd } from '../etcd.ts';
import { waitFor, type RunScripts } from '../recorder.ts';

export const etcdReadRuns: RunScripts = {
  'no-quorum': async (recorder) => {
    const etcd = await startEtcd(recorder);
    const { A, B, C } = etcd;
    await recorder.runAndRecord('client', 'etcdctl put x old', { at: A });
    await waitFor('x at C', () => etcd.localValue(C, 'x'));
    await recorder.kill(A);
    await recorder.kill(B);

    const read = await recorder.runAndRecord('client', 'etcdctl get x --command-timeout=3s', { at: C });
    const serializableRead = await recorder.runAndRecord('client', 'etcdctl get x --consistency=s', { at: C });
    const write = await recorder.runAndRecord('client', 'etcdctl put x new --command-timeout=3s', { at: C });
    recorder.fact('read', `One member of three ${read.ok ? 'answers' : 'does not answer'} an ordinary read.`);
    recorder.fact(
      'serializable-read',
      `One member of three ${serializableRead.ok ? 'still answers' : 'does not even answer'} a serializable read.`,
    );
    recorder.fact('write', `One member of three ${write.ok ? 'accepts' : 'does not accept'} a write.`);

    recorder.event(A.name, 'is started again');
    etcd.start(A);
    await etcd.waitForLeader([A, C]);
    const laterRead = await recorder.runAndRecord('client', 'etcdctl get x --print-value-only', { at: A });
    recorder.fact('afterwards', `With two members up again, x is “${laterRead.output}”.`);
  },

  'cut-follower-reads': async (recorder) => {
    const etcd = await startEtcd(recorder);
    const { A, C } = etcd;
    await recorder.runAndRecord('client', 'etcdctl put x 1', { at: A });
    await waitFor('x at C', () => etcd.localValue(C, 'x'));
    // `etcdctl watch` fails once its member has no leader, whereas a plain watch through the HTTP API stays open.
    const strictWatcher = recorder.startAndRecord('watcher 1', 'etcdctl watch x', C);
    const filterCommand = `grep --line-buffered -oE '"created"|"value":"[^"]*"'`;
    const plainWatchCommand = `curl -sN $ETCDCTL_ENDPOINTS/v3/watch -d '${WATCH_X_REQUEST}' | ${filterCommand}`;
    const plainWatcher = recorder.startAndRecord('watcher 2', plainWatchCommand, C);
    await waitFor('the second watch', () => plainWatcher.getOutput().includes('created'));
    await sleep(500);

    etcd.cutOff(C);
    await recorder.runAndRecord('client', 'etcdctl put x 2', { at: A });
    const serializableRead = await recorder.runAndRecord('client', 'etcdctl get x --consistency=s --print-value-only', {
      at: C,
    });
    const read = await recorder.runAndRecord('client', 'etcdctl get x --command-timeout=2s', { at: C });
    await waitFor('the end of the first watch', () => strictWatcher.getOutput().includes('no leader'));
    recorder.fact(
      'serializable-read',
      `A serializable read at the cut-off member returns ${serializableRead.output}, after 2 was written.`,
    );
    recorder.fact('read', `An ordinary read at the cut-off member ${read.ok ? 'is answered' : 'gets no answer'}.`);
    recorder.fact('strict-watch', '`etcdctl watch` ends with an error, because the member knows of no leader.');
    const plainWatchOutcome = plainWatcher.getOutput().includes('"value"')
      ? 'hears of the change'
      : 'hears nothing, and is not told that it misses something';
    recorder.fact('plain-watch', `A plain watch at the cut-off member ${plainWatchOutcome}.`);

    const healedMs = recorder.elapsedMs;
    etcd.heal();
    await waitFor('the news', () => plainWatcher.getOutput().includes('"value"'));
    recorder.time(
      'news',
      'From the repair of the network until the plain watch has the news',
      recorder.elapsedMs - healedMs,
    );
  },

  'messages-of-a-write': async (recorder) => {
    const etcd = await startEtcd(recorder);
    const { A } = etcd;
    await etcd.put(A, 'x', '0');
    await sleep(1000);
    const logsBefore = await etcd.readLastLogEntries();
    // Ignore ordinary heartbeats, which are sent regardless of what the clients do.
    const listRelevantMessages = (sinceMs: number) =>
      etcd.messagesSince(sinceMs).filter((message) => !isHeartbeat(message) || message.isReadCheck);
    const firstCommandMs = recorder.elapsedMs;

    // Returns a summary such as "2 AppendEntries, 2 AppendEntriesReply", or '' if there were no messages.
    const runAndCountMessages = async (command: string): Promise<string> => {
      const startedMs = recorder.elapsedMs;
      await recorder.runAndRecord('client', command, { at: A });
      await sleep(300);
      const kinds = listRelevantMessages(startedMs).map(({ kind }) => kind);
      return [...new Set(kinds)]
        .map((kind) => `${kinds.filter((otherKind) => otherKind === kind).length} ${kind}`)
        .join(', ');
    };
    const writeMessages = await runAndCountMessages('etcdctl put x 1');
    const readMessages = await runAndCountMessages('etcdctl get x');
    const serializableReadMessages = await runAndCountMessages('etcdctl get x --consistency=s');
    recorder.fact('write', `One write costs these messages between three members: ${writeMessages}.`);
    recorder.fact('read', `One ordinary read costs these messages: ${readMessages}.`);
    recorder.fact(
      'serializable-read',
      `One serializable read costs ${serializableReadMessages || 'no message at all'}.`,
    );
    recorder.messages(listRelevantMessages(firstCommandMs), logsBefore);
  },
};

const isHeartbeat = (message: RecordedMessage) => message.kind === 'Heartbeat' || message.kind === 'HeartbeatReply';

/** etcd's HTTP API uses base64 for keys and values, in both directions. `eA==` is the key x. */
const WATCH_X_REQUEST = '{"create_request": {"key": "eA=="}}';
