/** Resolves the placeholders that quote a queue's results in text and pictures: `{queue:<queue>/<metric or curve>}`. */
import { joinJsonPaths } from '../json-path.ts';
import type { QueueResult } from './queues-file.ts';

export type QueueResults = ReadonlyMap<string, QueueResult>;

const QUEUE_QUOTE_PATTERN = /\{queue:([^/{}]*)\/?([^{}]*)\}/g;
export const WHOLE_QUEUE_QUOTE_PATTERN = new RegExp(`^${QUEUE_QUOTE_PATTERN.source}$`);
/** Matches the keys in a picture that hold numbers, including at the end of a dotted name in `set`. */
const NUMERIC_KEY_PATTERN = /(^|\.)values?$/;

interface QuotationError {
  readonly path: string;
  readonly reason: string;
}

/**
 * Replaces the placeholders anywhere in a file's JSON with the results that they quote. An unknown one becomes 0, and
 * adds an error.
 */
export function interpolateQueueResults(
  json: unknown,
  results: QueueResults,
): { value: unknown; errors: readonly QuotationError[] } {
  const errors: QuotationError[] = [];
  const lookUpValue = (id: string, name: string, path: string, allowsCurve: boolean): number | number[] => {
    const { figures: metricRanges = {}, curves = {} } = results.get(id) ?? {};
    const range = metricRanges[name];
    // A range is [min, mean, max] across the seeds, and the mean is the value that's quoted.
    if (range) return roundForDisplay(range[1]);
    if (allowsCurve && curves[name]) return curves[name];
    errors.push({ path, reason: describeMissingMetric(results, id, name) });
    return 0;
  };
  const interpolate = (value: unknown, path: string): unknown => {
    if (Array.isArray(value)) return value.map((element, index) => interpolate(element, `${path}[${index}]`));
    if (typeof value === 'object' && value !== null) {
      return Object.fromEntries(
        Object.entries(value).map(([key, child]) => [key, interpolate(child, joinJsonPaths(path, key))]),
      );
    }
    if (typeof value !== 'string') return value;
    // A numeric field that holds only a placeholder becomes a number, or a list for a curve. Anything else stays text.
    const [, id, name] = WHOLE_QUEUE_QUOTE_PATTERN.exec(value) ?? [];
    if (id && name && NUMERIC_KEY_PATTERN.test(path)) return lookUpValue(id, name, path, true);
    return value.replaceAll(QUEUE_QUOTE_PATTERN, (_, queueId, metric) =>
      lookUpValue(queueId, metric, path, false).toLocaleString('en'),
    );
  };
  return { value: interpolate(json, ''), errors };
}

export function describeMissingMetric(results: QueueResults, id: string, name: string): string {
  const result = results.get(id);
  if (!result) return `queues.json has no queue ${id}`;
  const curveNames = Object.keys(result.curves).join(', ') || 'none';
  return `the queue ${id} has no figure ${name}; its figures are ${Object.keys(result.figures).join(', ')}, and its curves for the “values” of a chart are ${curveNames}`;
}

/** The runs only agree to two significant digits, and no metric needs decimals. */
const roundForDisplay = (value: number): number => Math.round(Number(value.toPrecision(2)));
