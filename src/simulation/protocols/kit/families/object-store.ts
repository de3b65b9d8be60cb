/**
 * The named objects that the API server stores for all its clients (Kubernetes API concepts, "Resource versions"). The
 * model leaves out namespaces, kinds, finalizers and the etcd cluster behind the server.
 */

export interface StoredObject<Value> {
  readonly name: string;
  /** The object's resourceVersion: the store's version when the object was last written. */
  readonly version: number;
  readonly value: Value;
}

export interface ObjectStore<Value> {
  /** Increases with each write. */
  readonly version: number;
  /** In creation order. */
  readonly objects: readonly StoredObject<Value>[];
}

/**
 * A write's HTTP status, and the store after the write. 404 means that there's no such object. 409 means a conflict:
 * either the name already exists, or the expected version isn't the object's current version.
 */
export interface ObjectWriteResult<Value> {
  readonly status: 200 | 404 | 409;
  readonly store: ObjectStore<Value>;
}

export const findStoredObject = <Value>(
  { objects }: ObjectStore<Value>,
  name: string,
): StoredObject<Value> | undefined => objects.find((object) => object.name === name);

export function createObject<Value>(store: ObjectStore<Value>, name: string, value: Value): ObjectWriteResult<Value> {
  if (findStoredObject(store, name)) return { status: 409, store };
  const version = store.version + 1;
  return { status: 200, store: { version, objects: [...store.objects, { name, version, value }] } };
}

/** `expectedVersion` is the version that the client read, or `null` to overwrite the object unconditionally. */
export function updateObject<Value>(
  store: ObjectStore<Value>,
  name: string,
  value: Value,
  expectedVersion: number | null,
): ObjectWriteResult<Value> {
  const existingObject = findStoredObject(store, name);
  if (!existingObject) return { status: 404, store };
  if (expectedVersion !== null && expectedVersion !== existingObject.version) return { status: 409, store };
  const version = store.version + 1;
  const objects = store.objects.map((object) => (object === existingObject ? { name, version, value } : object));
  return { status: 200, store: { version, objects } };
}

export function deleteObject<Value>(store: ObjectStore<Value>, name: string): ObjectWriteResult<Value> {
  if (!findStoredObject(store, name)) return { status: 404, store };
  const objects = store.objects.filter((object) => object.name !== name);
  return { status: 200, store: { version: store.version + 1, objects } };
}
