import { expect, test } from 'vitest';
import { postgresDialect } from './postgres-dialect.ts';
import { changesSession } from './session.ts';

test.each([
  'SET search_path = tenant1',
  '-- as the tenant\nset role tenant1',
  'SELECT 1; /* then */ BEGIN',
  'SELECT pg_advisory_lock (1)',
  'SELECT pg_advisory_lock_shared(1)',
  "SELECT set_config('role', 'tenant1', false)",
  "DO $$ BEGIN PERFORM set_config('role', 'tenant1', false); END $$",
])('%j changes its session', (sql) => {
  expect(changesSession(sql, postgresDialect)).toBe(true);
});

test.each(['UPDATE doors SET has_lock = true', "SELECT 'ready; set; go'", ''])(
  '%j leaves its session as it was',
  (sql) => {
    expect(changesSession(sql, postgresDialect)).toBe(false);
  },
);
