/** Learns from the commands on the links how long the entries of a cache live. */
import { accessOf } from '../../../wire/access.ts';
import type { Exchange } from '../../../core/model/exchange.ts';
import { withoutNumbers } from './items.ts';

/** Keys with a name in them would each have a form of their own, without end. */
const formsMax = 10_000;
const asOption = /^SET .* '?([EP])X'? '?(\d+)'?(?: '?(?:NX|XX|GET)'?)*$/is;
const asArgument = /^(P?)(?:SETEX|EXPIRE) (?:'[^']*'|\S+) '?(\d+)/i;

export class CacheLifetimes {
  /** By server and key without its numbers. */
  readonly #secondsByForm = new Map<string, number>();

  noteCommand(command: Exchange): void {
    const { protocol, text, to, isError } = command;
    const [key] = accessOf(protocol, text).writes;
    if (key === undefined || isError || this.#secondsByForm.size >= formsMax) return;
    const [, unit, amount] = asOption.exec(text) ?? asArgument.exec(text) ?? [];
    const form = `${to} ${withoutNumbers(key)}`;
    if (amount !== undefined)
      this.#secondsByForm.set(form, Math.ceil(Number(amount) / (/p/i.test(unit!) ? 1000 : 1)));
    // A plain SET removes the expiry.
    else if (/^(SET|PERSIST) (?!.*KEEPTTL)/is.test(text)) this.#secondsByForm.delete(form);
  }

  /** The longest lifetime of the keys that the command reads. */
  secondsOf({ protocol, text, to }: Exchange): number {
    const all = accessOf(protocol, text).reads.map(
      (key) => this.#secondsByForm.get(`${to} ${withoutNumbers(key)}`) ?? Infinity,
    );
    return all.length === 0 ? Infinity : Math.max(...all);
  }
}
