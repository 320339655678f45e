CREATE TABLE wallets (id int PRIMARY KEY, balance int NOT NULL DEFAULT 0);
CREATE TABLE entries (wallet int NOT NULL, amount int NOT NULL);

INSERT INTO wallets (id) SELECT generate_series(1, 5);
