CREATE TABLE duties (shift int, doctor text, on_call boolean NOT NULL DEFAULT true, PRIMARY KEY (shift, doctor));
