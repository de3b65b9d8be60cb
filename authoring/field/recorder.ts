/**
 * Writes down who typed which command, what the servers answered, and what happened to them. It knows nothing about any
 * particular system.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, openSync, chmodSync, readdirSync, rmSync, closeSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RecordedMessage, RecordedRun, RecordedStep } from '#content/figures/record.ts';

export type EnvironmentVariables = Readonly<Record<string, string>>;

/** A server of the cluster. `environment` tells the command-line clients how to reach it. */
export interface FieldServer {
  /** The name in the transcript. It can change when the server gets another role. */
  name: string;
  readonly environment: EnvironmentVariables;
  process: RunningProcess;
}

/** A process that keeps running, such as a server or a client that can be paused. */
export interface RunningProcess {
  readonly pid: number;
  /** Everything that it has printed so far. Stays empty if the output goes to a log file. */
  readonly printed: () => string;
  /** Sends the signal to the process and to all its children. */
  readonly signal: (name: NodeJS.Signals) => void;
  readonly type: (line: string) => void;
  readonly exited: Promise<void>;
}

export const unstartedProcess: RunningProcess = {
  pid: 0,
  printed: () => '',
  signal: () => {},
  type: () => {},
  exited: Promise.resolve(),
};

export interface CommandResult {
  readonly output: string;
  /** Whether the command ended in time and without an error. */
  readonly ok: boolean;
}

interface CommandOptions {
  readonly at?: FieldServer;
  readonly timeoutMs?: number;
  /** Shortens the output in the transcript, for example to the lines that matter. */
  readonly shorten?: (output: string) => string;
}

export type Recording = Pick<RecordedRun, 'facts' | 'times' | 'steps' | 'messages' | 'logsBefore' | 'design'>;

/** Plays a run on real servers. No step waits for luck: it waits until the step before has had its effect. */
export type RunScript = (recorder: Recorder) => Promise<void>;

/** The runs of one theme, by their ids. */
export type RunScripts = Readonly<Record<string, RunScript>>;

export class Recorder {
  /** A folder in memory for the data of the servers. It is deleted at the end. */
  readonly folder = mkdtempSync('/dev/shm/quorum-');
  /** Where the programs are, if the run uses newer servers than those on the PATH. */
  programFolder: string | undefined;
  readonly #startedMs = performance.now();
  readonly #recording: Recording = { facts: [], times: [], steps: [] };
  readonly #cleanUps: (() => void | Promise<void>)[] = [];

  constructor() {
    // PostgreSQL refuses to run as root, so another user must be able to use the folder.
    chmodSync(this.folder, 0o777);
  }

  get atMs(): number {
    return Math.round(performance.now() - this.#startedMs);
  }

  /** Something that is the same in every pass, as a whole sentence. */
  fact(id: string, text: string): void {
    this.#recording.facts.push({ id, text });
  }

  /** `text` says what took this long. */
  time(id: string, text: string, ms: number): void {
    this.#recording.times.push({ id, text, leastMs: Math.round(ms), mostMs: Math.round(ms) });
  }

  /** Writes down something that happened to a server, to a client or to the network. */
  event(who: string, event: string): void {
    this.step({ who, event });
  }

  /** The caller may add the output of a command later. */
  step(step: Omit<RecordedStep, 'atMs'>): RecordedStep {
    const timed = { atMs: this.atMs, ...step };
    this.#recording.steps.push(timed);
    return timed;
  }

  /** Adds the Raft traffic between the servers. */
  messages(messages: readonly RecordedMessage[], logsBefore: NonNullable<RecordedRun['logsBefore']>): void {
    this.#recording.messages = [...messages];
    this.#recording.logsBefore = logsBefore;
  }

  /** Says which answer of a design model the run has played. */
  design(design: NonNullable<RecordedRun['design']>): void {
    this.#recording.design = design;
  }

  /** The environment of every program that the run starts. */
  get environment(): NodeJS.ProcessEnv {
    return { ...process.env, PATH: [this.programFolder, process.env['PATH']].filter(Boolean).join(':') };
  }

  /** Runs a command and writes it down together with its output. */
  async type(who: string, command: string, options: CommandOptions = {}): Promise<CommandResult> {
    const { at, shorten = (output) => output } = options;
    const step = this.step({ who, ...(at && { at: at.name }), command });
    const answer = await this.run(command, options);
    const shown = shorten(answer.output);
    if (shown !== '') step.output = shown.split('\n');
    return answer;
  }

  /** Types a command that keeps running. What it prints later becomes a step of its own. */
  typeAndFollow(who: string, command: string, at: FieldServer): RunningProcess {
    this.step({ who, at: at.name, command });
    return this.start(['bash', '-c', command], at.environment, {
      onLine: (line) => {
        const last = this.#recording.steps.at(-1);
        const isGoingOn = last?.who === who && last.command === undefined && last.output !== undefined;
        if (isGoingOn) last.output?.push(line);
        else this.step({ who, output: [line] });
      },
    });
  }

  /** Runs a command without writing it down. */
  async run(command: string, { at, timeoutMs = 20_000 }: CommandOptions = {}): Promise<CommandResult> {
    const child = spawn('bash', ['-c', `exec 2>&1; ${command}`], {
      cwd: this.folder,
      env: { ...this.environment, ...at?.environment },
      detached: true,
    });
    let output = '';
    child.stdout.on('data', (data: Buffer) => (output += data.toString()));
    const timer = setTimeout(() => {
      output += `\n(interrupted after ${timeoutMs / 1000} s)`;
      signalGroup(child, 'SIGKILL');
    }, timeoutMs);
    const code = await new Promise((resolve) => child.on('close', resolve));
    clearTimeout(timer);
    return { output: output.split('\n').filter(isAnswer).join('\n').trim(), ok: code === 0 };
  }

  /** Starts a process that runs until the end of the recording, unless it ends by itself or is killed. */
  start(
    command: readonly string[],
    environment: EnvironmentVariables = {},
    { logFile, onLine }: { readonly logFile?: string; readonly onLine?: (line: string) => void } = {},
  ): RunningProcess {
    const log = logFile === undefined ? 'pipe' : openSync(join(this.folder, logFile), 'a');
    // Errors go the same way as other output, so that the lines keep their order.
    const child = spawn('bash', ['-c', 'exec "$@" 2>&1', 'bash', ...command], {
      cwd: this.folder,
      env: { ...this.environment, ...environment },
      stdio: ['pipe', log, 'ignore'],
      detached: true,
    });
    if (typeof log === 'number') closeSync(log);
    let printed = '';
    child.stdout?.on('data', (data: Buffer) => (printed += data.toString()));
    if (child.stdout && onLine) {
      createInterface(child.stdout).on('line', (line) => isAnswer(line) && line !== '' && onLine(line));
    }
    const exited = new Promise<void>((resolve) => child.on('close', () => resolve()));
    this.atTheEnd(() => {
      signalGroup(child, 'SIGKILL');
      return exited;
    });
    return {
      pid: child.pid ?? 0,
      printed: () => printed,
      signal: (name) => signalGroup(child, name),
      type: (line) => child.stdin?.write(`${line}\n`),
      exited,
    };
  }

  async kill(server: FieldServer): Promise<void> {
    this.event(server.name, 'kill -9');
    server.process.signal('SIGKILL');
    await server.process.exited;
  }

  pause(who: string, { signal }: RunningProcess): void {
    this.event(who, 'kill -STOP');
    signal('SIGSTOP');
  }

  resume(who: string, { signal }: RunningProcess): void {
    this.event(who, 'kill -CONT');
    signal('SIGCONT');
  }

  atTheEnd(cleanUp: () => void | Promise<void>): void {
    this.#cleanUps.push(cleanUp);
  }

  /** Ends everything that was started and empties the folder, so that the run can go on with new servers. */
  async endServers(): Promise<void> {
    for (const cleanUp of this.#cleanUps.splice(0).toReversed()) await cleanUp();
    for (const name of readdirSync(this.folder)) rmSync(join(this.folder, name), { recursive: true, force: true });
  }

  async finish(): Promise<Recording> {
    await this.endServers();
    rmSync(this.folder, { recursive: true, force: true });
    return this.#recording;
  }
}

/** Repeats `attempt` until it returns something, and throws an error if that takes too long. */
export async function waitFor<Value>(
  what: string,
  attempt: () => Value | Promise<Value>,
  { timeoutMs = 30_000, everyMs = 20 } = {},
): Promise<NonNullable<Value>> {
  const startedMs = performance.now();
  while (performance.now() - startedMs < timeoutMs) {
    // A server that is still starting refuses connections, so errors are expected here.
    const value = await Promise.resolve()
      .then(attempt)
      .catch(() => null);
    if (value) return value;
    await sleep(everyMs);
  }
  throw new Error(`waited in vain for ${what}`);
}

/** The process leads a group of its own, which holds all its children. The group may have ended already. */
function signalGroup({ pid }: ChildProcess, signal: NodeJS.Signals): void {
  if (pid === undefined) return;
  try {
    process.kill(-pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

/** Command-line clients also print their own log, one JSON object a line, which says nothing about the server. */
const isAnswer = (line: string): boolean => !line.startsWith('{"level":');
