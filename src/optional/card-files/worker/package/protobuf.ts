/** Reads the few fields that we need from Anki's protobuf messages, by their numbers in Anki's `.proto` files. */
import { PbfReader } from 'pbf';

type ProtobufFields = readonly (readonly [tag: number, value: number | Uint8Array])[];

const VARINT_WIRE_TYPE = 0;
const BYTES_WIRE_TYPE = 2;

/** Returns a message's varint and length-delimited fields, in order. Other wire types are skipped. */
export function parseProtobufFields(message: Uint8Array): ProtobufFields {
  const fields: ProtobufFields[number][] = [];
  new PbfReader(message).readFields((fieldNumber, _, reader) => {
    if (reader.type === VARINT_WIRE_TYPE) fields.push([fieldNumber, reader.readVarint()]);
    else if (reader.type === BYTES_WIRE_TYPE) fields.push([fieldNumber, reader.readBytes()]);
  }, null);
  return fields;
}

/** Returns every length-delimited value with this field number. */
export const getBytesFields = (fields: ProtobufFields, fieldNumber: number): readonly Uint8Array[] =>
  fields.flatMap(([number, value]) => (number === fieldNumber && typeof value !== 'number' ? [value] : []));

/** Returns the field's first value as text, or '' if the field is missing. */
export const getStringField = (fields: ProtobufFields, fieldNumber: number): string =>
  new TextDecoder().decode(getBytesFields(fields, fieldNumber)[0]);

/** Returns the field's first varint value, or 0 if there isn't one. */
export const getNumberField = (fields: ProtobufFields, fieldNumber: number): number =>
  Number(fields.find(([number, value]) => number === fieldNumber && typeof value === 'number')?.[1] ?? 0);
