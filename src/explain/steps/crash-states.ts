/** The states in which a power loss can leave a disk, which end the name of a step at a point. */

export interface StateDescription {
  /** What happens to unsynced changes. */
  readonly what: string;
  /** A bug that it finds. */
  readonly finds?: string;
}

export const linuxStateDescriptions: Readonly<Record<string, StateDescription>> = {
  'data-lost': {
    what: 'Data is lost, while names and truncations are kept',
    finds: 'a rename or a reply comes before the sync',
  },
  'names-lost': {
    what: 'Names and truncations are lost, along with blocks that were allocated after them. Other data is kept',
    finds: 'a folder is not synced',
  },
  'all-lost': {
    what: 'All are lost',
    finds: 'a reply comes before the sync, or a folder is not synced',
  },
  zeros: {
    what: 'Files have their new sizes, but the appended data is zeros',
    finds: "recovery trusts a file's size",
  },
  torn: {
    what: 'Only the first part of a large write is kept. Without a large write, the last write is lost',
    finds: 'recovery does not repair a torn record or page',
  },
  reordered: {
    what: 'Only the last write to each file is kept',
    finds: 'no sync separates data from the header that points to it',
  },
  holes: { what: 'One page or sector of each file is lost', finds: 'a record has no checksum' },
  'torn-zeros': {
    what: 'An append has its full length, but ends in zeros',
    finds: "recovery trusts a record's length",
  },
  'older-files-lost': {
    what: 'Among files of one kind, such as `*.log`, only the newest keeps its data',
    finds: 'a log segment is closed without a sync',
  },
  'only-lost:PATTERN': {
    what: 'Only the data of the matching files is lost',
    finds: 'an index gets ahead of its log',
  },
  'all-kept': { what: 'All are kept, as after a kill' },
};

export const posixStateDescriptions: Readonly<Record<string, StateDescription>> = {
  'unsynced-folders-lost': {
    what: 'A change of a name is lost unless its own folder was synced, and a truncation unless its own file was',
  },
  'names-reordered': {
    what: 'The last change of a name is kept, while earlier ones that it does not depend on are lost',
  },
  'torn-at-byte': {
    what: 'Only the first half of the last write is kept, however small that write is',
  },
};
