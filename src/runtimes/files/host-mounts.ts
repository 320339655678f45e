/** Lists the mounts that this process sees; see proc_pid_mountinfo(5). */
import { readFileSync } from 'node:fs';

export interface MountPoint {
  readonly point: string;
  readonly type: string;
  readonly source: string;
  readonly isWritable: boolean;
}

export function mountsOfHost(): MountPoint[] {
  return readFileSync('/proc/self/mountinfo', 'utf8')
    .trim()
    .split('\n')
    .map((line) => {
      const [escaped = '', options = ''] = line.split(' ').slice(4);
      const [type = '', source = ''] = line.split(' - ')[1]!.split(' ');
      const point = escaped.replaceAll(/\\(\d{3})/g, (_, code: string) =>
        String.fromCodePoint(parseInt(code, 8)),
      );
      return { point, type, source, isWritable: options.startsWith('rw') };
    });
}
