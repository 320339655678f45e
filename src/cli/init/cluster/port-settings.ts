/**
 * Reads the options of an unknown server, and guesses from their names what their ports are for.
 */
import { parsePortNumber } from '../detected-facts.ts';

export interface CommandOption {
  /** The option or variable; empty for a positional argument. */
  readonly name: string;
  readonly value: string;
}

/** Understands `--name value`, `--name=value` and `NAME=value`. */
export function settingsIn(words: readonly string[]): CommandOption[] {
  return words.flatMap((word, index): CommandOption[] => {
    const previous = words[index - 1] ?? '';
    if (!word.startsWith('-') && /^--?\w[\w.-]*$/.test(previous))
      return [{ name: previous, value: word }];
    const [, name, value] = /^([\w.-]+)=(.*)$/s.exec(word) ?? [];
    if (name !== undefined) return [{ name, value: value! }];
    return word.startsWith('-') ? [] : [{ name: '', value: word }];
  });
}

export interface PortSetting {
  readonly name: string;
  readonly ports: readonly number[];
  /** False if it has several ports, or its name says that it points to another node. */
  readonly isOwn: boolean;
}

export function portSettingsIn(words: readonly string[]): PortSetting[] {
  return settingsIn(words).flatMap(({ name, value }): PortSetting[] => {
    const isBare = /^\d{4,5}([, ]\d{4,5})*$/.test(value) && !quantity.test(name);
    const numbers = isBare ? value.split(/[, ]/) : (value.match(/(?<=:)\d{2,5}(?![\w.])/g) ?? []);
    const ports = [...new Set(numbers.flatMap((number) => parsePortNumber(number) ?? []))];
    return ports.length === 0
      ? []
      : [{ name, ports, isOwn: ports.length === 1 && !otherNode.test(name) }];
  });
}

const quantity =
  /time|interval|period|delay|size|count|limit|max|min(?!.?port)|threshold|heartbeat|election|snap|ms$|id$/i;
const otherNode = /join|^-j$|leader|master|seed|bootstrap|peers?$|partner|members|nodes|cluster$/i;

/** Test clusters often run sshd beside their server, for tools that log in to the nodes. */
export const sshPort = 22;

/** Positive for a name that suggests clients, and negative for one that suggests peers. */
export function clientPortScore(name: string, speaksGrpc: boolean): number {
  if (/metric|prom|pprof|debug|admin|health|jmx|ssh/i.test(name)) return -2;
  if (/client/i.test(name)) return 4;
  if (speaksGrpc && /rpc/i.test(name)) return 3;
  if (/http|web|rest|haddr/i.test(name)) return speaksGrpc ? -1 : 3;
  if (/api|service/i.test(name)) return 2;
  if (/raft|raddr|peer|cluster|gossip|serf|rpc|internal|transport/i.test(name)) return -1;
  return /^(-*|server.)port$/i.test(name) ? 1 : 0;
}
