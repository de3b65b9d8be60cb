/** A TCP proxy that can delay or cut the traffic between two processes. The caller connects to the proxy's port. */
import { connect, createServer, type Socket } from 'node:net';
import type { Recorder } from './recorder.ts';

export interface ProxyLink {
  /** Closes all connections, and refuses new ones. */
  readonly cut: () => void;
  /** Lets new connections through again after `cut` or `dropResponseTo`. Use `release` to undo `hold`. */
  readonly heal: () => void;
  /** Silently stops forwarding data, so that neither side notices that the other is unreachable. */
  readonly hold: () => void;
  /** Resumes forwarding, and delivers the data that was held back. */
  readonly release: () => void;
  /** As soon as a request contains `text`, holds back the response, and cuts the link a moment later. */
  readonly dropResponseTo: (text: string) => void;
}

export async function openProxyLink(recorder: Recorder, port: number, targetPort: number): Promise<ProxyLink> {
  const sockets = new Set<Socket>();
  let isCut = false;
  let isHeld = false;
  let triggerText: string | null = null;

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
    const socketPair = [caller, target];
    const close = (): void => socketPair.forEach((socket) => sockets.delete(socket.destroy()));
    for (const socket of socketPair) {
      sockets.add(socket.setNoDelay(true));
      socket.on('error', close).on('close', close);
    }
    caller.on('data', (data) => {
      target.write(data);
      if (triggerText === null || !data.includes(triggerText)) return;
      triggerText = null;
      hold();
      setTimeout(cut, 300);
    });
    target.on('data', (data) => caller.write(data));
    if (isHeld) socketPair.forEach((socket) => socket.pause());
  });
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  recorder.addCleanUp(() => {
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
    dropResponseTo: (text) => (triggerText = text),
  };
}
