/** The table of what each kind of program may see and change. */
import { programKinds, type ProgramRights } from '../../src/core/host/program-kinds.ts';
import type { Row } from './cells.ts';

const signalled: Readonly<Record<ProgramRights['signals'], string>> = {
  descendants: 'its descendants',
  sandbox: 'its sandbox, and sees no other process',
  any: 'any of your processes',
};

const written: Readonly<Record<ProgramRights['files'], string>> = {
  private: 'a private copy',
  'private-side-by-side': 'your files; beside other clusters, a private copy',
  host: 'your files',
};

export const programKindsTable = (): readonly Row[] => [
  ['program', 'can signal', 'writes to', 'can reach'],
  ...Object.values(programKinds).map(({ what, signals, files, network }) => [
    what,
    signalled[signals],
    written[files],
    network,
  ]),
];
