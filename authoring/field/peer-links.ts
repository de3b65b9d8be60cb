/** The links between the members of an etcd cluster. They can be cut, and we can read the Raft messages on them. */
import { connect, createServer, type Socket } from 'node:net';
import type { RecordedMessage } from '#content/figures/record.ts';
import { createRaftStreamReader, toRaftMessage } from './raft-traffic.ts';
import type { Recorder } from './recorder.ts';

/** A member listens at `peerPort`. The others dial `linkPort` instead, where we stand between them. */
export interface EtcdPeer {
  /** The number that etcd gives to the member, in hexadecimal. */
  readonly id: string;
  readonly peerPort: number;
  readonly linkPort: number;
}

interface Connection {
  /** Unknown until the caller has named itself in the headers of a request. */
  from: string | undefined;
  readonly to: string;
  readonly close: () => void;
}

export class PeerLinks {
  readonly #recorder: Recorder;
  readonly #connections = new Set<Connection>();
  readonly #cuts = new Set<string>();
  /** Every Raft message so far, with the ids of its sender and receiver. */
  readonly messages: RecordedMessage[] = [];

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
    recorder.atTheEnd(() => this.#closeConnections(() => true));
  }

  cut(one: EtcdPeer, other: EtcdPeer): void {
    this.#cuts.add(linkName(one.id, other.id));
    this.#closeConnections((connection) => this.#isCut(connection));
  }

  heal(): void {
    this.#cuts.clear();
  }

  async listenFor(peer: EtcdPeer): Promise<void> {
    const server = createServer((caller) => this.#connect(caller.setNoDelay(true), peer));
    await new Promise<void>((resolve) => server.listen(peer.linkPort, '127.0.0.1', resolve));
    this.#recorder.atTheEnd(() => void server.close());
  }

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

    let stream: ReturnType<typeof createRaftStreamReader> = null;
    caller.on('data', (data) => {
      const request = data.toString('latin1');
      connection.from ??= /^x-server-from: *([0-9a-f]+)/im.exec(request)?.[1];
      if (this.#isCut(connection)) return connection.close();
      stream ??= createRaftStreamReader(request);
      target.write(data);
    });
    // The receiver of the messages opens the stream, so they come back in the response.
    target.on('data', (data) => {
      caller.write(data);
      for (const found of stream?.take(data) ?? []) {
        const message = toRaftMessage(found, { atMs: this.#recorder.atMs, from: to, to: connection.from ?? '' });
        if (message) this.messages.push(message);
      }
    });
  }

  #isCut = ({ from, to }: Connection): boolean => from !== undefined && this.#cuts.has(linkName(from, to));

  #closeConnections(which: (connection: Connection) => boolean): void {
    for (const connection of [...this.#connections].filter(which)) connection.close();
  }
}

const linkName = (one: string, other: string): string => [one, other].toSorted().join(' ');
