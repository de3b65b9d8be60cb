/** Reads the few fields that we need from Anki's protobuf messages, by their numbers in Anki's `.proto` files. */
import { PbfReader } from 'pbf';

type ProtobufFields = readonly (readonly [tag: number, value: number | Uint8Array])[];

const VARINT_WIRE_TYPE = 0;
const BYTES_WIRE_TYPE = 2;

/** Returns a message's integer and length-delimited fields, in order. Other types are skipped. */
export function parseProtobufFields(message: Uint8Array): ProtobufFields {
  const fields: ProtobufFields[number][] = [];
  new PbfReader(message).readFields((tag, _, reader) => {
    if (reader.type === VARINT_WIRE_TYPE) fields.push([tag, reader.readVarint()]);
    else if (reader.type === BYTES_WIRE_TYPE) fields.push([tag, reader.readBytes()]);
  }, null);
  return fields;
}

/** Returns every value of a repeated field. */
export const getBytesFields = (fields: ProtobufFields, fieldNumber: number): readonly Uint8Array[] =>
  fields.flatMap(([tag, value]) => (tag === fieldNumber && typeof value !== 'number' ? [value] : []));

/** Returns '' if the field is missing. */
export const getStringField = (fields: ProtobufFields, fieldNumber: number): string =>
  new TextDecoder().decode(getBytesFields(fields, fieldNumber)[0]);

/** Returns 0 if the field is missing. */
export const getNumberField = (fields: ProtobufFields, fieldNumber: number): number =>
  Number(fields.find(([tag, value]) => tag === fieldNumber && typeof value === 'number')?.[1] ?? 0);
