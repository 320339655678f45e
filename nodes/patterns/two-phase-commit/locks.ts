/**
 * Locks on keys. A transaction requests all the keys that it needs at a node at once, and gets them
 * together, when no earlier transaction holds or waits for one of them.
 *
 * So within a node a transaction never waits for a later one, and there are no deadlocks.
 */
export interface Locks {
  /** Calls `granted` when the holder has the keys: immediately, or when others release theirs. */
  acquire(holder: string, keys: readonly string[], granted: () => void): void;
  /** Whether the holder has its keys, and is not just waiting for them. */
  has(holder: string): boolean;
  /** Releases the holder's keys, or stops waiting for them. */
  release(holder: string): void;
  /** The keys that are locked or waited for. */
  wanted(): ReadonlySet<string>;
  /** The number of holders that have keys or wait for them. */
  readonly size: number;
}

interface Claim {
  readonly keys: ReadonlySet<string>;
  readonly granted: () => void;
  isGranted: boolean;
}

export function makeLocks(): Locks {
  /** In the order of the requests. */
  const claims = new Map<string, Claim>();

  /** Grants every waiting claim that shares no key with an earlier claim, granted or not. */
  const grant = (): void => {
    const taken = new Set<string>();
    const grantable: Claim[] = [];
    for (const claim of claims.values()) {
      if (!claim.isGranted && claim.keys.isDisjointFrom(taken)) grantable.push(claim);
      for (const key of claim.keys) taken.add(key);
    }
    // Mark all before calling any: a callback may acquire or release, and so run this again.
    for (const claim of grantable) claim.isGranted = true;
    for (const { granted } of grantable) granted();
  };
  return {
    acquire(holder, keys, granted) {
      claims.set(holder, { keys: new Set(keys), granted, isGranted: false });
      grant();
    },
    has: (holder) => claims.get(holder)?.isGranted ?? false,
    release(holder) {
      if (claims.delete(holder)) grant();
    },
    wanted: () => new Set(claims.values().flatMap(({ keys }) => keys)),
    get size() {
      return claims.size;
    },
  };
}
