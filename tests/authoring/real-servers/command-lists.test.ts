/** Checks that the shell commands printed in the course are safe and portable for a learner to paste. */
import { expect, test } from 'vitest';
import { expectedListOutputs } from '#authoring/real-servers/lists/expected-outputs.ts';
import {
  readCodeBlocks,
  usesIsolatedShell,
  readRecordCommandLists,
} from '#authoring/real-servers/lists/command-lists.ts';
import { findUnnamedTargets } from './unnamed-targets.ts';

const recordLists = readRecordCommandLists('.');
const shellBlocks = readCodeBlocks('.').filter(({ language }) => language === 'shell');
const isolatedLists = [...recordLists, ...shellBlocks].filter(usesIsolatedShell);
/** Commands that run in the learner's own shell, and so may reach their real servers. */
const nonIsolatedBlocks = shellBlocks.filter((block) => !usesIsolatedShell(block));

test('a record’s commands either start their own servers or use `npm run field`', () => {
  for (const { id, lines } of recordLists.filter((list) => !usesIsolatedShell(list))) {
    expect(lines).toEqual([`npm run field ${id}`]);
  }
});

test('`npm run field` has an expected output for each command list', () => {
  expect(isolatedLists.map(({ id }) => id).toSorted()).toEqual(Object.keys(expectedListOutputs).toSorted());
});

test.each(isolatedLists)('$id only uses its own folder, ports and servers', ({ lines }) => {
  const text = lines.join('\n');
  const [setup = '', experiment] = text.split('\n# The experiment begins here.\n');
  // The braces stop a truncated paste from running at all. Redirecting stdin stops a command from consuming the lines
  // after it. The trap shares a line with the opening brace, so that it can't be set in the learner's own shell.
  expect(lines[2]).toMatch(/^\{ mkdir -m 700 \/tmp\/quorum\.scratch && cd \/tmp\/quorum\.scratch \|\| /);
  expect(lines[2]).toMatch(/; trap '.*kill -9 \$\(jobs -p\); wait; rm -rf \/tmp\/quorum\.scratch' EXIT$/);
  expect(experiment).toMatch(/\n\} < \/dev\/null\nEND$/);
  expect(lines.filter((line) => line === 'END')).toHaveLength(1);
  // `free` lists the ports to check before starting, and every port that the commands mention must be among them.
  expect(setup).toMatch(/^free 274\d\d.*(\bready \$|; start$|^start primary)/ms);

  const checkedPorts = /^free (.*)$/m.exec(setup)?.[1]?.split(' ');
  for (const [, port] of text.matchAll(/(?:127\.0\.0\.1[: ]|-p |port[ =])(\d+)(?![\d$])/gi)) {
    expect(checkedPorts).toContain(port);
  }
  expect(text).not.toMatch(/zkCli|localhost|\b(pkill|killall|sudo)\b/);
  expect(experiment).not.toMatch(/\b(etcd|redis-server|postgres) -|pg_ctl [^;\n]* start\b/);
});

test.each(isolatedLists)('every line of $id names its throwaway server, in case it’s copied alone', ({ lines }) => {
  // A line that opens a brace doesn't run until the brace is closed.
  expect(lines.filter((line) => !line.startsWith('{ ')).flatMap(findUnnamedTargets)).toEqual([]);
});

test.each([
  'etcdctl compact 3',
  'ETCDCTL_ENDPOINTS=$mine etcdctl defrag',
  'etcdctl --endpoints=127.0.0.1:2379 defrag',
  'etcdctl --endpoints=127.0.0.1:27411 lock job -- etcdctl put x 1',
  'psql -h $dir -p 27441 -c "table paid"',
  'pg_ctl -D standby promote',
  'redis-cli -p $port DEL lock',
  'echo quit | $zk',
  'sleep 3; kill -9 ${pid[1]}',
  'kill $!',
  'echo tickTime=2000 > zoo.cfg',
  'rm -rf "$dir"',
])('“%s” doesn’t name a throwaway server', (line) => {
  expect(findUnnamedTargets(line)).not.toEqual([]);
});

test.each(isolatedLists)('$id can be pasted on macOS and works with newer versions of etcd', ({ lines }) => {
  // In a terminal, a tab triggers completion and `!` before a word triggers history expansion.
  expect(lines.join('\n')).not.toMatch(/\t|!\S|(?<![-\w])timeout \d|grep -\w*P|ETCDCTL_API|etcdctl snapshot restore/);
});

const readOnlyCommandPatterns = [
  /^etcdctl (get|endpoint status) /,
  /^redis-cli cluster keyslot \S+$/,
  /^(journalctl|sudo ss|curl http\S+$|file=backup-|psql "[^"]*"$|aws dynamodb get-item)/,
];

test.each(nonIsolatedBlocks)('$id is read-only, or won’t run until the learner sets a target', ({ lines }) => {
  // Drop blank lines and comments, and join each continued line to the next.
  const commands = lines
    .filter((line) => line !== '' && !line.startsWith('#'))
    .join('\n')
    .replaceAll(/(\\|&&)\n/g, '')
    .split('\n');
  // `"${NAME:?}"` aborts a command unless the variable is set.
  const unguardedCommands = commands.filter((command) => !/"\$\{[A-Z]+:\?\}"/.test(command));
  expect(
    unguardedCommands.filter((command) => !readOnlyCommandPatterns.some((pattern) => pattern.test(command))),
  ).toEqual([]);
  // By default, interactive zsh doesn't support comments. It would pass the words as arguments, or run whatever follows
  // a `;`.
  expect(commands.filter((command) => command.includes(' #'))).toEqual([]);
  expect(lines.filter((line) => /^#.*([;`'"<>|&]|\$\()/.test(line))).toEqual([]);
});
