/** Parses the entries of `ports` and `expose`. */
import { asString, expected, isMapping, optional } from './values.ts';

export interface Port {
  readonly target: number;
  readonly protocol: string;
  /** Its port on the host. dsp publishes none, and so must notice settings that rely on one. */
  readonly published?: number;
}

/** Accepts `80`, `127.0.0.1:8080:80/udp`, `9000-9002:9000-9002`, or a mapping with `target`. */
export function parsePorts(entry: unknown): Port[] {
  const spec = isMapping(entry)
    ? `${asString(entry['target'])}/${optional(entry['protocol'], asString) ?? 'tcp'}`
    : asString(entry);
  const match = /(?:^|:)(\d{1,5})(?:-(\d{1,5}))?(?:\/(tcp|udp|sctp))?$/i.exec(spec.trim());
  const first = Number(match?.[1]);
  const last = Number(match?.[2] ?? first);
  if (!(first > 0 && first <= last && last < 65_536))
    throw expected('a port such as "8080:80"', spec);
  const protocol = match?.[3]?.toLowerCase() ?? 'tcp';
  const onHost = isMapping(entry) ? optional(entry['published'], asString) : spec.split(':').at(-2);
  const published = Number.parseInt(onHost ?? '');
  return Array.from({ length: last - first + 1 }, (_, i) => ({
    target: first + i,
    protocol,
    ...(published > 0 && { published: published + i }),
  }));
}
