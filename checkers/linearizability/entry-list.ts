/**
 * The entry list: calls and returns in history order, as a doubly linked list from which an
 * operation can be removed and restored in constant time. `lift` and `unlift` are mirror images, so
 * operations must be restored in the reverse order of their removal.
 *
 * Nodes are numbers; node 0 is both head and tail of the ring.
 */
export interface EntryList {
  readonly next: Int32Array;
  readonly previous: Int32Array;
  /** The operation that is called at a node; the complement (`~`) of its number at its return. */
  readonly at: Int32Array;
  /** By operation, the node of its call. */
  readonly callOf: Int32Array;
  /** The node of an operation's return; 0 for one that never returns. */
  readonly returnOf: Int32Array;
}

export const headNode = 0;

/**
 * Node i+1 is event i. An event is an operation's number for its call, or `~number` for its return.
 */
export function entryList(events: Int32Array, operations: number): EntryList {
  const nodes = events.length + 1;
  const list: EntryList = {
    next: new Int32Array(nodes),
    previous: new Int32Array(nodes),
    at: new Int32Array(nodes),
    callOf: new Int32Array(operations),
    returnOf: new Int32Array(operations),
  };
  for (let node = 1; node < nodes; node++) {
    const event = events[node - 1]!;
    list.next[node - 1] = node;
    list.previous[node] = node - 1;
    list.at[node] = event;
    if (event >= 0) list.callOf[event] = node;
    else list.returnOf[~event] = node;
  }
  list.next[nodes - 1] = headNode;
  list.previous[headNode] = nodes - 1;
  return list;
}

/** Unlinks the operation's call and return. They keep their own links, which `unlift` uses. */
export function lift(list: EntryList, operation: number): void {
  const { next, previous } = list;
  const call = list.callOf[operation]!;
  next[previous[call]!] = next[call]!;
  previous[next[call]!] = previous[call]!;
  const end = list.returnOf[operation]!;
  if (end === headNode) return;
  next[previous[end]!] = next[end]!;
  previous[next[end]!] = previous[end]!;
}

/** Puts the operation's call and return back at their old positions. */
export function unlift(list: EntryList, operation: number): void {
  const { next, previous } = list;
  const end = list.returnOf[operation]!;
  if (end !== headNode) {
    previous[next[end]!] = end;
    next[previous[end]!] = end;
  }
  const call = list.callOf[operation]!;
  previous[next[call]!] = call;
  next[previous[call]!] = call;
}
