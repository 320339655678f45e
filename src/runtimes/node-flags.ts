/**
 * Node.js flags for dsp's own programs. By default, the young generation of each node's heap may
 * grow to 96 MB. This limits it to 12 MB, which costs a node under full load no extra CPU time.
 */
export const nodeFlags: readonly string[] = ['--max-semi-space-size=4'];
