/** Reads the few fields that we need from Anki's Protocol Buffers, by their numbers in Anki's `.proto` files. */
import { PbfReader } from 'pbf';

type Fields = readonly (readonly [tag: number, value: number | Uint8Array])[];

const VARINT = 0;
const BYTES = 2;

export function parseProtobufFields(message: Uint8Array): Fields {
  const fields: Fields[number][] = [];
  new PbfReader(message).readFields((tag, _, reader) => {
    if (reader.type === VARINT) fields.push([tag, reader.readVarint()]);
    else if (reader.type === BYTES) fields.push([tag, reader.readBytes()]);
  }, null);
  return fields;
}

/** Every value of a repeated field. */
export const getBytesFields = (fields: Fields, wanted: number): readonly Uint8Array[] =>
  fields.flatMap(([tag, value]) => (tag === wanted && typeof value !== 'number' ? [value] : []));

export const getStringField = (fields: Fields, wanted: number): string =>
  new TextDecoder().decode(getBytesFields(fields, wanted)[0]);

export const getNumberField = (fields: Fields, wanted: number): number =>
  Number(fields.find(([tag, value]) => tag === wanted && typeof value === 'number')?.[1] ?? 0);
