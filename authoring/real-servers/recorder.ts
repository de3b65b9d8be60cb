/**
 * Runs commands against real servers, and records who typed each one, how the servers responded, and what happened to
 * them. Methods called `…AndRecord` add the command to this transcript, while `run` and `start` don't. Nothing here is
 * specific to one system.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, openSync, chmodSync, readdirSync, rmSync, closeSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RecordedMessage, RecordedRun, RecordedStep } from '#content/figures/record.ts';

export type EnvironmentVariables = Readonly<Record<string, string>>;

/** A server in the cluster. `environment` tells command-line clients how to reach it. */
export interface RealServer {
  /** The server's name in the transcript, which can change when its role does. */
  name: string;
  readonly environment: EnvironmentVariables;
  process: RunningProcess;
}

/** A long-running process, such as a server or a client that can be paused. */
export interface RunningProcess {
  readonly pid: number;
  /** Returns all the output so far, which stays empty if the output goes to a log file. */
  readonly getOutput: () => string;
  /** Sends the signal to the process and all its children. */
  readonly signal: (name: NodeJS.Signals) => void;
  /** Writes a line to the process's standard input. */
  readonly writeLine: (line: string) => void;
  readonly exited: Promise<void>;
}

/** A placeholder for the `process` of a server that hasn't been started yet. */
export const unstartedProcess: RunningProcess = {
  pid: 0,
  getOutput: () => '',
  signal: () => {},
  writeLine: () => {},
  exited: Promise.resolve(),
};

export interface CommandResult {
  readonly output: string;
  /** Whether the command finished in time and without an error. */
  readonly ok: boolean;
}

interface CommandOptions {
  /** The server that the command should talk to. */
  readonly at?: RealServer;
  readonly timeoutMs?: number;
  /** Shortens the output in the transcript, for example to the lines that matter. The caller still gets all of it. */
  readonly shorten?: (output: string) => string;
}

export type Recording = Pick<RecordedRun, 'facts' | 'times' | 'steps' | 'messages' | 'logsBefore' | 'design'>;

/**
 * Performs a run on real servers. It must not rely on lucky timing: each step waits for the previous one to take
 * effect.
 */
export type RunScript = (recorder: Recorder) => Promise<void>;

/** A group of related runs, keyed by ID. */
export type RunScripts = Readonly<Record<string, RunScript>>;

export class Recorder {
  /** An in-memory folder for the servers' data, which `finish` deletes. */
  readonly folder = mkdtempSync('/dev/shm/quorum-');
  /** The folder with the servers' programs, if the run uses newer versions than those on the PATH. */
  programFolder: string | undefined;
  readonly #startedMs = performance.now();
  readonly #recording: Recording = { facts: [], times: [], steps: [] };
  readonly #cleanUps: (() => void | Promise<void>)[] = [];

  constructor() {
    // PostgreSQL refuses to run as root, so another user must be able to use the folder.
    chmodSync(this.folder, 0o777);
  }

  /** The milliseconds since the recording started. */
  get elapsedMs(): number {
    return Math.round(performance.now() - this.#startedMs);
  }

  /** Records a fact: a full sentence that must be identical every time the run is recorded. */
  fact(id: string, text: string): void {
    this.#recording.facts.push({ id, text });
  }

  /** Records a duration. `text` describes what was measured. */
  time(id: string, text: string, ms: number): void {
    this.#recording.times.push({ id, text, leastMs: Math.round(ms), mostMs: Math.round(ms) });
  }

  /** Records something that happened to a server, a client or the network. */
  event(who: string, event: string): void {
    this.step({ who, event });
  }

  /** Records a step and returns it, so that the caller can add the command's output later. */
  step(step: Omit<RecordedStep, 'atMs'>): RecordedStep {
    const timedStep = { atMs: this.elapsedMs, ...step };
    this.#recording.steps.push(timedStep);
    return timedStep;
  }

  /** Records the Raft traffic between the servers, and where each server's log ended before that traffic. */
  messages(messages: readonly RecordedMessage[], logsBefore: NonNullable<RecordedRun['logsBefore']>): void {
    this.#recording.messages = [...messages];
    this.#recording.logsBefore = logsBefore;
  }

  /** Records which of a design model's answers the run replayed. */
  design(design: NonNullable<RecordedRun['design']>): void {
    this.#recording.design = design;
  }

  /** The environment variables for every program that the run starts. */
  get environment(): NodeJS.ProcessEnv {
    return { ...process.env, PATH: [this.programFolder, process.env['PATH']].filter(Boolean).join(':') };
  }

  /** Runs a command, and records it along with its output. */
  async runAndRecord(who: string, command: string, options: CommandOptions = {}): Promise<CommandResult> {
    const { at: server, shorten = (output) => output } = options;
    const step = this.step({ who, ...(server && { at: server.name }), command });
    const result = await this.run(command, options);
    const shortenedOutput = shorten(result.output);
    if (shortenedOutput !== '') step.output = shortenedOutput.split('\n');
    return result;
  }

  /** Starts and records a long-running command. Its later output is recorded in separate steps. */
  startAndRecord(who: string, command: string, server: RealServer): RunningProcess {
    this.step({ who, at: server.name, command });
    return this.start(['bash', '-c', command], server.environment, {
      onLine: (line) => {
        const lastStep = this.#recording.steps.at(-1);
        const isContinuation = lastStep?.who === who && lastStep.command === undefined && lastStep.output !== undefined;
        if (isContinuation) lastStep.output?.push(line);
        else this.step({ who, output: [line] });
      },
    });
  }

  /** Runs a shell command without recording it. The output includes stderr. The command is killed if it times out. */
  async run(command: string, { at: server, timeoutMs = 20_000 }: CommandOptions = {}): Promise<CommandResult> {
    const child = spawn('bash', ['-c', `exec 2>&1; ${command}`], {
      cwd: this.folder,
      env: { ...this.environment, ...server?.environment },
      detached: true,
    });
    let output = '';
    child.stdout.on('data', (data: Buffer) => (output += data.toString()));
    const timer = setTimeout(() => {
      output += `\n(interrupted after ${timeoutMs / 1000} s)`;
      signalGroup(child, 'SIGKILL');
    }, timeoutMs);
    const exitCode = await new Promise((resolve) => child.on('close', resolve));
    clearTimeout(timer);
    return { output: output.split('\n').filter(isServerOutput).join('\n').trim(), ok: exitCode === 0 };
  }

  /**
   * Starts a process that runs until `endServers`, unless it exits or is killed first. `onLine` receives each non-empty
   * line of output, and only works without a `logFile`.
   */
  start(
    command: readonly string[],
    environment: EnvironmentVariables = {},
    { logFile, onLine }: { readonly logFile?: string; readonly onLine?: (line: string) => void } = {},
  ): RunningProcess {
    const stdoutTarget = logFile === undefined ? 'pipe' : openSync(join(this.folder, logFile), 'a');
    // Redirect stderr to stdout, so that the lines stay in order.
    const child = spawn('bash', ['-c', 'exec "$@" 2>&1', 'bash', ...command], {
      cwd: this.folder,
      env: { ...this.environment, ...environment },
      stdio: ['pipe', stdoutTarget, 'ignore'],
      detached: true,
    });
    if (typeof stdoutTarget === 'number') closeSync(stdoutTarget);
    let output = '';
    child.stdout?.on('data', (data: Buffer) => (output += data.toString()));
    if (child.stdout && onLine) {
      createInterface(child.stdout).on('line', (line) => isServerOutput(line) && line !== '' && onLine(line));
    }
    const exited = new Promise<void>((resolve) => child.on('close', () => resolve()));
    this.addCleanUp(() => {
      signalGroup(child, 'SIGKILL');
      return exited;
    });
    return {
      pid: child.pid ?? 0,
      getOutput: () => output,
      signal: (name) => signalGroup(child, name),
      writeLine: (line) => child.stdin?.write(`${line}\n`),
      exited,
    };
  }

  async kill(server: RealServer): Promise<void> {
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

  /** Registers a clean-up function. `endServers` runs them in reverse order. */
  addCleanUp(cleanUp: () => void | Promise<void>): void {
    this.#cleanUps.push(cleanUp);
  }

  /** Stops everything that was started and empties the folder, so that the run can continue with fresh servers. */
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

/**
 * Polls `attempt` until it returns a truthy value, and returns that value. An error counts as a failed attempt. Throws
 * on timeout, with `description` in the message.
 */
export async function waitFor<Value>(
  description: string,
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
  throw new Error(`waited in vain for ${description}`);
}

/**
 * Signals the process group that the child leads, which includes its own children. The group may already have exited.
 */
function signalGroup({ pid }: ChildProcess, signal: NodeJS.Signals): void {
  if (pid === undefined) return;
  try {
    process.kill(-pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

/** False for a line of a command-line client's own JSON log, which says nothing about the server. */
const isServerOutput = (line: string): boolean => !line.startsWith('{"level":');
