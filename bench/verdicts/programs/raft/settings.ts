/** What `dsp.config.ts` passes to a node. */
export const bugs = [
  'stale-leader-reads',
  'forgets-vote',
  'commits-old-term',
  'stuck-keys',
  'no-disk',
  'follower-forgets',
] as const;

/** `leader` and `every-node` are linearizable. `stale` reads any node's memory, by design. */
export const readModes = ['leader', 'every-node', 'stale'] as const;

const { NODE = '', MEMBERS = '', BUG, READS, PEER_PORT } = process.env;

export const self = NODE;
export const peers = MEMBERS.split(',').filter((member) => member !== self);
export const peerPort = Number(PEER_PORT);
export const bug = bugs.find((name) => name === BUG);
export const readMode = readModes.find((name) => name === READS) ?? 'leader';
