/**
 * Finds the commands in one line of a list that could reach a learner's own server or files if the line were copied
 * alone. A target only counts if it's written out, because the learner's shell has its own variables, folder and jobs.
 */
export function findUnnamedTargets(line: string): readonly string[] {
  return targetRules.flatMap(([command, target]) =>
    [...line.matchAll(command)]
      .filter(({ 0: text, index }) => !target.test(line.slice(index + text.length)))
      .map(({ index }) => line.slice(index)),
  );
}

/** Each rule has a command, and what must come straight after it. */
const targetRules: readonly (readonly [command: RegExp, target: RegExp])[] = [
  [/\betcdctl\b/g, /^ --endpoints=127\.0\.0\.1:274\d\d(,127\.0\.0\.1:274\d\d)* /],
  [/\betcd(?= )/g, /^ --name \S+ --data-dir \/tmp\/quorum\.scratch\//],
  [/\b(psql|pg_basebackup)\b/g, /^ -h \/tmp\/quorum\.scratch -p 274\d\d /],
  [/\b(pg_ctl|initdb|pg_basebackup)(?= )/g, /^[^;&|]* -D \/tmp\/quorum\.scratch\//],
  [/\bredis-cli\b/g, /^ -p 274\d\d\b/],
  [/\bredis-server\b/g, /^ --dir \/tmp\/quorum\.scratch /],
  [/\bZooKeeperMain\b/g, /^ -server 127\.0\.0\.1:274\d\d\b/],
  [/\bZooKeeperServerMain\b/g, /^ \/tmp\/quorum\.scratch\//],
  [/\bcurl(?= )/g, /^[^;&|]* 127\.0\.0\.1:274\d\d\//],
  // Signal 0 only checks that a process exists. `$!` is safe once the same line has started a job.
  [/\bkill(?= )(?! -0 )(?<!&.*)/g, /^ -\w+ \$\(cat \/tmp\/quorum\.scratch\/\S+\.pid\)/],
  [/\bkill(?= )(?! -0 )(?<=&.*)/g, /^ (\$!|-\w+ \$\(cat \/tmp\/quorum\.scratch\/\S+\.pid\))/],
  [/\b(rm -rf|mkfifo|touch|cp \S+|find|snapshot restore)(?= )/g, /^ \/tmp\/quorum\.scratch\b/],
  // This is a redirection, unless a quoted number follows, as in an etcd transaction's comparison.
  [/ \d?>>?(?!>| "\d)/g, /^(&1| \/dev\/null| \/tmp\/quorum\.scratch\/)/],
  // A command that's stored in a variable could be anything.
  [/(^|[;|&] )\$(?=\w)/g, /^$/],
];
