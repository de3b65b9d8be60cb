/**
 * Older apps saved all fields of a writing at once, and did not say which text they replaced. This works out what such
 * a save has changed from the saves before it. Where they leave a doubt, both texts are kept.
 */
import { computeChecksum } from '#base/checksum.ts';
import type { EventHead } from '#study/progress/log/event.ts';
import { applyWritingEdit } from './writing-edits.ts';
import { listFieldNames, type FieldTexts, type TextVersion, type LegacySave, type WritingRow } from './writing.ts';

/** Two devices may well type the same short text, such as "no idea", so only a longer one shows that it was copied. */
const SHORTEST_COPIED_TEXT = 12;

/** The version follows from the text, so it stays the same when a merge brings earlier saves. */
const versionOf = (field: string, text: string): string => computeChecksum(`${field}\n${text}`);

/**
 * `isSharedByRestore` says that a second device can only know the writing from a backup. That holds for a design review,
 * whose key is random, but not for the wording of a card.
 */
export function applyLegacySave(
  row: WritingRow,
  event: EventHead,
  texts: FieldTexts,
  isSharedByRestore: boolean,
): WritingRow {
  const { device, seq, at } = event;
  const { saves, origins } = row.older ?? { saves: [], origins: {} };
  const others = saves.filter((save) => save.device !== device);
  const ownLast = saves.find((save) => save.device === device)?.checksums ?? [];
  const wasShown = shownTo(row, device, isSharedByRestore ? texts : null);
  const given = new Map(Object.entries(texts));
  let next = applyWritingEdit(row, { key: row.key, revives: deletionsBy(row, device) }, event.id, at);
  for (const field of new Set([...given.keys(), ...listFieldNames(row)])) {
    const text = given.get(field) ?? '';
    const version = versionOf(field, text);
    if (ownLast.includes(version)) continue;
    const current = row.versions.filter((old) => old.field === field);
    const isCopied =
      text === ''
        ? others.some(({ checksums }) => !current.some((old) => checksums.includes(old.version)))
        : (origins[version]?.device ?? device) !== device ||
          others.some(({ checksums }) => checksums.includes(version));
    // A text that came with a backup replaces nothing. It only counts again if it took the place of the device's own.
    if (isCopied && (text === '' || !current.some((old) => ownLast.includes(old.version)))) continue;
    const replaced = isCopied ? [] : current.filter((old) => wasShown(old) || isExtended(old, text, origins));
    if (text === '' && replaced.length === 0) continue;
    const replaces = replaced.map((old) => ({ field, version: old.version }));
    next = applyWritingEdit(next, { key: row.key, texts: { [field]: text }, replaces }, version, at);
  }
  const checksums = [...given].filter(([, text]) => text !== '').map(([field, text]) => versionOf(field, text));
  const firstSaved = Object.fromEntries(checksums.map((checksum) => [checksum, { device, seq }]));
  return {
    ...next,
    older: {
      saves: [...afterSave(others, checksums), { device, checksums, stillShown: checksums }],
      origins: { ...firstSaved, ...origins },
    },
  };
}

/** Deletes what the device is known to have shown. Whatever else there is stays, and the learner is asked. */
export function applyLegacyDeletion(row: WritingRow, { id, device, at }: EventHead): WritingRow {
  const { saves, origins } = row.older ?? { saves: [], origins: {} };
  const shown = saves.find((save) => save.device === device)?.stillShown ?? [];
  const seen = row.versions.filter(({ version, text }) => text === '' || shown.includes(version));
  const next = applyWritingEdit(row, { key: row.key, deletes: seen.map(({ version }) => version) }, id, at);
  const after = saves.flatMap((save) => (save.device === device ? [save] : afterSave([save], [])));
  return { ...next, older: { saves: after, origins } };
}

const afterSave = (saves: readonly LegacySave[], checksums: readonly string[]): readonly LegacySave[] =>
  saves.map((save) => ({ ...save, stillShown: save.stillShown.filter((one) => checksums.includes(one)) }));

const deletionsBy = ({ deletions }: WritingRow, device: string): readonly string[] =>
  deletions.map(({ version }) => version).filter((id) => id.startsWith(`${device}-`));

/** Nothing is lost if the new text contains the one that an older app saved before. */
const isExtended = (old: TextVersion, text: string, origins: object): boolean =>
  old.text === '' || (Object.hasOwn(origins, old.version) && text.includes(old.text));

/** Returns a test of whether a version was in the form when `device` changed it. `texts` is what it saves now. */
function shownTo({ older }: WritingRow, device: string, texts: FieldTexts | null): (old: TextVersion) => boolean {
  const { saves, origins } = older ?? { saves: [], origins: {} };
  /** The first saves of the texts that were copied. A backup that held one of them held all earlier saves too. */
  const copied = Object.entries(texts ?? {}).flatMap(([field, text]) => {
    const origin = origins[versionOf(field, text)];
    return origin && text.length >= SHORTEST_COPIED_TEXT ? [origin] : [];
  });
  return ({ version }) => {
    const origin = origins[version];
    const isCopiedAfter = copied.some((one) => one.device === origin?.device && one.seq >= origin.seq);
    const witnesses = isCopiedAfter ? [device, origin?.device] : [device];
    return saves.some((save) => witnesses.includes(save.device) && save.stillShown.includes(version));
  };
}
