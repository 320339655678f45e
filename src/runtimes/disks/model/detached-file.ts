/** Files in memory that belong to no disk, so that no power failure affects them. */
import { BytesInMemory } from './file-bytes.ts';
import { type Attributes, type FileInode, newFile } from './inodes.ts';
import { CachedFile } from './linux/cached-file.ts';
import { MetadataJournal } from './linux/metadata-journal.ts';

/** A journal for files that never lose power. */
export const detachedJournal = (): MetadataJournal => new MetadataJournal(() => 0, 'linux');

export const detachedFile = (number: number, attributes: Attributes): FileInode =>
  newFile(number, attributes, new CachedFile(new BytesInMemory(), detachedJournal()));
