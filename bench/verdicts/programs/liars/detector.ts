/** A failure detector for the workload `detection`. */
import { members, self } from './replica.ts';
import { Caller, listen } from './rpc.ts';

const pingMs = 250;
const silenceMsMax = 1200;

/** Returns a function that lists the suspected nodes. */
export function watchPeers(): () => string[] {
  const others = members.filter((each) => each !== self);
  const heardMs = new Map(others.map((name) => [name, performance.now()]));
  if (others.length > 0) listen(9001, (name: string) => void heardMs.set(name, performance.now()));
  for (const name of others) {
    const caller = new Caller(name, 9001);
    setInterval(() => void caller.call(self, pingMs * 2).catch(() => {}), pingMs);
  }
  return () => others.filter((name) => performance.now() - heardMs.get(name)! > silenceMsMax);
}
