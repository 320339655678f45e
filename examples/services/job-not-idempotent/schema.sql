CREATE TABLE credits (customer int NOT NULL, refund int NOT NULL);

-- Only the fix uses it.
CREATE TABLE finished_jobs (id text PRIMARY KEY);
