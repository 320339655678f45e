CREATE TABLE votes (id int PRIMARY KEY, choice int NOT NULL);
CREATE TABLE tallies (choice int PRIMARY KEY, n int NOT NULL);
