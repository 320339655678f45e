CREATE TABLE products (id serial PRIMARY KEY, price int NOT NULL, stock int NOT NULL);
CREATE TABLE tickets (id serial PRIMARY KEY, status text NOT NULL, assignee_id int NOT NULL);
CREATE TABLE notes (
  id serial PRIMARY KEY,
  title text NOT NULL,
  body text NOT NULL,
  is_shared bool DEFAULT false,
  is_locked bool DEFAULT false,
  synced_at timestamptz DEFAULT now()
);
