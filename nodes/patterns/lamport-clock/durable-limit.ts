/**
 * A limit on disk that a logical clock never passes, so that its next start can continue from there
 * and never repeats a time. The limit is kept far ahead, because each write of it is slow.
 */
export interface DurableLimit {
  /** The limit that is on disk. After a restart the clock gives only later times. */
  readonly reached: number;
  /**
   * Resolves when the limit on disk is well above this time, after writing a new limit if
   * necessary.
   */
  makeRoomAfter(time: number): Promise<void>;
}

/**
 * `persist` writes a limit durably. A new limit is `reserved` ahead of the current time, and is
 * written when half of the previous reserve is used.
 */
export async function durableLimit(
  start: number,
  reserved: number,
  persist: (limit: number) => Promise<void>,
): Promise<DurableLimit> {
  let reached = start;
  /** The write in progress, which all callers share. */
  let extending: Promise<void> | undefined;

  const extend = async (to: number): Promise<void> => {
    await persist(to);
    reached = to;
    extending = undefined;
  };
  const makeRoomAfter = async (time: number): Promise<void> => {
    if (reached - time >= reserved / 2) return;
    extending ??= extend(time + reserved);
    await extending;
    // Check again: that write may have been started for an earlier time.
    await makeRoomAfter(time);
  };
  await makeRoomAfter(start);
  return {
    get reached() {
      return reached;
    },
    makeRoomAfter,
  };
}
