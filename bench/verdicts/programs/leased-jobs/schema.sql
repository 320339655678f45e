CREATE TABLE jobs (id serial PRIMARY KEY, payload json NOT NULL, leased_at timestamptz);
CREATE TABLE shipped (order_id int PRIMARY KEY);
