/** Describes the fields of a fault: the value of a nemesis's `start`. */
import type { z } from 'zod';

export type FaultFields = Readonly<Record<string, unknown>>;

/** The type of each field, with a description for the reference. No other field is allowed. */
export type FaultVariant = Readonly<Record<string, z.ZodType>>;

/** The types of the names that are valid in one cluster. */
export interface NameTypes {
  readonly node: z.ZodType;
  /** A node, or the clients. */
  readonly host: z.ZodType;
  readonly role: z.ZodType;
  /** Whether the system declares roles. */
  readonly hasRoles: boolean;
}

export interface FaultSchema {
  /** A fault must match one of these. A partition, for example, has either a shape or groups. */
  variants(names: NameTypes): readonly FaultVariant[];
  /** Values for missing fields that follow from the given ones. They replace the drawn values. */
  implied?(given: FaultFields, drawn: FaultFields): FaultFields;
}
