/** Feeds lines to a mapping as one start of the node n1, and lists what it reports. */
import { messageOf } from '../../src/core/errors.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import type { LoggedLine, LogMapping } from '../../src/core/seams/events.ts';

export function mappedEvents(mapping: LogMapping, lines: readonly string[]): string[] {
  const reports: string[] = [];
  const read = mapping.begin({
    node: 'n1' as NodeId,
    emit: (event, fields) => reports.push([event, ...Object.values(fields)].join(' ')),
    identify: (id, node = 'n1') => reports.push(`${id} is ${node}`),
  });
  for (const text of lines) {
    const json = text.startsWith('{') ? (JSON.parse(text) as LoggedLine['json']) : undefined;
    try {
      read({ text, json });
    } catch (error) {
      reports.push(messageOf(error));
    }
  }
  return reports;
}
