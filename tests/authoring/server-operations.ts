/** Detects commands that change a running server's configuration, membership or stored data. */

/**
 * The allowed subcommands for each tool, matched after options are removed. Anything else counts as a change, so new
 * commands are caught too.
 */
const allowedCommandsByTool: Readonly<Record<string, RegExp>> = {
  // `lock` is allowed because it's how a script takes a lock, which makes it application code.
  etcdctl: /^(get|watch|endpoint|member list|alarm list|lease timetolive|snapshot save|lock$)/,
  etcdutl: /^snapshot status/,
  kubectl: /^(get|describe|logs|rollout status)/,
  nodetool: /^(status|info|netstats)/,
  patronictl: /^(list|show-config|history)/,
  pg_ctl: /^status/,
  // The optional number is the value of an option, such as the port in `-p 6379`, which stays when `-p` is removed.
  'redis-cli':
    /^(\d+ )?(get|p?ttl|info|role|config get|cluster keyslot|sentinel (master|replicas|sentinels|ckquorum))/i,
  systemctl: /^(status|show)/,
  aws: /^\S+ (get|describe|list)-/,
};

/** Commands that can be recognised without the name of a tool. */
const operationPatterns: readonly RegExp[] = [
  /\bALTER SYSTEM (SET|RESET)\b|\b(ALTER|CREATE|DROP) (TABLE|EXTENSION|DATABASE|KEYSPACE|ROLE|SUBSCRIPTION)\b/,
  /\balter system (re)?set\b|\bTRUNCATE\b|\b(COMMIT|ROLLBACK) PREPARED '/,
  /\bpg_(promote|reload_conf|(cancel|terminate)_backend|wal_replay_(pause|resume)|(create|drop)_\w*slot)\(/,
  /\bpg_(rewind|resetwal|basebackup) -/,
  /\b(CONFIG (SET|REWRITE)|REPLICAOF|SLAVEOF|(SENTINEL|CLUSTER) (SET|FAILOVER|RESET|REMOVE|FORGET) \S)/,
  /\b(alarm disarm|member (add|remove|promote|update)|move-leader|snapshot restore|rollout (undo|restart))\b/,
  /\bkafka-[\w-]+\.sh\b.*--(create|alter|delete|execute|election-type)\b/,
  /\bcurl\b.*-X ?(PUT|POST|PATCH|DELETE)\b|\brm -/,
];

/** Splits shell code into commands, and returns those that call a known tool with a subcommand that isn't allowed. */
function findToolChanges(code: string): readonly string[] {
  return code.split(/\n|&&|[|;]|\$\(/).filter((command) => {
    const words = command.trim().split(/\s+/);
    const toolIndex = words.findIndex((word) => Object.hasOwn(allowedCommandsByTool, word));
    const allowedPattern = allowedCommandsByTool[words[toolIndex] ?? ''];
    const args = words.slice(toolIndex + 1).filter((word) => !word.startsWith('-'));
    return allowedPattern !== undefined && args.length > 0 && !allowedPattern.test(args.join(' '));
  });
}

const matchOperationPatterns = (text: string): readonly string[] =>
  operationPatterns.flatMap((pattern) => pattern.exec(text)?.[0] ?? []);

/**
 * Returns the commands in prose that change a server. Known tools are only checked inside backticks, but
 * `operationPatterns` apply to the whole text.
 */
export function findOperationsInText(text: string): readonly string[] {
  const inlineCode = [...text.matchAll(/`([^`]+)`/g)].map(([, code = '']) => code);
  return [...matchOperationPatterns(text), ...inlineCode.flatMap(findToolChanges)];
}

/** A YAML manifest or a line of options counts as a change, just like the command that applies it. */
export function findOperationsInCode(language: string, lines: readonly string[]): readonly string[] {
  const code = lines.join('\n').replaceAll('\\\n', ' ');
  const settings = lines.filter((line) => language === 'yaml' || /^--[a-z]/.test(line));
  return [...matchOperationPatterns(code), ...findToolChanges(code), ...settings];
}

/** Matches an imperative at the start of a clause, such as “then restart the leader”, up to the end of its sentence. */
const RUNBOOK_INSTRUCTION_PATTERN =
  /(?:^|[.:] |\b(?:so|then|first|and) )(?:restart|promote|restore|defragment|compact|disarm|rebuild|drain) (?:the|one|each|every|all|an?|it|up)\b[^.]*/gi;

/** Returns the phrases that tell the reader to operate a server, as a runbook would. */
export const findRunbookInstructions = (text: string): readonly string[] =>
  text.match(RUNBOOK_INSTRUCTION_PATTERN) ?? [];
