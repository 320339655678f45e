/**
 * Summarizes a frame (one JSON message, or one write to a byte stream) for the message diagram of a
 * report: its kind and its fields.
 */
import type { Frame } from '../../../nodes/sdk/network.ts';
import { describeBytes } from './describe-bytes.ts';
import type { FrameDescription } from './frame-description.ts';
import { isStreamPart } from './stream-part.ts';

const textCharsMax = 230;
const elementsMax = 3;
const depthMax = 6;

/**
 * Describes a frame. If it is an envelope with another frame in its `message` field, the inner
 * frame is described, because all envelopes look the same. With `isPrivate`, bytes may hold a
 * password and are described without their values.
 */
export function describeFrame(frame: Frame, isPrivate = false): FrameDescription {
  if (isStreamPart(frame)) return describeBytes(frame, isPrivate);
  const { message } = frame as { readonly message?: unknown };
  const described = isFrame(message) ? message : frame;
  const fields = Object.entries(described).filter(([name]) => name !== 'kind');
  const text = fieldsText(fields, 0);
  return {
    kind: described.kind,
    text: text.length > textCharsMax ? `${text.slice(0, textCharsMax)}…` : text,
  };
}

/** Fields that usually carry the content of a message. */
const payloadNames = new Set(['call', 'key', 'value', 'command', 'reply', 'state']);

const isPayload = ([name, value]: [string, unknown]): boolean =>
  payloadNames.has(name) || (Array.isArray(value) && value.length > 0);

/**
 * Formats fields as `name value, …`. The payload comes first, because a label in the diagram has
 * room for a few words only.
 */
const fieldsText = (fields: readonly [string, unknown][], depth: number): string =>
  fields
    .toSorted((a, b) => Number(isPayload(b)) - Number(isPayload(a)))
    .map(([name, value]) => `${name} ${summaryOf(value, depth)}`)
    .join(', ');

/** A long list is shown by its last elements, which are usually the newest. */
function summaryOf(value: unknown, depth: number): string {
  if (typeof value !== 'object' || value === null) return String(value);
  if (depth === depthMax) return '…';
  if (!Array.isArray(value)) return `(${fieldsText(Object.entries(value), depth + 1)})`;
  const last = value.slice(-elementsMax).map((element) => summaryOf(element, depth + 1));
  const more = value.length - last.length;
  return `[${more > 0 ? `… ${more} more, ` : ''}${last.join(', ')}]`;
}

const isFrame = (value: unknown): value is Frame =>
  typeof value === 'object' && value !== null && 'kind' in value && typeof value.kind === 'string';
