/**
 * A digest in the ledger covers what the author wrote in the file. It leaves out whatever the build or a command makes
 * of that, so a change of the simulator never looks like an edit.
 */
import { hashText } from '#base/random.ts';
import type { ReleasedKind } from '#content/ledger.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';

type Json = Readonly<Record<string, unknown>>;

/** Tells these digests from those of the old kind. */
const PREFIX = 'written-';

/**
 * `written` is the thing as it stands in its file. Neither its revision nor the order of its keys makes a difference.
 */
export const computeReleaseDigest = (kind: ReleasedKind, written: object): string =>
  PREFIX + hashOf(withoutRevision(written), kind === 'puzzle' ? withoutProofs : withoutNotedRuns);

/** Earlier releases digested a thing as it was parsed, with its simulated runs and the answers that they decide. */
export const isLegacyDigest = (digest: string): boolean => !digest.startsWith(PREFIX);

export const computeLegacyDigest = (parsed: object): string =>
  hashOf(withoutRevision(parsed), (key, value) => (key === 'truth' ? undefined : value));

function withoutRevision(thing: object): Json {
  const { $schema: _schema, rev: _rev, revReason: _reason, ...rest } = thing as Json;
  return rest;
}

/** `npm run prove` writes these keys. */
const withoutProofs = (key: string, value: unknown): unknown =>
  ['truth', 'goodTruth', 'proofs'].includes(key) ? undefined : value;

/** `npm run field` notes in a block of code which lines it has run, and with which version. */
const withoutNotedRuns = (key: string, value: unknown): unknown =>
  key === 'checked' && (value as Json | null)?.['how'] === 'run' ? { how: 'run' } : value;

function hashOf(thing: Json, replace: (key: string, value: unknown) => unknown): string {
  const text = canonicalJson(JSON.parse(JSON.stringify(thing, replace)));
  return [text, `${text}${text.length}`].map((each) => hashText(each).toString(16).padStart(8, '0')).join('');
}
