/**
 * The weak levels that can be checked without an order of versions, from weakest to strongest
 * (Biswas & Enea, OOPSLA 2019), and the anomalies that exclude each. Their `read-committed` is
 * stronger than Adya's: after a transaction has read from another, it must not read anything older
 * than that one's writes. All levels require that a transaction sees its own writes (§2).
 */
export const weakLevels = ['read-committed', 'read-atomic', 'causal'] as const;
export type WeakLevel = (typeof weakLevels)[number];

/** The weakest level that each anomaly excludes. */
export const excludes = {
  'thin-air-read': 'read-committed',
  G1a: 'read-committed',
  G1b: 'read-committed',
  'future-read': 'read-committed',
  'read-committed-cycle': 'read-committed',
  'own-write-unseen': 'read-committed',
  internal: 'read-atomic',
  'read-atomic-cycle': 'read-atomic',
  'causal-cycle': 'causal',
} as const satisfies Record<string, WeakLevel>;

export type WeakAnomaly = keyof typeof excludes;

export const cycleAnomalyOf = (level: WeakLevel): WeakAnomaly => `${level}-cycle`;
