/**
 * A seeded discrete-event simulation of a queue and its clients. New requests arrive at random, however slow the
 * responses are. Each request makes one attempt, plus one for each retry. Rejecting or skipping an attempt costs
 * nothing, and workers don't slow down when the queue is long.
 */
import { createRandom, type Random } from '#base/random.ts';
import { Heap } from '#simulation/simulator/heap.ts';
import type { QueueParameters } from './queues-file.ts';

/** The time at which the workers stop taking new work, if the queue has `stallMs`. */
export const STALL_START_MS = 20_000;
/** The time at which an operator intervenes, by changing the traffic or emptying the queue. */
const INTERVENTION_AT_MS = 60_000;
/** The most retries that a retry budget can accumulate while the system is healthy. */
const MAX_SAVED_RETRIES = 10;

/** Counts for each second of the run. */
export interface PerSecondCounts {
  /** All attempts, including retries. */
  readonly sent: number[];
  readonly rejected: number[];
  /** Attempts that had to wait for a worker. */
  readonly delayed: number[];
  /** Attempts whose work was completed. */
  readonly finished: number[];
  /** Finished attempts whose client was still waiting. */
  readonly goodput: number[];
  /** Attempts that are queued or being processed at the start of the second. */
  readonly inside: number[];
}

export interface QueueRun extends PerSecondCounts {
  /** For each finished attempt, the time from its arrival to the end of its work. */
  readonly latenciesMs: readonly number[];
}

interface Attempt {
  readonly sentAtMs: number;
  readonly retriesLeft: number;
  /** Whether the client is still waiting for a response. */
  isAwaited: boolean;
}

export const simulateQueue = (queue: QueueParameters, seed: number, seconds: number): QueueRun =>
  new QueueSimulation(queue, createRandom(seed), seconds).run();

/** Holds attempts in order of arrival. They can be taken from either end. */
class AttemptQueue {
  readonly #attempts: Attempt[] = [];
  /** The index of the oldest remaining attempt. Advancing it is cheaper than shifting the array. */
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

class QueueSimulation {
  readonly #parameters: QueueParameters;
  readonly #random: Random;
  readonly #seconds: number;
  readonly #counts: PerSecondCounts;
  readonly #latenciesMs: number[] = [];
  readonly #events = new Heap<{ atMs: number; happen: () => void }>((a, b) => a.atMs < b.atMs);
  readonly #waiting = new AttemptQueue();
  /**
   * Attempts whose timeout hasn't fired yet. All clients use the same timeout, so they time out in the order they were
   * sent.
   */
  readonly #pendingTimeouts = new AttemptQueue();
  #busyCount = 0;
  /** The retries left in the budget that all clients share. It's ignored if the queue has no `budget`. */
  #savedRetries = MAX_SAVED_RETRIES;
  #isStalled = false;
  #nowMs = 0;

  constructor(queue: QueueParameters, random: Random, seconds: number) {
    this.#parameters = queue;
    this.#random = random;
    this.#seconds = seconds;
    const createCounters = (): number[] => Array.from({ length: seconds }, () => 0);
    this.#counts = {
      sent: createCounters(),
      rejected: createCounters(),
      delayed: createCounters(),
      finished: createCounters(),
      goodput: createCounters(),
      inside: createCounters(),
    };
  }

  run(): QueueRun {
    this.#scheduleNextRequest();
    this.#planStall();
    if (this.#parameters.isEmptied) this.#schedule(INTERVENTION_AT_MS, () => this.#waiting.empty());
    for (let second = 0; second < this.#seconds; second++) {
      this.#counts.inside[second] = this.#waiting.length + this.#busyCount;
      this.#runUntil((second + 1) * 1000);
    }
    return { ...this.#counts, latenciesMs: this.#latenciesMs };
  }

  /** Processes events and timeouts in time order, up to but not including `endMs`. */
  #runUntil(endMs: number): void {
    const { timeoutMs = Infinity } = this.#parameters;
    for (;;) {
      const timeoutAtMs = (this.#pendingTimeouts.oldest?.sentAtMs ?? Infinity) + timeoutMs;
      const eventAtMs = this.#events.first?.atMs ?? Infinity;
      if (Math.min(timeoutAtMs, eventAtMs) >= endMs) return;
      this.#nowMs = Math.min(timeoutAtMs, eventAtMs);
      const timedOutAttempt = timeoutAtMs < eventAtMs ? this.#pendingTimeouts.takeOldest() : undefined;
      if (timedOutAttempt) this.#giveUp(timedOutAttempt);
      else this.#events.pop()?.happen();
    }
  }

  #planStall(): void {
    const { stallMs = 0 } = this.#parameters;
    if (stallMs === 0) return;
    this.#schedule(STALL_START_MS, () => (this.#isStalled = true));
    this.#schedule(STALL_START_MS + stallMs, () => {
      this.#isStalled = false;
      this.#fillWorkers();
    });
  }

  /** Schedules the next new request. Each arrival schedules the one after it, and adds to the retry budget. */
  #scheduleNextRequest(): void {
    const { perSecond, laterPerSecond = perSecond, retries = 0, budget = 0 } = this.#parameters;
    const rate = this.#nowMs < INTERVENTION_AT_MS ? perSecond : laterPerSecond;
    this.#schedule(this.#exponential(1000 / rate), () => {
      this.#savedRetries = Math.min(MAX_SAVED_RETRIES, this.#savedRetries + budget);
      this.#send(retries);
      this.#scheduleNextRequest();
    });
  }

  #send(retriesLeft: number): void {
    const { limit = Infinity, timeoutMs } = this.#parameters;
    const attempt: Attempt = { sentAtMs: this.#nowMs, retriesLeft, isAwaited: true };
    this.#count(this.#counts.sent);
    if (!this.#hasFreeWorker() && this.#waiting.length >= limit) {
      this.#count(this.#counts.rejected);
      this.#giveUp(attempt);
      return;
    }
    if (!this.#hasFreeWorker()) this.#count(this.#counts.delayed);
    if (timeoutMs !== undefined) this.#pendingTimeouts.push(attempt);
    this.#waiting.push(attempt);
    this.#fillWorkers();
  }

  /**
   * Handles a timeout or rejection. The client retries after some jitter, if it has retries left and the budget allows
   * it.
   */
  #giveUp(attempt: Attempt): void {
    if (!attempt.isAwaited) return;
    attempt.isAwaited = false;
    const { budget, jitterMs = 0 } = this.#parameters;
    if (attempt.retriesLeft === 0) return;
    if (budget !== undefined) {
      if (this.#savedRetries < 1) return;
      this.#savedRetries--;
    }
    this.#schedule(this.#random() * jitterMs, () => this.#send(attempt.retriesLeft - 1));
  }

  /** Gives each free worker a waiting attempt, dropping any that have waited longer than `skipsAfterMs`. */
  #fillWorkers(): void {
    const { workMs, isWorkFixed, order, skipsAfterMs = Infinity } = this.#parameters;
    while (this.#hasFreeWorker()) {
      const attempt = order === 'newest' ? this.#waiting.takeNewest() : this.#waiting.takeOldest();
      if (!attempt) return;
      if (this.#nowMs - attempt.sentAtMs > skipsAfterMs) continue;
      this.#busyCount++;
      this.#schedule(isWorkFixed ? workMs : this.#exponential(workMs), () => this.#finish(attempt));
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
    return !this.#isStalled && this.#busyCount < this.#parameters.workers;
  }

  #schedule(delayMs: number, happen: () => void): void {
    this.#events.push({ atMs: this.#nowMs + delayMs, happen });
  }

  /** Draws a random duration from an exponential distribution. */
  #exponential(meanMs: number): number {
    return -meanMs * Math.log(1 - this.#random());
  }

  /** Adds one to the current second's count. */
  #count(counts: number[]): void {
    const second = Math.floor(this.#nowMs / 1000);
    counts[second] = (counts[second] ?? 0) + 1;
  }
}
