CREATE TABLE data (key text PRIMARY KEY, value jsonb NOT NULL);
