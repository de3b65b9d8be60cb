/** How a text quotes a figure of a queue, and a picture its numbers: `{queue:<queue>/<figure or curve>}`. */
import { joinJsonPaths } from '../json-path.ts';
import type { QueueResult } from './queues-file.ts';

export type QueueResults = ReadonlyMap<string, QueueResult>;

const QUOTATION = /\{queue:([^/{}]*)\/?([^{}]*)\}/g;
export const WHOLE_QUEUE_QUOTE_PATTERN = new RegExp(`^${QUOTATION.source}$`);
/** The keys of a picture that take numbers, also as the last part of a name in `set`. */
const KEY_OF_NUMBERS = /(^|\.)values?$/;

interface QuotationError {
  readonly path: string;
  readonly reason: string;
}

/** Puts the results in place of their quotations, anywhere in a file. */
export function interpolateQueueResults(
  json: unknown,
  results: QueueResults,
): { value: unknown; errors: readonly QuotationError[] } {
  const errors: QuotationError[] = [];
  const valueOf = (id: string, name: string, path: string, mayBeCurve: boolean): number | number[] => {
    const { figures = {}, curves = {} } = results.get(id) ?? {};
    const figure = figures[name];
    if (figure) return shortened(figure[1]);
    if (mayBeCurve && curves[name]) return curves[name];
    errors.push({ path, reason: describeMissingMetric(results, id, name) });
    return 0;
  };
  const fill = (value: unknown, path: string): unknown => {
    if (Array.isArray(value)) return value.map((each, index) => fill(each, `${path}[${index}]`));
    if (typeof value === 'object' && value !== null) {
      return Object.fromEntries(
        Object.entries(value).map(([key, each]) => [key, fill(each, joinJsonPaths(path, key))]),
      );
    }
    if (typeof value !== 'string') return value;
    const [, id, name] = WHOLE_QUEUE_QUOTE_PATTERN.exec(value) ?? [];
    if (id && name && KEY_OF_NUMBERS.test(path)) return valueOf(id, name, path, true);
    return value.replaceAll(QUOTATION, (_, queue, figure) => valueOf(queue, figure, path, false).toLocaleString('en'));
  };
  return { value: fill(json, ''), errors };
}

export function describeMissingMetric(results: QueueResults, id: string, name: string): string {
  const result = results.get(id);
  if (!result) return `queues.json has no queue ${id}`;
  const curves = Object.keys(result.curves).join(', ') || 'none';
  return `the queue ${id} has no figure ${name}; its figures are ${Object.keys(result.figures).join(', ')}, and its curves for the “values” of a chart are ${curves}`;
}

/** Two digits are all that the runs agree on, and no figure needs decimals. */
const shortened = (value: number): number => Math.round(Number(value.toPrecision(2)));
