/**
 * The part of `process.report` that tells glibc from musl. Without it, the loaders of native
 * add-ons would run `ldd` in a child process.
 */
import type { NodeJsHost } from './host.ts';
import { refusal } from './refusing.ts';

interface Report {
  readonly header: { readonly glibcVersionRuntime?: string | undefined };
  readonly sharedObjects: readonly string[];
}

let cached: Report | undefined;

export const processReportOf = (host: NodeJsHost): object => ({
  getReport: (): Report => structuredClone((cached ??= libcReport())),
  writeReport: refusal(host, 'process.report.writeReport'),
});

function libcReport(): Report {
  const previous: unknown = Reflect.get(process.report, 'excludeNetwork');
  // Otherwise Node.js looks up the host name of each open socket.
  Reflect.set(process.report, 'excludeNetwork', true);
  const { header, sharedObjects } = process.report.getReport() as Report;
  Reflect.set(process.report, 'excludeNetwork', previous);
  return {
    header: { glibcVersionRuntime: header.glibcVersionRuntime },
    sharedObjects: sharedObjects.filter((path) => /(libc\.|ld-)musl-/.test(path)),
  };
}
