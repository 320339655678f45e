/** The planted bugs of each store. README.md has their sources. */
export const bugsByStore = {
  snapshots: [
    'rename-before-sync',
    'clears-log-first',
    'zeroed-tail',
    'torn-tail',
    'unsynced-recovery',
    'stat-error',
  ],
  segments: [
    'first-manifest',
    'headerless-log',
    'unsynced-name',
    'deletes-inputs-first',
    'unsynced-merge',
    'read-error',
    'write-error',
    'sync-error',
  ],
  pages: ['torn-page', 'redo-drops-journal', 'idle-checkpoint', 'early-clean-marker'],
  keys: ['overwrites-in-place', 'unsynced-rename'],
} as const;

type Bug = (typeof bugsByStore)[keyof typeof bugsByStore][number];

export const bug = process.env['BUG'] as Bug | '';
