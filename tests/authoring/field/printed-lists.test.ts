import { expect, test } from 'vitest';
import { expectedListOutputs } from '#authoring/field/lists/expected-outputs.ts';
import { readCodeBlocks, usesIsolatedShell, readRecordCommandLists } from '#authoring/field/lists/command-lists.ts';

const records = readRecordCommandLists('.');
const shellBlocks = readCodeBlocks('.').filter(({ language }) => language === 'shell');
const lists = [...records, ...shellBlocks].filter(usesIsolatedShell);
const recipes = shellBlocks.filter((block) => !usesIsolatedShell(block));

test('a record either brings its own servers or lets `npm run field` start them', () => {
  for (const { id, lines } of records.filter((list) => !usesIsolatedShell(list))) {
    expect(lines).toEqual([`npm run field ${id}`]);
  }
});

test('`npm run field` knows what each list has to print', () => {
  expect(lists.map(({ id }) => id).toSorted()).toEqual(Object.keys(expectedListOutputs).toSorted());
});

test.each(lists)('$id keeps to a folder, ports and servers of its own', ({ lines }) => {
  const text = lines.join('\n');
  const [preparation = '', experiment] = text.split('\n# The experiment begins here.\n');
  // In braces, a list that was cut short does not run at all, and no command can swallow the lines that follow it.
  expect(lines[1]).toMatch(/^\{ #/);
  expect(experiment).toMatch(/\n\} < \/dev\/null\nEND$/);
  expect(lines.filter((line) => line === 'END')).toHaveLength(1);
  expect(lines[2]).toBe('dir=$(mktemp -d /tmp/quorum.XXXXXX) && cd "$dir" || exit 1');
  expect(lines[3]).toMatch(/^trap '.*kill -9 \$\(jobs -p\); wait; rm -rf "\$dir"' EXIT$/);
  expect(preparation).toMatch(/^free 274\d\d.*(\bready \$|; start$|^start primary)/ms);

  const checked = /^free (.*)$/m.exec(preparation)?.[1]?.split(' ');
  for (const [, port] of text.matchAll(/(?:127\.0\.0\.1[: ]|-p |port[ =])(\d+)(?![\d$])/gi)) {
    expect(checked).toContain(port);
  }
  if (text.includes('etcdctl')) expect(preparation).toMatch(/^export ETCDCTL_ENDPOINTS=127\.0\.0\.1:27411/m);
  if (text.includes('psql')) expect(preparation).toMatch(/^export PGHOST=\$dir /m);
  expect(text).not.toMatch(/redis-cli (?!-p )|zkCli|localhost|\b(pkill|killall|sudo)\b/);
  expect(experiment).not.toMatch(/\b(etcd|redis-server|postgres) -|pg_ctl [^;\n]* start\b/);
});

test.each(lists)('$id can be pasted on macOS, and on a newer etcd', ({ lines }) => {
  // A tab completes a word, and `!` before a word recalls an earlier command.
  expect(lines.join('\n')).not.toMatch(/\t|!\S|(?<![-\w])timeout \d|grep -\w*P|ETCDCTL_API|etcdctl snapshot restore/);
});

/** Commands that only read. */
const harmless = [
  /^etcdctl (get|endpoint status) /,
  /^redis-cli cluster keyslot \S+$/,
  /^(journalctl|sudo ss|curl http\S+$|file=backup-|psql "[^"]*"$|aws dynamodb get-item)/,
];

test.each(recipes)('$id only reads, or waits until the reader names a target', ({ lines }) => {
  const commands = lines
    .filter((line) => line !== '' && !line.startsWith('#'))
    .join('\n')
    .replaceAll(/(\\|&&)\n/g, '')
    .split('\n');
  const unguarded = commands.filter((command) => !/"\$\{[A-Z]+:\?\}"/.test(command));
  expect(unguarded.filter((command) => !harmless.some((pattern) => pattern.test(command)))).toEqual([]);
  // By default, zsh knows no comments in a terminal. It would pass one on as arguments, or run what follows a `;`.
  expect(commands.filter((command) => command.includes(' #'))).toEqual([]);
  expect(lines.filter((line) => /^#.*([;`'"<>|&]|\$\()/.test(line))).toEqual([]);
});
