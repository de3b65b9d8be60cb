/** Pastes the printed lists into a terminal, one after another, beside servers that must stay untouched. */
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startBystanders, type BystanderPorts } from './bystanders.ts';
import { expectedListOutputs } from './expected-outputs.ts';
import { readCodeBlocks, usesIsolatedShell, readRecordCommandLists, type CommandList } from './command-lists.ts';
import { createTempFolder, pasteIntoTerminal, TERMINAL_INTACT_MESSAGE, type Terminal } from './terminal.ts';

const usualPorts: BystanderPorts = { etcd: 2379, etcdPeers: 2380, redis: 6379, postgresql: 5432, others: [2181, 8080] };
const portsOfLists: BystanderPorts = {
  etcd: 27411,
  etcdPeers: 27421,
  redis: 27431,
  postgresql: 27441,
  others: [27451, 27461],
};

interface Conditions {
  readonly name: string;
  readonly ports: BystanderPorts;
  /** Programs that fail as soon as they are started. */
  readonly broken?: readonly string[];
  /** The last words of a list that must not go on. */
  readonly stop?: RegExp;
}

const allConditions: readonly Conditions[] = [
  { name: 'beside other servers', ports: usualPorts },
  { name: 'with its port taken', ports: portsOfLists, stop: /Stopped, because port \d+ is in use\.\n/ },
  {
    name: 'with a broken server',
    ports: usualPorts,
    broken: ['etcd', 'redis-server', 'initdb', 'java', 'python3'],
    stop: /Stopped, because the server did not start\.\n/,
  },
];

export const readRunnableCommandLists = (root: string): readonly CommandList[] =>
  [...readRecordCommandLists(root), ...readCodeBlocks(root)].filter(usesIsolatedShell);

/** Returns how many attempts went wrong. */
export async function runCommandLists(
  root: string,
  lists: readonly CommandList[],
  shell: Terminal['shell'],
): Promise<number> {
  if (lists.length === 0) return 0;
  let failed = 0;
  for (const { name, ports, broken = [], stop } of allConditions) {
    const bystanders = await startBystanders(ports);
    const folder = createTempFolder();
    for (const program of broken) writeFileSync(join(folder, program), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
    const shop = readCodeBlocks(root).find(({ id }) => id === 'the-small-shop');
    writeFileSync(join(folder, 'shop.py'), shop?.lines.join('\n') ?? '');
    const terminal = { shell, folder, environment: pointingAt(ports, folder) };
    for (const { id, lines } of lists) {
      const state = await bystanders.state();
      const traces = tracesIn(folder);
      const shown = await pasteIntoTerminal(lines, terminal);
      const errors = [
        (stop ?? expectedListOutputs[id])?.test(shown) !== true &&
          `it does not show ${stop ?? expectedListOutputs[id]}`,
        state !== (await bystanders.state()) && 'IT CHANGED A BYSTANDER',
        !shown.includes(TERMINAL_INTACT_MESSAGE) && 'it harmed the terminal',
        traces !== tracesIn(folder) && 'it left files behind',
      ].filter(Boolean);
      console.log(`${id.padEnd(28)} ${name}: ${errors.join(', and ') || 'as it should be'}`);
      if (errors.length > 0 || lists.length === 1) console.log(shown.replace(/^/gm, '    '));
      if (errors.length > 0) failed += 1;
    }
    await bystanders.stop();
    rmSync(folder, { recursive: true });
  }
  console.log(`\nLists pasted into ${shell}: ${lists.length}. Attempts that went wrong: ${failed || 'none'}.`);
  return failed;
}

/** The settings of somebody who works with the bystanders every day. */
const pointingAt = (ports: BystanderPorts, folder: string): Terminal['environment'] => ({
  PATH: `${folder}:${process.env['PATH']}`,
  HOME: folder,
  ETCDCTL_ENDPOINTS: `127.0.0.1:${ports.etcd}`,
  ETCD_DATA_DIR: join(folder, 'my-etcd'),
  PGHOSTADDR: '127.0.0.1',
  PGPORT: `${ports.postgresql}`,
  PGDATABASE: 'postgres',
  http_proxy: `http://127.0.0.1:${ports.others[0]}`,
});

const tracesIn = (folder: string): string =>
  [...readdirSync(folder), ...readdirSync('/tmp').filter((name) => name.startsWith('quorum.'))].join();
