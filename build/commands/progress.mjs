// Shows what is running. A terminal gets one line that's redrawn in place, and a pipe gets a new line now and then.

/** @typedef {{ write: (text: string) => unknown, isTTY?: boolean, columns?: number }} Stream */

const TERMINAL_INTERVAL_MS = 1000;
const PIPE_INTERVAL_MS = 15_000;
const CLEAR_LINE = '\r\u001B[K';

/**
 * Shows the elapsed time and the text from `describe` until `work` has settled, and returns its result.
 * @template T
 * @param {Stream} stream
 * @param {() => string} describe
 * @param {Promise<T>} work
 */
export async function withProgress(stream, describe, work) {
  const startedMs = performance.now();
  const show = () => {
    const seconds = String(Math.round((performance.now() - startedMs) / 1000));
    const line = `running ${seconds.padStart(6)} s  ${describe()}`;
    // A line that wraps can't be cleared.
    stream.write(canRedraw(stream) ? CLEAR_LINE + line.slice(0, (stream.columns || 80) - 1) : `${line}\n`);
  };
  const timer = setInterval(show, canRedraw(stream) ? TERMINAL_INTERVAL_MS : PIPE_INTERVAL_MS);
  try {
    return await work;
  } finally {
    clearInterval(timer);
    if (canRedraw(stream)) stream.write(CLEAR_LINE);
  }
}

/**
 * Prints text that stays, in place of the progress line.
 * @param {Stream} stream
 * @param {string} text
 */
export function print(stream, text) {
  stream.write(`${canRedraw(stream) ? CLEAR_LINE : ''}${text}\n`);
}

const canRedraw = ({ isTTY }) => isTTY && process.env.TERM !== 'dumb';
