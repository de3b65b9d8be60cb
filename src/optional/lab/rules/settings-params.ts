/** Converts lab settings to and from link parameters, which are short and readable: `protocol=raft&size=5&loss=0.1`. */
import { parseJsonOrNull } from '#base/parse-json.ts';
import type { NetworkFault } from '#simulation/simulator/schedule-options.ts';
import {
  INVALID_POSITION,
  labFaultKinds,
  labLimits,
  type Intervention,
  type LabFault,
  type LabSettings,
  type SharedPosition,
  type NumericRange,
} from './lab-settings.ts';
import { applyHandParam } from './old-links.ts';

/**
 * The most faults, names or lists of requests in a link, which is far more than the lab or a figure sets up. Moves aren't
 * limited, because a run can have any number. Instead, `restoreLabRun` can give up on a replay that takes too long.
 */
const MAX_LIST_LENGTH = 300;
/** For values that can get past `labLimits`, such as the time in a long run, or a seed that a search has counted up. */
const ANY_NUMBER: NumericRange = [0, Number.MAX_SAFE_INTEGER];

/**
 * Returns the query string. `script` and `told` are never written, and `time` is only written along with a `position`.
 */
export function serialiseLabSettings(settings: LabSettings): string {
  const { protocol, broken, size, options, seed, latency, loss, duplication, thinkTime } = settings;
  const { clients, rounds, clockRates, faults, requests, names, ask, time, position, change, changed } = settings;
  const params: readonly (readonly [name: string, value: string | number | undefined])[] = [
    ['protocol', protocol],
    ['without', broken],
    ['size', size],
    ['options', options && JSON.stringify(options)],
    ['seed', seed],
    ['latency', latency?.join('-')],
    ['loss', loss],
    ['copies', duplication],
    ['think', thinkTime?.join('-')],
    ['clients', clients],
    ['rounds', rounds],
    ['clocks', clockRates?.join('-')],
    ['faults', faults?.map(serialiseFault).join('_')],
    ['requests', requests && JSON.stringify(requests)],
    ['names', names && JSON.stringify(names)],
    ['ask', ask],
    ['time', position && time],
    ['at', position && serialisePosition(position)],
    ['change', change?.id],
    ['joins', change?.joins.join('-') || undefined],
    ['changed-time', changed?.time],
    ['changed-at', changed?.position && serialisePosition(changed.position)],
    ['viewed', settings.viewed],
    ['guess', settings.guess],
  ];
  return params
    .flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${encodeURIComponent(value)}`]))
    .join('&');
}

/**
 * Returns `undefined` if the parameters don't include a protocol. Unknown or invalid parameters are ignored, except
 * that an invalid position becomes `INVALID_POSITION`.
 */
export function parseLabSettings(params: { get(name: string): string | null }): LabSettings | undefined {
  const readParam = <Value>(name: string, parse: (value: string) => Value | undefined): Value | undefined => {
    const value = params.get(name);
    return value === null ? undefined : parse(value);
  };
  const protocol = params.get('protocol');
  if (protocol === null || protocol === '') return undefined;
  const settings = {
    protocol,
    broken: readParam('without', (value) => value || undefined),
    size: readParam('size', integerParser([1, 99])),
    options: readParam('options', parseJsonObject),
    seed: readParam('seed', integerParser(ANY_NUMBER)) ?? 1,
    latency: readParam('latency', rangeParser(labLimits.latency)),
    loss: readParam('loss', numberParser(labLimits.share)),
    duplication: readParam('copies', numberParser(labLimits.share)),
    thinkTime: readParam('think', rangeParser(labLimits.thinkTime)),
    clients: readParam('clients', integerParser(labLimits.clients)),
    rounds: readParam('rounds', integerParser([1, Number.MAX_SAFE_INTEGER])),
    clockRates: readParam('clocks', (value) => parseAll(value.split('-'), numberParser(labLimits.clockRate))),
    faults: readParam('faults', (value) =>
      value === '' ? [] : parseAll(value.split('_').slice(0, MAX_LIST_LENGTH), (faultText) => parseFault(faultText)),
    ),
    requests: readParam('requests', jsonListParser(Array.isArray)),
    names: readParam('names', jsonListParser(isString)),
    ask: params.get('ask') ?? undefined,
    time: readParam('time', numberParser(params.get('at') === null ? labLimits.at : ANY_NUMBER)),
    position: readParam('at', (value) => parsePosition(value) ?? INVALID_POSITION),
    change: readParam('change', (id) => ({
      id,
      joins: readParam('joins', (value) => parseAll(value.split('-'), integerParser([0, 99]))) ?? [],
    })),
    changed: readParam('changed-at', (value) => ({
      position: parsePosition(value) ?? INVALID_POSITION,
      time: readParam('changed-time', numberParser(ANY_NUMBER)),
    })),
    viewed: readParam('viewed', (value) => (/^(-1|\d{1,4})$/.test(value) ? Number(value) : undefined)),
    guess: params.get('guess') ?? undefined,
    script: readParam('script', jsonListParser(isString, Infinity)),
    told: readParam('told', jsonListParser(isScriptedFault)),
  };
  const definedSettings = Object.fromEntries(
    Object.entries(settings).filter(([, value]) => value !== undefined),
  ) as unknown as LabSettings;
  return applyHandParam(definedSettings, params.get('hand'));
}

/**
 * The format is `<steps>.<digest>[.<interventions>]`, such as `120.9f86d081`. If the learner made move 3 after 40
 * scheduled moves and stopped message loss after 95, it's `120.9f86d081.40~3_95~loss`.
 */
const serialisePosition = ({ steps, end, made }: SharedPosition): string =>
  [steps, end, ...(made.length > 0 ? [made.map(serialiseIntervention).join('_')] : [])].join('.');

const serialiseIntervention = (intervention: Intervention): string =>
  `${intervention.after}~${'index' in intervention ? intervention.index : intervention.repaired}`;

/** The inverse of `serialisePosition`. */
function parsePosition(text: string): SharedPosition | undefined {
  const {
    steps,
    end = '',
    list,
  } = /^(?<steps>\d{1,15})\.(?<end>[0-9a-f]{8})(?:\.(?<list>[\w~]+))?$/.exec(text)?.groups ?? {};
  if (steps === undefined) return undefined;
  const made = parseAll(list?.split('_') ?? [], parseIntervention);
  return made && { steps: Number(steps), end, made };
}

function parseIntervention(text: string): Intervention | undefined {
  const { after, index, repaired } =
    /^(?<after>\d{1,15})~(?:(?<index>\d{1,15})|(?<repaired>loss|duplication))$/.exec(text)?.groups ?? {};
  if (after === undefined) return undefined;
  return { after: Number(after), ...(repaired ? { repaired: repaired as NetworkFault } : { index: Number(index) }) };
}

/** Such as `400~crash~0` or `800~cut~0~1`. None of these characters needs escaping in a URL. */
const serialiseFault = ({ at, kind, node, other }: LabFault): string =>
  [at, kind, node, ...(other === undefined ? [] : [other])].join('~');

function parseFault(text: string): LabFault | undefined {
  const [atText = '', kindText, nodeText = '', otherText] = text.split('~');
  const at = numberParser(labLimits.at)(atText);
  const kind = labFaultKinds.find((faultKind) => faultKind === kindText);
  const node = integerParser([0, 99])(nodeText);
  if (at === undefined || kind === undefined || node === undefined) return undefined;
  if (otherText === undefined) return { at, kind, node };
  const other = integerParser([0, 99])(otherText);
  return other === undefined || other === node ? undefined : { at, kind, node, other };
}

/** Returns a parser for a decimal number within an inclusive range. JavaScript writes a tiny one as `1e-7`. */
const numberParser =
  ([min, max]: NumericRange) =>
  (text: string): number | undefined => {
    const value = /^\d+(\.\d+)?(e-\d+)?$/.test(text) ? Number(text) : Number.NaN;
    return value >= min && value <= max ? value : undefined;
  };

const integerParser =
  (range: NumericRange) =>
  (text: string): number | undefined => {
    const value = numberParser(range)(text);
    return value !== undefined && Number.isInteger(value) ? value : undefined;
  };

/** Returns a parser for `min-max`, where both ends must be within `limits`. */
const rangeParser =
  (limits: NumericRange) =>
  (text: string): NumericRange | undefined => {
    // Only split after a digit, because an exponent has a hyphen too.
    const [min, max, ...rest] = text.replaceAll(/(\d)-/g, '$1 ').split(' ').map(numberParser(limits));
    return min === undefined || max === undefined || rest.length > 0 || min > max ? undefined : [min, max];
  };

/** Returns `undefined` if any item fails to parse. */
function parseAll<Value>(
  texts: readonly string[],
  parse: (text: string) => Value | undefined,
): readonly Value[] | undefined {
  const values = texts.map(parse);
  return values.every((value) => value !== undefined) ? values : undefined;
}

function parseJsonObject(text: string): Readonly<Record<string, unknown>> | undefined {
  const value = parseJsonOrNull(text);
  return isObject(value) ? { ...value } : undefined;
}

/** Returns a parser for a JSON array that isn't too long and only contains valid items. */
const jsonListParser =
  (isValidItem: (value: unknown) => boolean, maxLength = MAX_LIST_LENGTH) =>
  (text: string): readonly unknown[] | undefined => {
    const value = parseJsonOrNull(text);
    return Array.isArray(value) && value.length <= maxLength && value.every(isValidItem) ? value : undefined;
  };

const isString = (value: unknown): boolean => typeof value === 'string';

const isScriptedFault = (value: unknown): boolean =>
  isObject(value) &&
  'at' in value &&
  numberParser(labLimits.at)(String(value.at)) !== undefined &&
  'move' in value &&
  isString(value.move);

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
