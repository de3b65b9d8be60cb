/** Proxies the links between an etcd cluster's members, so that we can cut them and read the Raft messages on them. */
import { connect, createServer, type Socket } from 'node:net';
import type { RecordedMessage } from '#content/figures/record.ts';
import { createRaftStreamReader, toRaftMessage } from './raft-traffic.ts';
import type { Recorder } from './recorder.ts';

/** A member listens on `peerPort`, but the other members connect to our proxy on `linkPort`. */
export interface EtcdPeer {
  /** The member's etcd ID, in hexadecimal. */
  readonly id: string;
  readonly peerPort: number;
  readonly linkPort: number;
}

interface Connection {
  /** The caller's member ID, which is unknown until it appears in a request's headers. */
  from: string | undefined;
  readonly to: string;
  readonly close: () => void;
}

export class PeerLinks {
  readonly #recorder: Recorder;
  readonly #connections = new Set<Connection>();
  /** The keys of the links that are cut, from `toLinkKey`. */
  readonly #cuts = new Set<string>();
  /** Every Raft message so far. `from` and `to` are member IDs rather than names. */
  readonly messages: RecordedMessage[] = [];

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
    recorder.addCleanUp(() => this.#closeConnections(() => true));
  }

  cut(a: EtcdPeer, b: EtcdPeer): void {
    this.#cuts.add(toLinkKey(a.id, b.id));
    this.#closeConnections((connection) => this.#isCut(connection));
  }

  heal(): void {
    this.#cuts.clear();
  }

  /** Starts the proxy through which the other members reach this one. */
  async listenFor(peer: EtcdPeer): Promise<void> {
    const server = createServer((caller) => this.#connect(caller.setNoDelay(true), peer));
    await new Promise<void>((resolve) => server.listen(peer.linkPort, '127.0.0.1', resolve));
    this.#recorder.addCleanUp(() => void server.close());
  }

  /** Forwards one incoming connection to the member, unless its link is cut, and collects the Raft messages on it. */
  #connect(caller: Socket, { id: to, peerPort }: EtcdPeer): void {
    const target = connect(peerPort, '127.0.0.1').setNoDelay(true);
    const connection: Connection = {
      from: undefined,
      to,
      close: () => {
        caller.destroy();
        target.destroy();
        this.#connections.delete(connection);
      },
    };
    this.#connections.add(connection);
    for (const socket of [caller, target]) socket.on('error', connection.close).on('close', connection.close);

    let streamReader: ReturnType<typeof createRaftStreamReader> = null;
    caller.on('data', (data) => {
      const request = data.toString('latin1');
      connection.from ??= /^x-server-from: *([0-9a-f]+)/im.exec(request)?.[1];
      if (this.#isCut(connection)) return connection.close();
      streamReader ??= createRaftStreamReader(request);
      target.write(data);
    });
    // The member that receives the messages opens the stream, so they arrive in the HTTP response.
    target.on('data', (data: Buffer) => {
      caller.write(data);
      for (const etcdMessage of streamReader?.take(data) ?? []) {
        const message = toRaftMessage(etcdMessage, {
          atMs: this.#recorder.elapsedMs,
          from: to,
          to: connection.from ?? '',
        });
        if (message) this.messages.push(message);
      }
    });
  }

  #isCut = ({ from, to }: Connection): boolean => from !== undefined && this.#cuts.has(toLinkKey(from, to));

  #closeConnections(shouldClose: (connection: Connection) => boolean): void {
    for (const connection of [...this.#connections].filter(shouldClose)) connection.close();
  }
}

const toLinkKey = (a: string, b: string): string => [a, b].toSorted().join(' ');
