/**
 * Joins the changes of a firewall that are requested together. Each call of `nft` starts a process
 * and waits for the kernel, so a partition would otherwise take effect link by link.
 */
import { createMutex } from '../../../network/links/mutex.ts';

type Change<Result> = (rules: string) => Promise<Result>;

/** Changes keep their order. Those of one batch succeed or fail together. */
export function batchedChanges<Result>(apply: Change<Result>): Change<Result> {
  const exclusively = createMutex();
  let waiting: string[] = [];
  let applied: Promise<Result> | undefined;
  const applyWaiting = (): Promise<Result> => {
    const rules = waiting.join('');
    waiting = [];
    applied = undefined;
    return apply(rules);
  };
  return (rules) => {
    waiting.push(rules);
    applied ??= Promise.resolve().then(() => exclusively(applyWaiting));
    return applied;
  };
}
