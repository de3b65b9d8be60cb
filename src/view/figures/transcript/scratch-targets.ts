/**
 * A record stores each command as it was run, when the environment and the working folder told it where to go. Copied
 * alone, it would reach the reader's own server or files, so it's shown with the ports and the folder that the _Try it
 * yourself_ lists use.
 */
import type { RecordedStep } from '#content/figures/record.ts';

const SCRATCH_FOLDER = '/tmp/quorum.scratch';

/** Each system has nine ports, which differ in their last digit. */
const PORTS_PER_SYSTEM = 9;

/** Returns a step's command with a throwaway server and folder written out. `steps` is the whole run. */
export function addScratchTargets({ command = '', at }: RecordedStep, steps: readonly RecordedStep[]): string {
  const digit = (findServerIndex(at, steps) % PORTS_PER_SYSTEM) + 1;
  // A client that already has an option for its server is left alone.
  return command
    .replaceAll(/\betcdctl(?= |$)(?![^|;&]* --endpoints)/g, `$& --endpoints=127.0.0.1:2741${digit}`)
    .replaceAll(/\$ETCDCTL_ENDPOINTS\b/g, `127.0.0.1:2741${digit}`)
    .replaceAll(/\bredis-cli(?= |$)(?![^|;&"']* -[hpsu] )/g, `$& -p 2743${digit}`)
    .replaceAll(/\bpsql(?= |$)(?![^|;&"']* (-[hp]|--host|--port))/g, `$& -h ${SCRATCH_FOLDER} -p 2744${digit}`)
    .replaceAll(/(^| )([\w-]+\.(?:txt|sh|db|log))(?= |$)/g, `$1${SCRATCH_FOLDER}/$2`)
    .replace(/^find (?=\w)/, `$&${SCRATCH_FOLDER}/`);
}

/** Servers A, B and C count from 0, as in the lists. Those named after their roles are in alphabetical order. */
function findServerIndex(server: string | undefined, steps: readonly RecordedStep[]): number {
  if (server === undefined) return 0;
  if (/^[A-Z]$/.test(server)) return server.charCodeAt(0) - 'A'.charCodeAt(0);
  return [...new Set(steps.flatMap(({ at }) => at ?? []))].toSorted().indexOf(server);
}
