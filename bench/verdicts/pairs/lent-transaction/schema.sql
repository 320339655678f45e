CREATE TABLE counters (name text PRIMARY KEY, n int NOT NULL DEFAULT 0);
INSERT INTO counters (name) VALUES ('a');
CREATE TABLE jobs (id serial PRIMARY KEY);
