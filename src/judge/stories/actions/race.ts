/** Whether two actions raced in a database, judged by the times of their statements. */
import type { Statement } from '../../../core/findings/statements.ts';

const reading = /^(SELECT|GET|HGET|HGETALL|MGET|EXISTS)\b/i;
const writing = /^(INSERT|UPDATE|DELETE|COMMIT|SET|HSET|EXEC)\b/i;

/** Each has had the result of its first read before the other's last write. */
export function haveRaced(one: number, other: number, all: readonly Statement[]): boolean {
  const timesOf = (id: number) => {
    const own = all.filter(({ action, isError }) => action === id && isError !== true);
    return {
      readNs: own.find(({ text }) => reading.test(text))?.endedNs ?? Infinity,
      wroteNs: own.findLast(({ text }) => writing.test(text))?.endedNs ?? -Infinity,
    };
  };
  const [a, b] = [timesOf(one), timesOf(other)];
  return a.readNs < b.wroteNs && b.readNs < a.wroteNs;
}
