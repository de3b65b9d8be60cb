/** A link between two servers that can be slow or cut. The one who connects uses the link's port. */
import { connect, createServer, type Socket } from 'node:net';
import type { Recorder } from './recorder.ts';

export interface ProxyLink {
  /** Ends all connections, and refuses new ones. */
  readonly cut: () => void;
  readonly heal: () => void;
  /** Lets the link drop all data silently, so that neither side notices that the other one has gone. */
  readonly hold: () => void;
  /** Delivers what was held back. */
  readonly release: () => void;
  /** Holds the answer back as soon as a request contains `text`, and cuts the link a moment later. */
  readonly loseAnswerTo: (text: string) => void;
}

export async function openProxyLink(recorder: Recorder, port: number, targetPort: number): Promise<ProxyLink> {
  const sockets = new Set<Socket>();
  let isCut = false;
  let isHeld = false;
  let losesAnswerTo: string | null = null;

  const hold = (): void => {
    isHeld = true;
    for (const socket of sockets) socket.pause();
  };
  const cut = (): void => {
    isCut = true;
    for (const socket of sockets) socket.destroy();
  };

  const server = createServer((caller) => {
    if (isCut) return void caller.destroy();
    const target = connect(targetPort, '127.0.0.1');
    const both = [caller, target];
    const close = (): void => both.forEach((socket) => sockets.delete(socket.destroy()));
    for (const socket of both) {
      sockets.add(socket.setNoDelay(true));
      socket.on('error', close).on('close', close);
    }
    caller.on('data', (data) => {
      target.write(data);
      if (losesAnswerTo === null || !data.includes(losesAnswerTo)) return;
      losesAnswerTo = null;
      hold();
      setTimeout(cut, 300);
    });
    target.on('data', (data) => caller.write(data));
    if (isHeld) both.forEach((socket) => socket.pause());
  });
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  recorder.atTheEnd(() => {
    server.close();
    cut();
  });

  return {
    cut,
    hold,
    heal: () => {
      isCut = false;
      isHeld = false;
    },
    release: () => {
      isHeld = false;
      for (const socket of sockets) socket.resume();
    },
    loseAnswerTo: (text) => (losesAnswerTo = text),
  };
}
