CREATE TABLE users (id int PRIMARY KEY, balance int DEFAULT 100000, motto text, last_seen_at timestamptz);
INSERT INTO users (id) SELECT generate_series(0, 999);

CREATE TABLE orders (
  id serial PRIMARY KEY,
  ref text UNIQUE NOT NULL,
  customer int NOT NULL,
  status text NOT NULL DEFAULT 'pending',
  created_at timestamptz DEFAULT now()
);
CREATE TABLE invoices (ref text PRIMARY KEY);
CREATE TABLE debits (id serial PRIMARY KEY, ref text);
CREATE TABLE outbox (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), ref text, sent_at timestamptz);
CREATE TABLE jobs (ref text PRIMARY KEY, state text NOT NULL DEFAULT 'waiting', claimed_at timestamptz);
CREATE TABLE parcels (id bytea PRIMARY KEY, ref text);
CREATE TABLE labels (parcel bytea REFERENCES parcels);

-- dsp takes these names for those of optional data.
CREATE TABLE request_log (id serial PRIMARY KEY, ref text, at timestamptz DEFAULT now());
CREATE TABLE analytics_events (id serial PRIMARY KEY, name text, ref text);
CREATE TABLE rate_limits (customer int PRIMARY KEY, hits int NOT NULL);

-- A log of attempts whose name does not say so.
CREATE TABLE submissions (id serial PRIMARY KEY, ref text);
