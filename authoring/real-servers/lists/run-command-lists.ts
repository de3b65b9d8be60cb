/**
 * Tests the printed command lists by pasting each into a terminal, next to bystander servers that must stay untouched.
 */
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startBystanders, type BystanderPorts } from './bystanders.ts';
import { expectedListOutputs } from './expected-outputs.ts';
import { readCodeBlocks, usesIsolatedShell, readRecordCommandLists, type CommandList } from './command-lists.ts';
import { createTempFolder, pasteIntoTerminal, TERMINAL_INTACT_MESSAGE, type Terminal } from './terminal.ts';

/** The products' standard ports, where a learner's own servers would be listening. */
const defaultPorts: BystanderPorts = {
  etcd: 2379,
  etcdPeers: 2380,
  redis: 6379,
  postgresql: 5432,
  others: [2181, 8080],
};
/** The ports that the lists' own servers use. */
const commandListPorts: BystanderPorts = {
  etcd: 27411,
  etcdPeers: 27421,
  redis: 27431,
  postgresql: 27441,
  others: [27451, 27461],
};

interface Scenario {
  readonly name: string;
  /** The ports that the bystanders listen on. */
  readonly ports: BystanderPorts;
  /** Programs that are replaced with a script that fails immediately. */
  readonly brokenPrograms?: readonly string[];
  /** The message that every list must stop with in this scenario, instead of printing its usual output. */
  readonly expectedStopMessage?: RegExp;
}

const scenarios: readonly Scenario[] = [
  { name: 'beside other servers', ports: defaultPorts },
  {
    name: 'with its port taken',
    ports: commandListPorts,
    expectedStopMessage: /Stopped, because port \d+ is in use\.\n/,
  },
  {
    name: 'with a broken server',
    ports: defaultPorts,
    brokenPrograms: ['etcd', 'redis-server', 'initdb', 'java', 'python3'],
    expectedStopMessage: /Stopped, because the server did not start\.\n/,
  },
];

/** Returns the lists that start their own servers. The others aren't tested here. */
export const readRunnableCommandLists = (root: string): readonly CommandList[] =>
  [...readRecordCommandLists(root), ...readCodeBlocks(root)].filter(usesIsolatedShell);

/** Runs every list in every scenario, and returns the number of failures. */
export async function runCommandLists(
  root: string,
  lists: readonly CommandList[],
  shell: Terminal['shell'],
): Promise<number> {
  if (lists.length === 0) return 0;
  let failureCount = 0;
  for (const { name, ports, brokenPrograms = [], expectedStopMessage } of scenarios) {
    const bystanders = await startBystanders(ports);
    const folder = createTempFolder();
    for (const program of brokenPrograms) writeFileSync(join(folder, program), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
    // Some lists expect the learner to have saved the lesson's small server as shop.py.
    const shopBlock = readCodeBlocks(root).find(({ id }) => id === 'the-small-shop');
    writeFileSync(join(folder, 'shop.py'), shopBlock?.lines.join('\n') ?? '');
    const terminal = { shell, folder, environment: buildLearnerEnvironment(ports, folder) };
    for (const { id, lines } of lists) {
      const stateBefore = await bystanders.takeSnapshot();
      const filesBefore = listLeftoverFiles(folder);
      const output = await pasteIntoTerminal(lines, terminal);
      const errors = [
        (expectedStopMessage ?? expectedListOutputs[id])?.test(output) !== true &&
          `it does not show ${expectedStopMessage ?? expectedListOutputs[id]}`,
        stateBefore !== (await bystanders.takeSnapshot()) && 'IT CHANGED A BYSTANDER',
        !output.includes(TERMINAL_INTACT_MESSAGE) && 'it harmed the terminal',
        filesBefore !== listLeftoverFiles(folder) && 'it left files behind',
      ].filter(Boolean);
      console.log(`${id.padEnd(28)} ${name}: ${errors.join(', and ') || 'as it should be'}`);
      if (errors.length > 0 || lists.length === 1) console.log(output.replace(/^/gm, '    '));
      if (errors.length > 0) failureCount += 1;
    }
    await bystanders.stop();
    rmSync(folder, { recursive: true });
  }
  console.log(`\nLists pasted into ${shell}: ${lists.length}. Attempts that went wrong: ${failureCount || 'none'}.`);
  return failureCount;
}

/**
 * Returns the environment of a learner whose tools point at the bystanders, so that a careless list would reach them.
 */
const buildLearnerEnvironment = (ports: BystanderPorts, folder: string): Terminal['environment'] => ({
  PATH: `${folder}:${process.env['PATH']}`,
  HOME: folder,
  ETCDCTL_ENDPOINTS: `127.0.0.1:${ports.etcd}`,
  ETCD_DATA_DIR: join(folder, 'my-etcd'),
  PGHOSTADDR: '127.0.0.1',
  PGPORT: `${ports.postgresql}`,
  PGDATABASE: 'postgres',
  http_proxy: `http://127.0.0.1:${ports.others[0]}`,
});

/** Lists the files in the terminal's folder and the lists' working folders in /tmp, as text for comparison. */
const listLeftoverFiles = (folder: string): string =>
  [...readdirSync(folder), ...readdirSync('/tmp').filter((name) => name.startsWith('quorum.'))].join();
