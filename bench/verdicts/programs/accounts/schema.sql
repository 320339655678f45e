CREATE TABLE accounts (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), total int NOT NULL DEFAULT 0);
CREATE TABLE counters (id text PRIMARY KEY, total int NOT NULL);
INSERT INTO counters VALUES ('pictures', 0);
