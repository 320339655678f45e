/** Maelstrom's ten workloads, by the names that `dsp test --workload` takes. */
import { broadcast, gCounter, gSet, pnCounter } from './eventual.ts';
import { kafka } from './kafka.ts';
import type { MaelstromWorkload } from './requests.ts';
import { echo, linKv, uniqueIds } from './simple.ts';
import { txnListAppend, txnRwRegister } from './transactions.ts';

const all = [
  broadcast,
  echo,
  gCounter,
  gSet,
  kafka,
  linKv,
  pnCounter,
  txnListAppend,
  txnRwRegister,
  uniqueIds,
];

export const maelstromWorkloads: Readonly<Record<string, MaelstromWorkload>> = Object.fromEntries(
  all.map((workload) => [workload.name, workload]),
);
