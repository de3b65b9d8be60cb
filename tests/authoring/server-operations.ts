/** Recognises what changes the configuration, the members or the stored data of a running server. */

/** What each tool may be told to do, without its options. All else counts as a change, so a new command is caught too. */
const readsOfTool: Readonly<Record<string, RegExp>> = {
  // `lock` is how a script takes a lock, and so it is application code.
  etcdctl: /^(get|watch|endpoint|member list|alarm list|lease timetolive|snapshot save|lock$)/,
  etcdutl: /^snapshot status/,
  kubectl: /^(get|describe|logs|rollout status)/,
  nodetool: /^(status|info|netstats)/,
  patronictl: /^(list|show-config|history)/,
  pg_ctl: /^status/,
  'redis-cli':
    /^(\d+ )?(get|p?ttl|info|role|config get|cluster keyslot|sentinel (master|replicas|sentinels|ckquorum))/i,
  systemctl: /^(status|show)/,
  aws: /^\S+ (get|describe|list)-/,
};

/** Commands that can be recognised without the name of a tool. */
const operations: readonly RegExp[] = [
  /\bALTER SYSTEM (SET|RESET)\b|\b(ALTER|CREATE|DROP) (TABLE|EXTENSION|DATABASE|KEYSPACE|ROLE|SUBSCRIPTION)\b/,
  /\balter system (re)?set\b|\bTRUNCATE\b|\b(COMMIT|ROLLBACK) PREPARED '/,
  /\bpg_(promote|reload_conf|(cancel|terminate)_backend|wal_replay_(pause|resume)|(create|drop)_\w*slot)\(/,
  /\bpg_(rewind|resetwal|basebackup) -/,
  /\b(CONFIG (SET|REWRITE)|REPLICAOF|SLAVEOF|(SENTINEL|CLUSTER) (SET|FAILOVER|RESET|REMOVE|FORGET) \S)/,
  /\b(alarm disarm|member (add|remove|promote|update)|move-leader|snapshot restore|rollout (undo|restart))\b/,
  /\bkafka-[\w-]+\.sh\b.*--(create|alter|delete|execute|election-type)\b/,
  /\bcurl\b.*-X ?(PUT|POST|PATCH|DELETE)\b|\brm -/,
];

function changesIn(code: string): readonly string[] {
  return code.split(/\n|&&|[|;]|\$\(/).filter((command) => {
    const words = command.trim().split(/\s+/);
    const start = words.findIndex((word) => Object.hasOwn(readsOfTool, word));
    const reads = readsOfTool[words[start] ?? ''];
    const told = words.slice(start + 1).filter((word) => !word.startsWith('-'));
    return reads !== undefined && told.length > 0 && !reads.test(told.join(' '));
  });
}

const operationsIn = (text: string): readonly string[] => operations.flatMap((each) => each.exec(text)?.[0] ?? []);

export function findOperationsInText(text: string): readonly string[] {
  const inlineCode = [...text.matchAll(/`([^`]+)`/g)].map(([, code = '']) => code);
  return [...operationsIn(text), ...inlineCode.flatMap(changesIn)];
}

/** A manifest or a line of options is as much a change as the command that applies it. */
export function findOperationsInCode(language: string, lines: readonly string[]): readonly string[] {
  const code = lines.join('\n').replaceAll('\\\n', ' ');
  const settings = lines.filter((line) => language === 'yaml' || /^--[a-z]/.test(line));
  return [...operationsIn(code), ...changesIn(code), ...settings];
}

const order =
  /(?:^|[.:] |\b(?:so|then|first|and) )(?:restart|promote|restore|defragment|compact|disarm|rebuild|drain) (?:the|one|each|every|all|an?|it|up)\b[^.]*/gi;

/** Sentences that tell the reader to operate a server, as a runbook does. */
export const findRunbookInstructions = (text: string): readonly string[] => text.match(order) ?? [];
