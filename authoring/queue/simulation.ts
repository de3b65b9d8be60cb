/**
 * One seeded run of a queue with its clients. Requests arrive at random, however slow the answers are. Rejecting and
 * skipping cost nothing, and a worker is no slower when the queue is long.
 */
import { createRandom, type Random } from '#base/random.ts';
import { Heap } from '#simulation/simulator/heap.ts';
import type { QueueParameters } from './queues-file.ts';

export const STALL_START_MS = 20_000;
/** When somebody steps in, to change the traffic or to empty the queue. */
const STEPS_IN_AT_MS = 60_000;
/** A budget saves up no more retries than this in calm times. */
const MOST_SAVED_RETRIES = 10;

/** Counts for each second of the run. */
export interface PerSecondCounts {
  /** Attempts, whether first ones or retries. */
  readonly sent: number[];
  readonly rejected: number[];
  /** Attempts that had to wait for a worker. */
  readonly delayed: number[];
  /** Attempts whose work was completed. */
  readonly finished: number[];
  /** Those of them whose client was still waiting. */
  readonly goodput: number[];
  /** Attempts that wait or are worked on when the second begins. */
  readonly inside: number[];
}

export interface QueueRun extends PerSecondCounts {
  /** From the arrival of each finished attempt to the end of its work. */
  readonly latenciesMs: readonly number[];
}

interface Attempt {
  readonly sentAtMs: number;
  readonly retriesLeft: number;
  /** Whether its client still waits for it. */
  isAwaited: boolean;
}

export const simulateQueue = (queue: QueueParameters, seed: number, seconds: number): QueueRun =>
  new Simulation(queue, createRandom(seed), seconds).run();

/** Attempts in the order of their arrival. */
class Line {
  readonly #attempts: Attempt[] = [];
  #start = 0;

  get length(): number {
    return this.#attempts.length - this.#start;
  }

  get oldest(): Attempt | undefined {
    return this.#attempts[this.#start];
  }

  push(attempt: Attempt): void {
    this.#attempts.push(attempt);
  }

  empty(): void {
    this.#start = this.#attempts.length;
  }

  takeOldest(): Attempt | undefined {
    return this.length > 0 ? this.#attempts[this.#start++] : undefined;
  }

  takeNewest(): Attempt | undefined {
    return this.length > 0 ? this.#attempts.pop() : undefined;
  }
}

class Simulation {
  readonly #queue: QueueParameters;
  readonly #random: Random;
  readonly #seconds: number;
  readonly #counts: PerSecondCounts;
  readonly #latenciesMs: number[] = [];
  readonly #events = new Heap<{ atMs: number; happen: () => void }>((one, other) => one.atMs < other.atMs);
  readonly #waiting = new Line();
  /** All clients wait equally long, so their timeouts come in the order of their attempts. */
  readonly #timed = new Line();
  #busyCount = 0;
  #savedRetries = MOST_SAVED_RETRIES;
  #isStalled = false;
  #nowMs = 0;

  constructor(queue: QueueParameters, random: Random, seconds: number) {
    this.#queue = queue;
    this.#random = random;
    this.#seconds = seconds;
    const zeros = (): number[] => Array.from({ length: seconds }, () => 0);
    this.#counts = {
      sent: zeros(),
      rejected: zeros(),
      delayed: zeros(),
      finished: zeros(),
      goodput: zeros(),
      inside: zeros(),
    };
  }

  run(): QueueRun {
    this.#awaitRequest();
    this.#planStall();
    if (this.#queue.isEmptied) this.#after(STEPS_IN_AT_MS, () => this.#waiting.empty());
    for (let second = 0; second < this.#seconds; second++) {
      this.#counts.inside[second] = this.#waiting.length + this.#busyCount;
      this.#runUntil((second + 1) * 1000);
    }
    return { ...this.#counts, latenciesMs: this.#latenciesMs };
  }

  #runUntil(endMs: number): void {
    const { timeoutMs = Infinity } = this.#queue;
    for (;;) {
      const timeoutAtMs = (this.#timed.oldest?.sentAtMs ?? Infinity) + timeoutMs;
      const eventAtMs = this.#events.first?.atMs ?? Infinity;
      if (Math.min(timeoutAtMs, eventAtMs) >= endMs) return;
      this.#nowMs = Math.min(timeoutAtMs, eventAtMs);
      const late = timeoutAtMs < eventAtMs ? this.#timed.takeOldest() : undefined;
      if (late) this.#giveUp(late);
      else this.#events.pop()?.happen();
    }
  }

  #planStall(): void {
    const { stallMs = 0 } = this.#queue;
    if (stallMs === 0) return;
    this.#after(STALL_START_MS, () => (this.#isStalled = true));
    this.#after(STALL_START_MS + stallMs, () => {
      this.#isStalled = false;
      this.#fillWorkers();
    });
  }

  #awaitRequest(): void {
    const { perSecond, laterPerSecond = perSecond, retries = 0, budget = 0 } = this.#queue;
    const rate = this.#nowMs < STEPS_IN_AT_MS ? perSecond : laterPerSecond;
    this.#after(this.#exponential(1000 / rate), () => {
      this.#savedRetries = Math.min(MOST_SAVED_RETRIES, this.#savedRetries + budget);
      this.#send(retries);
      this.#awaitRequest();
    });
  }

  #send(retriesLeft: number): void {
    const { limit = Infinity, timeoutMs } = this.#queue;
    const attempt: Attempt = { sentAtMs: this.#nowMs, retriesLeft, isAwaited: true };
    this.#count(this.#counts.sent);
    if (!this.#hasFreeWorker() && this.#waiting.length >= limit) {
      this.#count(this.#counts.rejected);
      this.#giveUp(attempt);
      return;
    }
    if (!this.#hasFreeWorker()) this.#count(this.#counts.delayed);
    if (timeoutMs !== undefined) this.#timed.push(attempt);
    this.#waiting.push(attempt);
    this.#fillWorkers();
  }

  #giveUp(attempt: Attempt): void {
    if (!attempt.isAwaited) return;
    attempt.isAwaited = false;
    const { budget, jitterMs = 0 } = this.#queue;
    if (attempt.retriesLeft === 0) return;
    if (budget !== undefined) {
      if (this.#savedRetries < 1) return;
      this.#savedRetries--;
    }
    this.#after(this.#random() * jitterMs, () => this.#send(attempt.retriesLeft - 1));
  }

  #fillWorkers(): void {
    const { workMs, isWorkFixed, order, skipsAfterMs = Infinity } = this.#queue;
    while (this.#hasFreeWorker()) {
      const attempt = order === 'newest' ? this.#waiting.takeNewest() : this.#waiting.takeOldest();
      if (!attempt) return;
      if (this.#nowMs - attempt.sentAtMs > skipsAfterMs) continue;
      this.#busyCount++;
      this.#after(isWorkFixed ? workMs : this.#exponential(workMs), () => this.#finish(attempt));
    }
  }

  #finish(attempt: Attempt): void {
    this.#count(this.#counts.finished);
    if (attempt.isAwaited) this.#count(this.#counts.goodput);
    attempt.isAwaited = false;
    this.#latenciesMs.push(this.#nowMs - attempt.sentAtMs);
    this.#busyCount--;
    this.#fillWorkers();
  }

  #hasFreeWorker(): boolean {
    return !this.#isStalled && this.#busyCount < this.#queue.workers;
  }

  #after(delayMs: number, happen: () => void): void {
    this.#events.push({ atMs: this.#nowMs + delayMs, happen });
  }

  #exponential(mean: number): number {
    return -mean * Math.log(1 - this.#random());
  }

  #count(counts: number[]): void {
    const second = Math.floor(this.#nowMs / 1000);
    counts[second] = (counts[second] ?? 0) + 1;
  }
}
