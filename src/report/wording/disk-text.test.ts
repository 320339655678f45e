import { expect, test } from 'vitest';
import type { KeptDisk } from '../../core/findings/disk-evidence.ts';
import { diskSections } from './disk-text.ts';

function offerFor(...disks: KeptDisk[]): string | undefined {
  const nodes = disks.map((kept, index) => ({ node: `n${index + 1}`, isDown: true, kept }));
  const faults = [{ entry: 7, fromNs: 0, toNs: 1, fault: 'power-loss', nodes }];
  const [section] = diskSections({ relation: 'before', candidates: 1, faults }, { rowsMax: 9 });
  return section!.notes.find((note) => note.startsWith('To start'));
}

const incomplete = { folder: 'disks/7/n1', hasScript: true, leftOut: ['auth'] };

test('the offer of a script says that its disk lacks files', () => {
  expect(offerFor(incomplete)).toContain('on this incomplete copy: sh disks/7/n1.sh');
});

test('the script of a complete disk is preferred', () => {
  const offer = offerFor(incomplete, { folder: 'disks/7/n2', hasScript: true });
  expect(offer).toContain('To start n2 on it without dsp');
});
