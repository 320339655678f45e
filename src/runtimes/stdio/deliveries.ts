/** Converts messages into the deliveries from which the report draws its diagram. */
import type { Delivery } from '../delivery.ts';
import type { Transit } from './network.ts';

/**
 * Longer messages are summarised: gossip may carry a node's whole state, and thousands are kept.
 */
const wholeCharactersMax = 500;

export const deliveryOf = ({ message, ...transit }: Transit): Delivery => {
  const { type, ...fields } = message.body;
  const shown = message.line.length > wholeCharactersMax ? outlineOf(fields) : fields;
  return { ...transit, frame: { ...shown, kind: typeof type === 'string' ? type : 'message' } };
};

const outlineOf = (fields: object): object =>
  Object.fromEntries(
    Object.entries(fields)
      .slice(0, fieldsMax)
      .map(([name, value]) => [name, sizeOf(value)]),
  );

const fieldsMax = 10;

function sizeOf(value: unknown): unknown {
  if (Array.isArray(value)) return `[${value.length} items]`;
  if (typeof value === 'string') return value.length > 40 ? `(${value.length} characters)` : value;
  return typeof value === 'object' && value !== null ? '{…}' : value;
}
