/** Says what a run leaves untested if its disks are gentler than real ones. */
import type { Finding } from '../../core/findings/verdict.ts';
import type { Plan } from '../../core/model/plan.ts';

export const orderedDisk = 'ordered-disk';

export function diskModelNotes({ options }: Plan): Finding[] {
  if (options['disk.model'] !== 'ordered') return [];
  const summary =
    'disk.model=ordered does not test the zeros, holes and reordered writes that ext4 or XFS can leave';
  return [{ type: orderedDisk, kind: 'note', summary, entries: [], details: {} }];
}
